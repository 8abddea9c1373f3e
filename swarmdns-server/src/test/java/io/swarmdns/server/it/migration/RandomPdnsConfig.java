package io.swarmdns.server.it.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/// Generates PowerDNS configurations with random settings, included files and zone metadata.
final class RandomPdnsConfig implements AccessConfigGenerator {
  private static final List<String> SWITCH_VALUES =
      List.of("", "=", "=yes", "=true", "=false", "=No", "=no", " = off # comment");

  @Override
  public MigrationSourceServer.Language language() {
    return MigrationSourceServer.Language.PDNS;
  }

  @Override
  public List<String> denialNotes(Operation operation) {
    return switch (operation) {
      case QUERY -> List.of();
      case TRANSFER -> List.of("allow-axfr-ips allows the old machine's loopback");
      case UPDATE -> List.of("allow-dnsupdate-from allows the old machine's loopback");
    };
  }

  @Override
  public List<String> prepare(AccessScenario scenario) throws IOException {
    var directory = scenario.directory();
    var included = Files.createDirectory(directory.resolve("pdns.d"));
    for (var name : List.of("a.conf", "B.conf", ".hidden.conf", "c.conf.old")) {
      Files.writeString(included.resolve(name), settings(scenario, 1));
    }
    Files.writeString(directory.resolve("policy.lua"), "function updatepolicy() return false end");
    Files.writeString(directory.resolve("pdns.conf"), preamble(scenario) + settings(scenario, 4));
    Files.writeString(directory.resolve("zones.sql"), sql(scenario));
    var script =
        """
        set -e
        cd %1$s
        util="pdnsutil --config-dir=%1$s"
        sqlite3 -cmd 'PRAGMA synchronous=OFF' pdns.db \\
          < /usr/share/pdns-backend-sqlite3/schema/schema.sqlite3.sql
        for zone in %2$s; do $util load-zone $zone ${zone}zone; done
        sqlite3 -cmd 'PRAGMA synchronous=OFF' pdns.db < zones.sql
        { cat pdns.conf; $util list-tsig-keys
          for zone in %2$s; do echo "zone $zone"; $util show-zone $zone; done; } > pdns.txt
        exec pdns_server --config-dir=%1$s --guardian=no --daemon=no
        """
            .formatted(directory, String.join(" ", scenario.zones()));
    return List.of("sh", Files.writeString(directory.resolve("run.sh"), script).toString());
  }

  private static String preamble(AccessScenario scenario) {
    return """
    include-dir=%1$s/pdns.d
    launch=gsqlite3
    gsqlite3-database=%1$s/pdns.db
    gsqlite3-dnssec
    socket-dir=%1$s
    local-address=127.0.0.1
    local-port=%2$d
    security-poll-suffix=
    distributor-threads=1
    signing-threads=1
    8bit-dns=yes
    dnsupdate=yes
    """
        .formatted(scenario.directory(), scenario.port());
  }

  private static String settings(AccessScenario scenario, int count) {
    var text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      text.append(scenario.oneIn(10) ? "# a continued comment \\\n" : "");
      text.append(setting(scenario)).append('\n');
    }
    return text.toString();
  }

  private static String setting(AccessScenario scenario) {
    if (scenario.oneIn(40)) {
      return "lua-dnsupdate-policy-script=" + scenario.directory().resolve("policy.lua");
    }
    if (scenario.oneIn(6)) {
      return (scenario.oneIn(5) ? "disable-axfr" : "dnsupdate") + scenario.pick(SWITCH_VALUES);
    }
    var entries = new ArrayList<String>();
    for (int i = scenario.random().nextInt(3); i >= 0; i--) {
      entries.add((scenario.oneIn(4) ? "!" : "") + scenario.addressOrNetwork());
    }
    // PowerDNS can refuse to start if `+=` follows an empty value in a different file.
    var name = scenario.pick(List.of("allow-axfr-ips", "  allow-dnsupdate-from"));
    return name
        + scenario.pick(List.of("=", " = ", "+=", "\n" + name + "+="))
        + String.join(scenario.pick(List.of(",", ", ", " ", ",\\\n  ")), entries);
  }

  private static String sql(AccessScenario scenario) {
    var sql = new StringBuilder();
    for (var key : scenario.keys()) {
      sql.append(
          "INSERT INTO tsigkeys (name, algorithm, secret) VALUES ('%s', 'hmac-sha256', '%s');\n"
              .formatted(relative(key), AccessScenario.SECRET));
    }
    for (var zone : scenario.zones()) {
      sql.append(metadata(zone, "ALLOW-AXFR-FROM", scenario.node()));
      for (int i = scenario.random().nextInt(5); i > 0; i--) {
        var network = (scenario.oneIn(8) ? "!" : "") + scenario.addressOrNetwork();
        var key = scenario.pick(scenario.keys());
        sql.append(
            scenario.oneIn(2)
                ? metadata(
                    zone,
                    scenario.pick(List.of("ALLOW-AXFR-FROM", "ALLOW-DNSUPDATE-FROM")),
                    network)
                : metadata(
                    zone, scenario.pick(List.of("TSIG-ALLOW-AXFR", "TSIG-ALLOW-DNSUPDATE")), key));
      }
    }
    return sql.toString();
  }

  private static String metadata(String zone, String kind, String content) {
    return """
    INSERT INTO domainmetadata (domain_id, kind, content)
      SELECT id, '%s', '%s' FROM domains WHERE name = '%s';
    """
        .formatted(kind, content, relative(zone));
  }

  /// Removes the final dot, which the database does not store.
  private static String relative(String name) {
    return name.substring(0, name.length() - 1);
  }
}
