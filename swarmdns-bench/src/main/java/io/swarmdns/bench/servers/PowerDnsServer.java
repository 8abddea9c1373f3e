package io.swarmdns.bench.servers;

import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A PowerDNS server with a database backend and the HTTP API enabled. Each edit is one durable
/// transaction.
public record PowerDnsServer(PeerProcess process, PdnsApiEditClient edits)
    implements AutoCloseable {

  public static final Program SERVER =
      new Program("pdns_server", "pdns-server pdns-backend-sqlite3");
  public static final Program UTILITY = new Program("pdnsutil", "pdns-server");
  private static final Program DATABASE = new Program("sqlite3", "sqlite3");
  public static final List<Program> PROGRAMS = List.of(SERVER, UTILITY, DATABASE);

  private static final List<Path> SCHEMAS =
      List.of(
          Path.of("/usr/share/pdns-backend-sqlite3/schema/schema.sqlite3.sql"),
          Path.of("/usr/share/doc/pdns-backend-sqlite3/schema.sqlite3.sql"));

  /// The database that stores the zones.
  public enum Backend {
    SQLITE,
    LMDB
  }

  /// Starts PowerDNS and creates the zone to edit.
  ///
  /// @param port the DNS port; the API uses the next port
  /// @param zones the number of additional small zones to create
  public static PowerDnsServer start(Path home, int port, Backend backend, int zones)
      throws IOException, InterruptedException {
    Files.createDirectories(home);
    createDatabase(home);
    ExternalCommand.run(home, DATABASE.path(), "pdns.db", smallZones(zones));
    var sqlite =
        "gsqlite3-database=%s/pdns.db\ngsqlite3-dnssec=yes\ngsqlite3-pragma-synchronous=2\n"
            .formatted(home.toAbsolutePath());
    var lmdb = "lmdb-filename=%s/lmdb\nlmdb-sync-mode=".formatted(home.toAbsolutePath());
    String directory = "--config-dir=" + home.toAbsolutePath();
    if (backend == Backend.LMDB) {
      configure(home, port, "gsqlite3,lmdb\n" + sqlite + lmdb + "nosync");
      ExternalCommand.run(home, UTILITY.path(), directory, "b2b-migrate", "gsqlite3", "lmdb");
    }
    configure(
        home, port, backend == Backend.LMDB ? "lmdb\n" + lmdb + "sync" : "gsqlite3\n" + sqlite);
    var server =
        new PowerDnsServer(
            PeerProcess.start(home.resolve("log"), List.of(SERVER.path(), directory)),
            new PdnsApiEditClient(port + 1, "bench"));
    server.process.await(server.edits::createZone);
    return server;
  }

  /// Creates the empty SQLite database `pdns.db` in a directory.
  public static void createDatabase(Path home) throws IOException, InterruptedException {
    Path schema =
        SCHEMAS.stream()
            .filter(Files::exists)
            .findFirst()
            .orElseThrow(() ->
                new IOException(
                    "the PowerDNS schema for SQLite was not found at any of "
                        + SCHEMAS
                        + "; install pdns-backend-sqlite3"));
    ExternalCommand.run(home, DATABASE.path(), "pdns.db", ".read " + schema);
  }

  private static void configure(Path home, int port, String launch) throws IOException {
    Files.writeString(
        home.resolve("pdns.conf"),
        """
        launch=%s
        local-address=127.0.0.1
        local-port=%d
        socket-dir=%s
        api=yes
        api-key=bench
        webserver-port=%d
        security-poll-suffix=
        loglevel=3
        webserver-loglevel=none
        """
            .formatted(launch, port, home.toAbsolutePath(), port + 1));
  }

  @Override
  public void close() {
    edits.close();
    process.close();
  }

  private static String smallZones(int count) {
    return """
    insert into domains (id, name, type) select value, 'z' || value || '.hosted.test', 'NATIVE' from generate_series(1, %d);
    insert into records (domain_id, name, type, content, ttl) select id, name, 'SOA', 'ns.example h.example 1 2 3 4 5', 60 from domains;
    insert into records (domain_id, name, type, content, ttl) select id, name, 'NS', 'ns.example', 60 from domains;
    """
        .formatted(count);
  }
}
