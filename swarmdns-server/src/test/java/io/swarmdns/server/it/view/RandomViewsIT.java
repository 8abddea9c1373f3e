package io.swarmdns.server.it.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.TransportClients;
import io.swarmdns.server.it.TransportClients.Transport;
import io.swarmdns.server.it.view.RandomViewConfig.Probe;
import io.swarmdns.server.it.view.ReferenceBind.Expectation;
import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Imports random BIND configurations with views and query ACLs, and compares the answers of BIND
/// and of a cluster. They must be equal, except that a denied zone is answered from its parent.
///
/// Each zone is held by one of two nodes, and the other node relays its queries. One node follows
/// CNAME records into other zones.
///
/// Before and after `zone release`, an UPDATE must land in the same zone as with BIND, or be
/// refused. Finally, a BIND secondary server with views must follow all zones.
final class RandomViewsIT {
  private static final int IN_CI = 10;
  private static final int CONFIGURATIONS =
      Integer.getInteger("swarmdns.views.configurations", IN_CI);
  private static final long FIRST_SEED = Long.getLong("swarmdns.views.seed", 1);
  private static final int PROBES = 60;
  private static final int UPDATES = 40;
  private static final Pattern SOA_TTL = Pattern.compile("(\\d+) +IN SOA");
  private static final List<Transport> TRANSPORTS = List.of(Transport.values());

  @TempDir private Path directory;
  private final List<TestNode> nodes = new ArrayList<>();

  /// The number of compared answers by kind and by transport.
  private final Map<String, Integer> counts = new TreeMap<>();

  private TestCluster cluster;
  private TransportClients clients;

  @BeforeEach
  void start() throws Exception {
    clients = new TransportClients();
    cluster = new TestCluster().inProcess();
    Bind.PROGRAM.assumeInstalled();
    var first = add("n1", "zone");
    first.init();
    first.start();
    cluster.await("n1 is ready", first::isReady);
    var second = add("n2", "server");
    second.join(cluster.token(first)).mustSucceed();
    second.start();
    cluster.awaitStable();
    ctl("group", "spread", "2", "--copies", "1");
  }

  private TestNode add(String name, String aliases) throws IOException {
    var node = cluster.add(name);
    var listen = "listen: {addresses: [";
    var second = listen + "\"" + address(node, 1) + ":" + node.dns().getPort() + "\", ";
    Files.writeString(
        node.configuration(), Files.readString(node.configuration()).replace(listen, second));
    node.configure(
        """
        tls: {enabled: true, addresses: ["%1$s:8853", "%2$s:8853"]}
        doh: {enabled: true, addresses: ["%1$s:8443", "%2$s:8443"], tls: always}
        doq: {enabled: true, addresses: ["%1$s:8853", "%2$s:8853"]}
        tcp: {idle-timeout: 1h}
        rate-limit: {enabled: false}
        answers: {aliases: %3$s}
        """
            .formatted(address(node, 0), address(node, 1), aliases));
    nodes.add(node);
    return node;
  }

  private static String address(TestNode node, int local) {
    return node.address() + (local == 0 ? "" : "0");
  }

  @AfterEach
  void stop() throws IOException {
    clients.close();
    cluster.close();
  }

  private String ctl(String... arguments) {
    return nodes.getFirst().ctl(arguments).mustSucceed();
  }

