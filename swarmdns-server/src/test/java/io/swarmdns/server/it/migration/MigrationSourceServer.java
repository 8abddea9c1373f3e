package io.swarmdns.server.it.migration;

import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.Knot;
import io.swarmdns.testkit.peer.Nsd;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.xbill.DNS.TSIG;

/// A third-party DNS server to migrate from. Each kind of server has an equivalent configuration
/// with three zones. The first zone allows transfers to some addresses and a TSIG key, the second
/// only to the key, and the third, a child of the first, to neither.
///
/// @param node the address of the node, which may transfer all zones
/// @param secondary the port on 127.0.0.1 that receives NOTIFY messages
record MigrationSourceServer(Language language, String node, int secondary) implements ServerKind {
  private static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=";

  /// Client addresses. All except the last one may transfer the first zone.
  static final List<String> SOURCES = List.of("127.0.0.1", "127.1.1.1", "127.1.1.2");

  enum Language {
    BIND("named.conf"),
    KNOT("knot.conf"),
    NSD("nsd.conf"),
    PDNS("pdns.txt");

    final String file;

    Language(String file) {
      this.file = file;
    }

    private Stream<Program> programs() {
      return switch (this) {
        case BIND -> Stream.of(Bind.PROGRAM);
        case KNOT -> Stream.of(Knot.PROGRAM);
        case NSD -> Stream.of(Nsd.PROGRAM);
        case PDNS ->
            Stream.of(
                new Program("pdns_server", "pdns-server"),
                new Program("pdnsutil", "pdns-server"),
                new Program("sqlite3", "sqlite3"));
      };
    }

    /// Returns the reason to skip the test, or empty if all required programs are installed.
    Optional<String> missing() {
      return programs().flatMap(program -> program.missing().stream()).findFirst();
    }

    String key() {
      return name().toLowerCase(Locale.ROOT) + ".key.";
    }

    TSIG tsig() {
      return new TSIG(TSIG.HMAC_SHA256, key(), SECRET);
    }

    List<String> zones() {
      var first = name().toLowerCase(Locale.ROOT) + ".example.";
      return List.of(first, "other-" + first, "sub." + first);
    }
  }

  @Override
  public String name() {
    return language.name();
  }

  @Override
  public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
      throws IOException {
    var names = zones.stream().map(TestZoneFile::origin).toList();
    var text =
        switch (language) {
          case BIND -> BIND;
          case KNOT -> Knot.preamble(directory, port) + KNOT;
          case NSD -> Nsd.preamble(directory, port) + NSD;
          case PDNS -> PDNS;
        };
    var values =
        new String[][] {
          {"DIR", directory.toString()},
          {"PORT", "" + port},
          {"TOLD", "" + secondary},
          {"KEY", language.key()},
          {"SECRET", SECRET},
          {"NODE", node},
          {"ONE", names.get(0)},
          {"TWO", names.get(1)},
          {"THREE", names.get(2)}
        };
    for (var value : values) {
      text = text.replace("$" + value[0], value[1]);
    }
    var file = Files.writeString(directory.resolve(language.file), text);
    return command(directory, file, names);
  }

  private List<String> command(Path directory, Path file, List<String> zones) throws IOException {
    return switch (language) {
      case BIND -> List.of(Bind.PROGRAM.path(), "-g", "-n", "1", "-c", file.toString());
      case KNOT -> List.of(Knot.PROGRAM.path(), "-c", file.toString());
      case NSD -> List.of(Nsd.PROGRAM.path(), "-d", "-c", file.toString());
      case PDNS -> List.of("sh", script(directory, zones).toString());
    };
  }

