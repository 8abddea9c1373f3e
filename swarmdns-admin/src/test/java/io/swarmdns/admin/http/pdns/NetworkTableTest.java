package io.swarmdns.admin.http.pdns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.http.ApiException;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.zone.text.Prefix;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NetworkTableTest {

  /// @param matches networks, `any` or `key`, each optionally preceded by `!`
  private static View view(String name, String... matches) {
    var view = View.newBuilder().setName(name);
    for (var text : matches) {
      var match = view.addClientsBuilder().setNegated(text.startsWith("!"));
      if (text.endsWith("key")) {
        match.setKey("key.");
      } else if (!text.endsWith("any")) {
        match.setNetwork(text.replace("!", ""));
      }
    }
    return view.build();
  }

  private static String firstMatch(List<View> views, InetAddress client) {
    return views.stream()
        .filter(view ->
            view.getClientsList().stream()
                .filter(match -> Prefix.parse(match.getNetwork()).contains(client))
                .limit(1)
                .anyMatch(match -> !match.getNegated()))
        .map(View::getName)
        .findFirst()
        .orElse("");
  }

  private static String longestPrefix(Map<Prefix, String> table, InetAddress client) {
    return table.entrySet().stream()
        .filter(entry -> entry.getKey().contains(client))
        .max(Comparator.comparingInt(entry -> entry.getKey().length()))
        .map(Map.Entry::getValue)
        .orElse("");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theFirstMatchIsAlwaysTheLongestPrefix(long seed) {
    var random = new Random(seed);
    var views = List.of(view("a"), view("b"), view("c"));
    var expected = new HashMap<Prefix, String>();
    for (int step = 0; step < 60; step++) {
      var network =
          Prefix.around(Prefix.address("10.0.0." + random.nextInt(16)), random.nextInt(27, 33));
      var name = List.of("", "a", "b", "c").get(random.nextInt(4));
      views = new NetworkTable(views).assign(network, name, views);
      expected.put(network, name);
      expected.remove(network, "");

      assertEquals(expected, new NetworkTable(views).entries());
      for (int host = 0; host < 17; host++) {
        var client = Prefix.address("10.0.0." + host);
        assertEquals(longestPrefix(expected, client), firstMatch(views, client));
      }
    }
  }

  @Test
  void handWrittenViewsKeepTheirMeaning() {
    var signed = view("signed", "key");
    var views =
        List.of(signed, view("lab", "10.1.0.0/16"), view("office", "!10.2.0.0/16", "10.0.0.0/8"));
    var changed = new NetworkTable(views).assign(Prefix.parse("10.1.1.0/24"), "office", views);

    assertEquals(
        List.of(
            signed,
            view("lab", "!10.1.1.0/24", "10.1.0.0/16"),
            view("office", "10.1.1.0/24", "!10.1.0.0/16", "!10.2.0.0/16", "10.0.0.0/8")),
        changed);
    assertEquals("", new NetworkTable(changed).entries().get(Prefix.parse("10.2.0.0/16")));
  }

  @Test
  void anyStandsForBothAddressFamilies() {
    assertEquals(
        "{0.0.0.0/0=all, ::/0=all}",
        new NetworkTable(List.of(view("all", "any"))).entries().toString());
  }

  @Test
  void viewsThatTheTableCannotExpressAreRejected() {
    assertRejected("TSIG keys", "a", view("a", "!key", "10.0.0.0/8"));
    assertRejected("TSIG keys", "a", view("a", "key"));
    assertRejected(
        "local addresses",
        "b",
        view("a", "any").toBuilder()
            .addLocalAddresses(ViewMatch.newBuilder().setNetwork("10.0.0.1/32"))
            .build(),
        view("b"));
    assertRejected(
        "view b lists 10.1.0.0/16", "a", view("a", "10.0.0.0/8"), view("b", "10.1.0.0/16"));
  }

  private static void assertRejected(String reason, String target, View... views) {
    var failure =
        assertThrows(
            ApiException.class,
            () ->
                new NetworkTable(List.of(views))
                    .assign(Prefix.parse("192.0.2.0/24"), target, List.of(views)));
    assertTrue(String.valueOf(failure.getMessage()).contains(reason), failure::getMessage);
  }
}
