package io.swarmdns.zone.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.view.ViewDefinition.Match;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ViewsTest {
  private static final List<Optional<DomainName>> KEYS =
      List.of(
          Optional.empty(), Optional.of(DomainName.parse("a")), Optional.of(DomainName.parse("b")));

  /// Nested and adjacent networks, also at both ends of each address family.
  private static final List<Prefix> NETWORKS =
      Stream.of(
              "0.0.0.0/0",
              "0.0.0.0/8",
              "10.0.0.0/8",
              "10.0.0.0/9",
              "10.128.0.0/9",
              "255.255.255.255/32",
              "::/0",
              "2001:db8::/64",
              "2001:db8::1/128",
              "ffff::/16")
          .map(Prefix::parse)
          .toList();

  /// At least one address from each range into which [#NETWORKS] divide the address space.
  private static final List<InetAddress> ADDRESSES =
      Stream.of(
              "0.0.0.0",
              "9.255.255.255",
              "10.0.0.0",
              "10.255.255.255",
              "11.0.0.0",
              "255.255.255.255",
              "::",
              "2001:db8::",
              "2001:db8::1",
              "2001:db8::2",
              "2001:db8:0:1::",
              "ffff:ffff::1")
          .map(InetAddress::ofLiteral)
          .toList();

  private static List<Match> randomMatches(Random random, int count) {
    return Stream.generate(() ->
            new Match(
                Optional.of(NETWORKS.get(random.nextInt(NETWORKS.size())))
                    .filter(_ -> random.nextInt(5) > 0),
                random.nextInt(3) == 0 ? KEYS.get(random.nextInt(KEYS.size())) : Optional.empty(),
                random.nextInt(3) == 0))
        .limit(count)
        .toList();
  }

  private static ViewDefinition randomView(Random random, int number) {
    var clients = randomMatches(random, random.nextInt(4));
    var local = randomMatches(random, random.nextBoolean() ? 0 : 2);
    return new ViewDefinition("v" + number, clients, local, true, Set.of());
  }

  private static boolean accepts(List<Match> list, InetAddress address, Optional<DomainName> key) {
    return list.stream()
        .filter(match -> match.network().map(network -> network.contains(address)).orElse(true))
        .filter(match -> match.key().isEmpty() || match.key().equals(key))
        .findFirst()
        .filter(match -> !match.isNegated())
        .isPresent();
  }

  private static List<String> matching(
      List<ViewDefinition> views, InetAddress client, InetAddress local, Optional<DomainName> key) {
    return views.stream()
        .filter(view -> accepts(view.clients(), client, key))
        .filter(
            view -> view.localAddresses().isEmpty() || accepts(view.localAddresses(), local, key))
        .map(ViewDefinition::name)
        .toList();
  }

  @Test
  void selectionAndShadowingAgreeWithADirectEvaluation() {
    var everShadowed = new ArrayList<String>();
    for (long seed = 0; seed < 60; seed++) {
      var random = new Random(seed);
      var definitions = IntStream.range(0, 5).mapToObj(i -> randomView(random, i)).toList();
      var views = new Views(definitions);
      var shadowed = new HashSet<String>();
      var selected = new HashSet<String>();
      for (var key : KEYS) {
        for (var client : ADDRESSES) {
          for (var local : ADDRESSES) {
            var names = matching(definitions, client, local, key);
            String first = names.isEmpty() ? "" : names.getFirst();
            assertEquals(first, views.match(client, local, key), "seed " + seed);
            shadowed.addAll(names);
            selected.add(first);
          }
        }
      }
      shadowed.removeAll(selected);
      assertEquals(shadowed.stream().sorted().toList(), views.shadowed(), "seed " + seed);
      everShadowed.addAll(shadowed);
    }
    assertEquals(Set.of("v1", "v2", "v3", "v4"), Set.copyOf(everShadowed));
  }

  @Test
  void anOwnZonePrecedesAReferredZoneWhichPrecedesAnInheritedZone() {
    var own = ZoneId.parse("a.test..office");
    var referred = ZoneId.parse("a.test..lab");
    var inherited = ZoneId.parse("a.test.");
    var views =
        new Views(
            List.of(
                new ViewDefinition("office", List.of(), List.of(), true, Set.of(referred)),
                new ViewDefinition("lab", List.of(), List.of(), false, Set.of())));
    var origin = own.origin();

    assertEquals(Optional.of(own), views.resolve("office", origin, _ -> true));
    assertEquals(Optional.of(referred), views.resolve("office", origin, id -> !id.equals(own)));
    assertEquals(Optional.of(inherited), views.resolve("office", origin, inherited::equals));
    assertEquals(Optional.empty(), views.resolve("lab", origin, inherited::equals));
    assertEquals(Optional.empty(), views.resolve("unknown", origin, _ -> true));
    assertEquals(
        Optional.of(inherited),
        views.closest("office", DomainName.parse("x.a.test"), inherited::equals));
  }
}
