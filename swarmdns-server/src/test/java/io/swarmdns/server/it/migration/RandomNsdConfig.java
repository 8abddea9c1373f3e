package io.swarmdns.server.it.migration;

import io.swarmdns.testkit.peer.Nsd;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/// Generates NSD configurations with random ACLs in zones, nested patterns and the zone list.
final class RandomNsdConfig implements AccessConfigGenerator {
  private static final List<String> PATTERNS = List.of("node", "inner", "outer");
  private static final List<String> UNUSUAL_ADDRESSES =
      List.of(
          "0.0.0.0/0",
          "127.0.1.0&255.255.255.248",
          "127.0.1.1-127.0.1.2",
          "127.0.1.9-127.0.2.1",
          "127.0.1.1@5353");

  @Override
  public MigrationSourceServer.Language language() {
    return MigrationSourceServer.Language.NSD;
  }

  @Override
  public List<String> denialNotes(Operation operation) {
    return operation != Operation.UPDATE
        ? List.of(
            "blocks all ports",
            "cannot be limited to a port",
            "also matches addresses outside this range")
        : List.of();
  }

  @Override
  public List<String> prepare(AccessScenario scenario) throws IOException {
    var text = new StringBuilder(preamble(scenario));
    for (var key : scenario.keys()) {
      text.append(
          "key:\n  name: %s\n  algorithm: sha256\n  secret: \"%s\"\n"
              .formatted(key, AccessScenario.SECRET));
    }
    text.append("pattern:\n  name: node\n  zonefile: \"%szone\"\n");
    text.append("  provide-xfr: ").append(scenario.node()).append(" NOKEY\n");
    text.append("pattern:\n  name: inner\n  include-pattern: node\n").append(acls(scenario));
    text.append("pattern:\n  name: outer\n  include-pattern: inner\n").append(acls(scenario));
    var added = new StringBuilder("# NSD zone list\n# name pattern\n");
    for (var zone : scenario.zones()) {
      var pattern = scenario.pick(PATTERNS);
      if (scenario.oneIn(5)) {
        added.append("add %s %s\n".formatted(zone, pattern));
      } else {
        text.append("zone:\n  name: %s include-pattern: \"%s\"\n".formatted(zone, pattern));
        text.append(acls(scenario));
      }
    }
    Files.writeString(scenario.directory().resolve("zone.list"), added);
    var file = Files.writeString(scenario.directory().resolve(language().file), text);
    return List.of(Nsd.PROGRAM.path(), "-d", "-c", file.toString());
  }

  private static String preamble(AccessScenario scenario) {
    return """
    server:
      ip-address: 127.0.0.1@%2$d
      username: ""
      zonesdir: "%1$s"
      database: ""
      pidfile: "%1$s/nsd.pid"
      xfrdfile: "%1$s/xfrd.state"
      zonelistfile: zone.list
      xfrdir: "%1$s"
      server-count: 1
      rrl-size: 1000
      xfrd-tcp-max: 2
    remote-control:
      control-enable: no
    """
        .formatted(scenario.directory(), scenario.port());
  }

  private static String acls(AccessScenario scenario) {
    var text = new StringBuilder();
    for (int i = scenario.random().nextInt(4); i > 0; i--) {
      text.append("  provide-xfr: ").append(entry(scenario)).append('\n');
    }
    if (scenario.oneIn(15)) {
      text.append("  allow-query: 127.0.0.1 NOKEY\n");
      text.append("  allow-query: ").append(scenario.node()).append(" NOKEY\n");
      text.append("  allow-query: ").append(entry(scenario)).append('\n');
    }
    return text.toString();
  }

  private static String entry(AccessScenario scenario) {
    var address =
        scenario.oneIn(5) ? scenario.pick(UNUSUAL_ADDRESSES) : scenario.addressOrNetwork();
    // These addresses can match 127.0.0.1 or the node, which must not be blocked.
    boolean mayBlock = !address.equals("0.0.0.0/0") && !address.contains("-");
    if (mayBlock && scenario.oneIn(4)) {
      return address + " BLOCKED";
    }
    return address + " " + (scenario.oneIn(2) ? "NOKEY" : scenario.pick(scenario.keys()));
  }
}