  /// Writes a script that creates the PowerDNS database, dumps the configuration for `swarmctl`,
  /// and starts the server.
  private Path script(Path directory, List<String> zones) throws IOException {
    var load =
        zones.stream()
            .map(zone ->
                "$util load-zone %1$s %1$szone\n$util set-kind %1$s primary\n".formatted(zone));
    return Files.writeString(
        directory.resolve("run.sh"),
        """
        cd %1$s
        cp pdns.txt pdns.conf
        util="pdnsutil --config-dir=%1$s"
        sqlite3 pdns.db < /usr/share/pdns-backend-sqlite3/schema/schema.sqlite3.sql
        %2$s
        $util import-tsig-key %3$s hmac-sha256 %4$s
        $util activate-tsig-key %5$s %3$s primary
        $util activate-tsig-key %6$s %3$s primary
        $util set-meta %5$s ALLOW-AXFR-FROM 127.0.0.1 127.1.1.1
        { cat pdns.conf; $util list-tsig-keys
          for zone in $($util list-all-zones); do
            echo "zone $zone"; $util show-zone "$zone"; done; } > pdns.txt
        exec pdns_server --config-dir=%1$s --guardian=no --daemon=no
        """
            .formatted(
                directory,
                String.join("", load.toList()),
                language.key(),
                SECRET,
                zones.get(0),
                zones.get(1)));
  }

  private static final String BIND =
      """
      key "$KEY" { algorithm hmac-sha256; secret "$SECRET"; };
      acl node { $NODE; };
      options {
        directory "$DIR"; pid-file none; session-keyfile none;
        listen-on port $PORT { 127.0.0.1; }; listen-on-v6 { none; };
        recursion no; dnssec-validation no; notify explicit;
        allow-transfer { node; };
        also-notify { 127.0.0.1 port $TOLD; };
      };
      controls { };
      zone "$ONE" {
        type primary; file "$ONEzone";
        allow-transfer { !127.1.1.2; 127.1.1.0/30; 127.0.0.1; node; key "$KEY"; };
      };
      zone "$TWO" { type primary; file "$TWOzone"; allow-transfer { node; key "$KEY"; }; };
      zone "$THREE" { type primary; file "$THREEzone"; };
      """;

  private static final String KNOT =
      """
      key:
        - id: $KEY
          algorithm: hmac-sha256
          secret: $SECRET
      remote:
        - id: second
          address: 127.0.0.1@$TOLD
      acl:
        - id: bad
          address: 127.1.1.2
          deny: on
        - id: some
          address: [127.1.1.0/30, 127.0.0.1]
          action: transfer
        - id: signed
          key: $KEY
          action: transfer
        - id: node
          address: $NODE
          action: transfer
      template:
        - id: default
          storage: "$DIR"
          file: "%szone"
          notify: second
          acl: node
      zone:
        - domain: $ONE
          file: "$ONEzone"
          acl: [bad, some, signed, node]
        - domain: $TWO
          file: "$TWOzone"
          acl: [signed, node]
        - domain: $THREE
          file: "$THREEzone"
      """;

  private static final String NSD =
      """
      key:
        name: $KEY
        algorithm: hmac-sha256
        secret: "$SECRET"
      pattern:
        name: all
        provide-xfr: $NODE NOKEY
        notify: 127.0.0.1@$TOLD NOKEY
      zone:
        name: "$ONE"
        zonefile: "$ONEzone"
        include-pattern: all
        provide-xfr: 127.1.1.0/30 NOKEY
        provide-xfr: 127.0.0.1 NOKEY
        provide-xfr: 127.1.1.2 BLOCKED
        provide-xfr: 0.0.0.0/0 $KEY
      zone:
        name: "$TWO"
        zonefile: "$TWOzone"
        include-pattern: all
        provide-xfr: 0.0.0.0/0 $KEY
      zone:
        name: "$THREE"
        zonefile: "$THREEzone"
        include-pattern: all
      """;

  private static final String PDNS =
      """
      launch=gsqlite3
      gsqlite3-database=$DIR/pdns.db
      socket-dir=$DIR
      local-address=127.0.0.1
      local-port=$PORT
      security-poll-suffix=
      primary=yes
      only-notify=
      allow-axfr-ips=$NODE
      also-notify=127.0.0.1:$TOLD
      """;
}
