package io.swarmdns.bench.steer;

import static io.swarmdns.bench.steer.SteerWorkload.HEAVY;
import static io.swarmdns.bench.steer.SteerWorkload.LIGHT;
import static io.swarmdns.bench.steer.SteerWorkload.SIGNED;
import static io.swarmdns.bench.steer.SteerWorkload.SITES;
import static io.swarmdns.bench.steer.SteerWorkload.UNSIGNED;

import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.servers.PowerDnsServer;
import io.swarmdns.bench.steer.SteerWorkload.Site;
import io.swarmdns.testkit.peer.Knot;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A third-party server of [SteerBench], configured with one worker thread for the zones of
/// [SteerWorkload].
enum SteerPeer {
  /// gdnsd with its `geoip` and `weighted` plugins. It does not support DNSSEC.
  GDNSD,
  /// Knot DNS with its `geoip` module, which signs all answers in advance.
  KNOT,
  /// PowerDNS with LUA records and a shared Lua state. It signs online and caches the signatures.
  POWERDNS;

  private static final Program GDNSD_PROGRAM = new Program("gdnsd", "gdnsd");
  private static final Program KEYMGR = new Program("keymgr", "knot");

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean supports(SteerWorkload workload) {
    return this != GDNSD || !workload.isSigned();
  }

  String version() throws IOException, InterruptedException {
    var result =
        switch (this) {
          case GDNSD -> GDNSD_PROGRAM.run(Path.of("."), List.of()); // the usage names the version
          case KNOT -> Knot.PROGRAM.run(Path.of("."), List.of("-V"));
          case POWERDNS -> PowerDnsServer.UTILITY.run(Path.of("."), List.of("--version"));
        };
    return result.text().lines().findFirst().orElse("");
  }

  /// Writes the configuration and the zones, and returns the command that runs the server.
  ///
  /// @param home an empty directory, as an absolute path
  List<String> prepare(Path home, InetSocketAddress listen, Path database)
      throws IOException, InterruptedException {
    String host = listen.getAddress().getHostAddress();
    return switch (this) {
      case GDNSD -> gdnsd(home, host + ":" + listen.getPort(), database);
      case KNOT -> knot(home, host + "@" + listen.getPort(), database);
      case POWERDNS -> powerDns(home, host + ":" + listen.getPort(), database);
    };
  }

  private static String eachSite(Function<Site, String> text) {
    return SITES.stream().map(text).collect(Collectors.joining());
  }

  private static List<String> gdnsd(Path home, String listen, Path database) throws IOException {
    Files.writeString(
        Files.createDirectory(home.resolve("zones")).resolve("steer.test"),
        SteerWorkload.zone("DYNA weighted!w", "DYNA geoip!g"));
    Files.writeString(
        home.resolve("config"),
        """
        options => {
          listen => "%2$s", udp_threads => 1, tcp_threads => 1
          run_dir => "%1$s/run", state_dir => "%1$s/state"
        }
        plugins => {
          weighted => { w => { heavy => [%4$s, 90], light => [%5$s, 10] } }
          geoip => {
            maps => { m => { geoip2_db => "%3$s", datacenters => [%6$s], map => { %7$s} } }
            resources => { g => { map => m, dcmap => { %8$s} } }
          }
        }
        """
            .formatted(
                home,
                listen,
                database,
                HEAVY,
                LIGHT,
                eachSite(site -> site.country() + " "),
                eachSite(site -> site.continent() + " => [" + site.country() + "] "),
                eachSite(site -> site.country() + " => " + site.address() + " ")));
    return List.of(GDNSD_PROGRAM.path(), "-c", home.toString(), "start");
  }

  private static List<String> knot(Path home, String listen, Path database)
      throws IOException, InterruptedException {
    String fallback = "A " + SITES.getLast().address();
    Files.writeString(home.resolve("zone"), SteerWorkload.zone(fallback, fallback));
    String weights = "  - weight: 90\n    A: %s\n  - weight: 10\n    A: %s".formatted(HEAVY, LIGHT);
    Files.writeString(
        home.resolve("weighted"),
        SteerWorkload.WEIGHTED.forEachName(name -> name + "." + UNSIGNED + ":\n" + weights));
    String sites =
        eachSite(site -> "  - geo: %s\n    A: %s\n".formatted(site.continent(), site.address()));
    for (String origin : List.of(UNSIGNED, SIGNED)) {
      Files.writeString(
          home.resolve(origin + "geo"),
          SteerWorkload.GEO.forEachName(name -> name + "." + origin + ":\n" + sites));
    }
    String geo =
        "mode: geodb\n    geodb-file: %s\n    geodb-key: continent/code".formatted(database);
    String base =
        """
        server:
            listen: %2$s
            rundir: %1$s
            udp-workers: 1
            tcp-workers: 1
            background-workers: 1
            edns-client-subnet: on
        database:
            storage: %1$s
        log:
          - target: stderr
            any: warning
        policy:
          - id: manual
            manual: on
            single-type-signing: on
        mod-geoip:
          - id: weighted
            config-file: %1$s/weighted
            mode: weighted
          - id: geo
            config-file: %1$s/%4$sgeo
            %3$s
          - id: signed
            config-file: %1$s/%5$sgeo
            %3$s
        template:
          - id: default
            file: %1$s/zone
            zonefile-sync: -1
            journal-content: none
        zone:
          - domain: %4$s
            module: [mod-geoip/geo, mod-geoip/weighted]
          - domain: %5$s
            dnssec-signing: on
            dnssec-policy: manual
            module: mod-geoip/signed
        """
            .formatted(home, listen, geo, UNSIGNED, SIGNED);
    String file = Files.writeString(home.resolve("knot.conf"), base).toString();
    ExternalCommand.run(
        KEYMGR.path(), "-D", home + "/keys", SIGNED, "generate", "ksk=yes", "zsk=yes");
    return List.of(Knot.PROGRAM.path(), "-c", file);
  }

  private static List<String> powerDns(Path home, String listen, Path database)
      throws IOException, InterruptedException {
    String weighted = "pickwrandom({{90,'%s'},{10,'%s'}})".formatted(HEAVY, LIGHT);
    String geo =
        eachSite(it ->
            "if continent('%s') then return '%s' else".formatted(it.continent(), it.address()))
            + " return '%s' end".formatted(SITES.getLast().address());
    Path zone = home.resolve("zone");
    Files.writeString(
        zone, SteerWorkload.zone("LUA A \"" + weighted + '"', "LUA A \";" + geo + '"'));
    Files.writeString(
        home.resolve("pdns.conf"),
        """
        launch=gsqlite3,geoip
        gsqlite3-database=%1$s/pdns.db
        gsqlite3-dnssec=yes
        geoip-database-files=%3$s
        enable-lua-records=shared
        edns-subnet-processing=yes
        local-address=%2$s
        receiver-threads=1
        distributor-threads=1
        signing-threads=1
        cache-ttl=3600
        query-cache-ttl=3600
        negquery-cache-ttl=3600
        security-poll-suffix=
        socket-dir=%1$s
        loglevel=3
        """
            .formatted(home, listen, database));
    PowerDnsServer.createDatabase(home);
    String directory = "--config-dir=" + home;
    for (String origin : List.of(UNSIGNED, SIGNED)) {
      ExternalCommand.run(
          PowerDnsServer.UTILITY.path(), directory, "load-zone", origin, zone.toString());
    }
    ExternalCommand.run(PowerDnsServer.UTILITY.path(), directory, "secure-zone", SIGNED);
    return List.of(PowerDnsServer.SERVER.path(), directory);
  }
}