  @Test
  void theClusterAnswersAsBindDoes() throws Exception {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + CONFIGURATIONS; seed++) {
      var home = Files.createDirectory(directory.resolve("seed" + seed));
      var config = new RandomViewConfig(seed, home);
      var file = home.resolve("named.conf");
      try {
        var ports = List.of(FreePort.choose(), FreePort.choose());
        var expected = importAndQueryBind(config, file, ports);
        if (expected.isEmpty()) {
          counts.merge("second import refused", 1, Integer::sum);
          zones().forEach(zone -> ctl("zone", "release", zone));
          clear();
          continue;
        }
        compare(config, expected);
        var updates =
            IntStream.range(0, UPDATES)
                .mapToObj(number -> RandomUpdate.draw(config, number))
                .toList();
        checkForwarded(config, file, ports, updates);
        checkReleased(config, updates);
        if (CONFIGURATIONS != IN_CI || seed % 4 == 1) {
          checkSecondary(config, home.resolve("secondary"));
        }
        clear();
      } catch (AssertionError | Exception e) {
        var text = Files.exists(file) ? Files.readString(file) : "";
        throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + text, e);
      }
    }
    System.out.println(CONFIGURATIONS + " configurations: " + counts);
    var kinds =
        List.of(
            "equal",
            "refused",
            "from the parent",
            "CNAME to another zone",
            "forwarded: applied",
            "released: applied",
            "secondary zones");
    assertTrue(
        counts.getOrDefault("second import refused", 0) <= CONFIGURATIONS / 20, counts::toString);
    assertTrue(CONFIGURATIONS < IN_CI || counts.keySet().containsAll(kinds), counts::toString);
  }

  /// BIND listens only on addresses that an interface has. It therefore runs once for each list of
  /// local addresses, with 127.0.0.1 in that list. Each import adds the views that it can reach.
  /// Returns nothing if the second import is refused, because it would change a view while a
  /// private zone is missing.
  private Map<Probe, Expectation> importAndQueryBind(
      RandomViewConfig config, Path file, List<Integer> ports) throws Exception {
    var probes = Stream.generate(config::probe).limit(PROBES).toList();
    var expected = new LinkedHashMap<Probe, Expectation>();
    for (int local = 0; local < (config.hasDestinations() ? 2 : 1); local++) {
      try (var bind = startBind(config, file, local, ports.get(local))) {
        var result = nodes.get(local).ctl("import-config", file.toString(), "--yes");
        if (local > 0 && result.text().contains("reach a public zone while the views")) {
          return Map.of();
        }
        assertTrue(
            result.code() == 0 || result.text().contains("nothing was imported"), result.text());
        assertFalse(
            result.text().matches("(?s).*may query \\S+ on the old server.*"), result.text());
        assertTrue(
            config.hasDestinations() || !result.text().contains("Skipped zones"), result.text());
        for (var probe : probes) {
          if (probe.local() == local || !config.hasDestinations()) {
            expected.put(probe, bind.expect(probe));
          }
        }
      }
    }
    return expected;
  }

  private ReferenceBind startBind(RandomViewConfig config, Path file, int local, int port)
      throws IOException {
    var locals = List.of(addresses(0), addresses(1));
    locals.get(local).add("127.0.0.1");
    return new ReferenceBind(Files.writeString(file, config.text(port, locals)), port);
  }

  private void checkForwarded(
      RandomViewConfig config, Path file, List<Integer> ports, List<RandomUpdate> updates)
      throws Exception {
    for (int local = 0; local < (config.hasDestinations() ? 2 : 1); local++) {
      try (var _ = startBind(config, file, local, ports.get(local))) {
        for (var update : updates) {
          if (update.sender().local() == local || !config.hasDestinations()) {
            boolean isApplied =
                update.send(
                    "direct",
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(local)));
            assertEquals(isApplied ? 1 : 0, config.updatedZones(update.marker("direct")).size());
            var expected = sendToNode(config, update, "forwarded");
            assertEquals(
                expected, config.updatedZones(update.marker("forwarded")), update.toString());
          }
        }
      }
    }
  }

  /// Returns the numbers of the zones that must have the record afterwards.
  private Set<Integer> sendToNode(RandomViewConfig config, RandomUpdate update, String stage)
      throws Exception {
    var node = config.pick(nodes);
    var ofBind = config.updatedZones(update.marker("direct"));
    boolean isApplied =
        update.send(
            stage,
            new InetSocketAddress(address(node, update.sender().local()), node.dns().getPort()));
    assertFalse(isApplied && ofBind.isEmpty(), "BIND refuses " + update);
    counts.merge(
        stage
            + (isApplied
                ? ": applied"
                : ofBind.isEmpty() ? ": refused by both" : ": refused only here"),
        1,
        Integer::sum);
    return isApplied ? ofBind : Set.of();
  }

  private void checkReleased(RandomViewConfig config, List<RandomUpdate> updates) throws Exception {
    var zones = zones();
    if (!zones.isEmpty()) {
      ctl(Stream.concat(Stream.of("zone", "release"), zones.stream()).toArray(String[]::new));
    }
    var expected = new LinkedHashMap<RandomUpdate, Set<Integer>>();
    for (var update : updates) {
      expected.put(update, sendToNode(config, update, "released"));
    }
    var exports = zones.stream().map(zone -> ctl("zone", "export", zone)).toList();
    expected.forEach((update, numbers) ->
        assertEquals(
            numbers,
            exports.stream()
                .filter(text -> text.contains(update.marker("released")))
                .flatMap(text -> SOA_TTL.matcher(text).results())
                .map(ttl -> Integer.parseInt(ttl.group(1)) - RandomViewConfig.TTL_BASE)
                .collect(Collectors.toSet()),
            update.toString()));
  }

  /// Lets all views inherit, so that the server has own, referenced and inherited zones.
  private void checkSecondary(RandomViewConfig config, Path home) throws Exception {
    var primary = nodes.getFirst();
    int port = FreePort.choose();
    list("views", "view", "list")
        .forEach(view -> ctl("view", "set", text(view, "name"), "--inherit"));
    var zonesByKey = new TreeMap<String, List<String>>();
    var views = new HashSet<String>();
    for (var key : RandomViewConfig.TRANSFER_KEYS) {
      var served = new ArrayList<String>();
      for (var origin : config.origins()) {
        if (!BindViewSecondary.transfer(primary.dns(), origin, key).isEmpty()) {
          served.add(origin);
        }
      }
      if (served.isEmpty()) {
        continue;
      }
      var view =
          JsonParser.parseString(
                  ctl(
                      "explain",
                      served.getFirst(),
                      "--client",
                      "127.0.0.1",
                      "--local",
                      primary.address(),
                      "--key",
                      key,
                      "-o",
                      "json"))
              .getAsJsonObject()
              .get("view");
      var root = view.isJsonNull() ? "." : ".." + view.getAsString();
      if (views.add(root)) {
        zonesByKey.put(key, served);
        counts.merge("secondary zones", served.size(), Integer::sum);
        ctl(
            "secondary",
            "add",
            "127.0.0.1:" + port,
            "--append",
            "--include-private",
            "--key",
            key,
            "--zone",
            root);
      }
    }
    if (views.isEmpty()) {
      return;
    }
    try (var secondary = new BindViewSecondary(home, port, primary.dns(), zonesByKey)) {
      secondary.awaitCurrent();
      zones().forEach(zone -> ctl("record", "set", zone, "late", "TXT", zone, "--wait", "live"));
      secondary.awaitCurrent();
    }
    ctl("secondary", "remove", "127.0.0.1:" + port);
  }

  private List<String> zones() {
    return list("zones", "zone", "list").stream().map(zone -> text(zone, "origin")).toList();
  }

  private List<String> addresses(int local) {
    return nodes.stream()
        .map(node -> address(node, local))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private void compare(RandomViewConfig config, Map<Probe, Expectation> expected) throws Exception {
    // The first round waits until the import has reached both nodes. Afterwards, only a relay's
    // timeout is a reason to repeat a query.
    for (var node : nodes) {
      for (var each : expected.entrySet()) {
        var _ =
            awaitAnswer(
                node,
                Transport.UDP,
                each.getKey(),
                each.getValue(),
                each.getValue().answers()::contains);
      }
    }
    for (var node : nodes) {
      for (var each : expected.entrySet()) {
        var transport = config.pick(TRANSPORTS);
        var expectation = each.getValue();
        var answer =
            awaitAnswer(
                node, transport, each.getKey(), expectation, it -> !it.rcode().equals("SERVFAIL"));
        assertTrue(
            expectation.answers().contains(answer),
            () -> describe(node, transport, each.getKey(), expectation, answer));
        counts.merge(expectation.kind(), 1, Integer::sum);
        counts.merge(transport.name(), 1, Integer::sum);
      }
    }
  }

  private ProbeAnswer awaitAnswer(
      TestNode node,
      Transport transport,
      Probe probe,
      Expectation expectation,
      Predicate<ProbeAnswer> isFinal)
      throws Exception {
    var answers = new ArrayList<ProbeAnswer>();
    Poll.until(
        () ->
            "the answer is right: "
                + describe(node, transport, probe, expectation, answers.getLast()),
        Poll.TIMEOUT,
        () -> {
          answers.add(
              ProbeAnswer.of(
                  probe,
                  query ->
                      clients.send(
                          transport, probe.source(), address(node, probe.local()), query)));
          return isFinal.test(answers.getLast());
        });
    return answers.getLast();
  }

  private String describe(
      TestNode node,
      Transport transport,
      Probe probe,
      Expectation expectation,
      ProbeAnswer answer) {
    return "%s at %s over %s\nexpected %s\nbut got %s\n%s%s"
        .formatted(
            probe, node.name(), transport, expectation, answer, ctl("zone", "list"), ctl("grants"));
  }

  /// Deletes the grants, zones and views.
  private void clear() {
    var grants = list("grants", "grants").stream().map(grant -> text(grant, "number")).toList();
    if (!grants.isEmpty()) {
      ctl(Stream.concat(Stream.of("revoke"), grants.stream()).toArray(String[]::new));
    }
    var views = list("views", "view", "list");
    for (var view : views) {
      var references = view.getAsJsonArray("references").asList();
      var options = references.stream().map(zone -> "--remove-reference=" + zone.getAsString());
      if (!references.isEmpty()) {
        ctl(
            Stream.concat(Stream.of("view", "set", text(view, "name")), options)
                .toArray(String[]::new));
      }
    }
    zones().forEach(zone -> ctl("zone", "delete", zone, "--yes"));
    views.forEach(view -> ctl("view", "delete", text(view, "name")));
  }

  private static String text(JsonObject object, String field) {
    return object.get(field).getAsString();
  }

  /// Returns the elements of the array that a command prints.
  private List<JsonObject> list(String array, String... command) {
    var text =
        ctl(Stream.concat(Stream.of(command), Stream.of("-o", "json")).toArray(String[]::new));
    return JsonParser.parseString(text).getAsJsonObject().getAsJsonArray(array).asList().stream()
        .map(JsonElement::getAsJsonObject)
        .toList();
  }
}
