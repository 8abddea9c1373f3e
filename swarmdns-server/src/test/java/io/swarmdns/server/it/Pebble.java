package io.swarmdns.server.it;

import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A local ACME CA that requires an external account binding. It forgets its accounts when it
/// stops.
public final class Pebble implements AutoCloseable {
  public static final Program PROGRAM = new Program("pebble", "pebble");
  private static final String BINDING_KEY = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA";

  private final Path home;
  private final int port;
  private final List<Process> running = new ArrayList<>();

  public Pebble(Path home) throws Exception {
    this.home = home;
    port = FreePort.choose();
    new Program("openssl", "openssl")
        .run(
            home,
            List.of(
                "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble -addext subjectAltName=IP:127.0.0.1 -keyout pebble.key -out pebble.pem"
                    .split(" ")))
        .mustSucceed();
    Files.writeString(home.resolve("binding"), BINDING_KEY + "\r\n");
  }

  /// The options of `swarmctl certificate request` that select this CA.
  public String options() {
    return " --directory https://127.0.0.1:%d/dir --ca-file %s/pebble.pem --eab-key-id one --eab-key-file %s/binding"
        .formatted(port, home, home);
  }

  /// @param server receives the queries for challenges
  public void start(TestNode server, Duration validity) throws Exception {
    Files.writeString(
        home.resolve("pebble.json"),
"""
{"pebble": {"listenAddress": "127.0.0.1:%d", "certificateValidityPeriod": %d,
"certificate": "pebble.pem", "privateKey": "pebble.key",
"externalAccountBindingRequired": true, "externalAccountMACKeys": {"one": "%s"}}}
"""
            .formatted(port, validity.toSeconds(), BINDING_KEY));
    var command =
        new ProcessBuilder(
            PROGRAM.path(),
            "-config",
            "pebble.json",
            "-dnsserver",
            server.address() + ":" + server.dns().getPort());
    command.environment().putAll(Map.of("PEBBLE_VA_NOSLEEP", "1", "PEBBLE_AUTHZREUSE", "0"));
    running.add(
        command
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("pebble.log").toFile())
            .start());
    Poll.until(() -> logged("ACME directory available") > 0);
  }

  public long logged(String text) throws IOException {
    return Files.readAllLines(home.resolve("pebble.log")).stream()
        .filter(line -> line.contains(text))
        .count();
  }

  @Override
  public void close() {
    stop();
  }

  public void stop() {
    running.forEach(process -> process.destroyForcibly().onExit().join());
    running.clear();
  }

  public long pid() {
    return running.getLast().pid();
  }
}
