package io.swarmdns.testkit.peer;

import io.swarmdns.testkit.time.Poll;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// An external DNS server process that listens on 127.0.0.1. Closing this object stops the process.
public final class RunningServer implements AutoCloseable {
  /// The maximum time from the start of a server until it serves its first zone.
  public static final Duration START_MAX = Poll.TIMEOUT;

  /// How long a server is given to exit after SIGTERM. After this time, the server is killed.
  public static final Duration STOP_MAX = Duration.ofSeconds(10);

  /// If no further zone becomes available for this long, the remaining zones are considered
  /// rejected.
  private static final Duration SETTLE = Duration.ofSeconds(2);

  private static final Duration PROBE_EVERY = Duration.ofMillis(50);
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(200);
  private static final int LOG_TAIL_CHARACTERS = 4000;

  private final ServerKind kind;
  private final InetSocketAddress address;
  private final Process process;
  private final Path log;
  private Set<TestZoneFile> served = Set.of();

  private RunningServer(ServerKind kind, InetSocketAddress address, Process process, Path log) {
    this.kind = kind;
    this.address = address;
    this.process = process;
    this.log = log;
  }

  /// Starts a server and waits until it has loaded every zone that it accepts.
  ///
  /// @param directory the directory for the server's configuration, state and log; created if
  ///   missing
  /// @throws IOException if the server exits, or serves no zone within [#START_MAX]; the message
  ///   includes the end of the server's log
  public static RunningServer start(
      ServerKind kind, Path directory, int port, List<TestZoneFile> zones)
      throws IOException, InterruptedException {
    Path home = Files.createDirectories(directory).toAbsolutePath();
    Files.createDirectories(home.resolve("db"));
    List<String> command = kind.prepare(home, port, zones);
    Path log = home.resolve(kind.name() + ".log");
    Process process =
        new ProcessBuilder(command)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    var server = new RunningServer(kind, address, process, log);
    try {
      server.awaitZones(zones);
      return server;
    } catch (IOException | InterruptedException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  public String name() {
    return kind.name();
  }

  public InetSocketAddress address() {
    return address;
  }

  public long pid() {
    return process.pid();
  }

  /// Returns the last 4,000 characters of the server's log.
  public String logTail() {
    try {
      String text = Files.readString(log);
      return text.substring(Math.max(0, text.length() - LOG_TAIL_CHARACTERS));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the zones that the server served after startup, which excludes the zones that it
  /// rejected.
  public Set<TestZoneFile> served() {
    return served;
  }

  private void awaitZones(List<TestZoneFile> zones) throws IOException, InterruptedException {
    Set<TestZoneFile> missing = new LinkedHashSet<>(zones);
    long deadline = System.nanoTime() + START_MAX.toNanos();
    try (var client = new UdpClient(address, PROBE_TIMEOUT, 1)) {
      while (!missing.isEmpty() && System.nanoTime() < deadline) {
        List<TestZoneFile> ready = answered(client, missing);
        ready.forEach(missing::remove);
        if (!ready.isEmpty()) {
          deadline = System.nanoTime() + SETTLE.toNanos();
        }
        if (!process.isAlive()) {
          throw new IOException(name() + " exited during startup:\n" + logTail());
        }
        Thread.sleep(PROBE_EVERY);
      }
    }
    served = zones.stream().filter(zone -> !missing.contains(zone)).collect(Collectors.toSet());
    if (served.isEmpty()) {
      throw new IOException(name() + " serves none of its zones:\n" + logTail());
    }
  }

  private static List<TestZoneFile> answered(UdpClient client, Set<TestZoneFile> zones)
      throws IOException {
    List<TestZoneFile> answered = new ArrayList<>();
    for (TestZoneFile zone : zones) {
      if (answers(client, soaQuery(zone.origin()))) {
        answered.add(zone);
      }
    }
    return answered;
  }

  private static byte[] soaQuery(String origin) throws IOException {
    Record question = Record.newRecord(Name.fromString(origin), Type.SOA, DClass.IN);
    return Message.newQuery(question).toWire();
  }

  private static boolean answers(UdpClient client, byte[] query) throws IOException {
    try {
      var answer = client.query(query);
      if (answer.isEmpty()) {
        return false;
      }
      var message = new Message(answer.get());
      return message.getRcode() == Rcode.NOERROR && !message.getSection(Section.ANSWER).isEmpty();
    } catch (PortUnreachableException _) {
      return false; // the server is not listening yet
    }
  }

  /// Sends SIGTERM to the server, followed by SIGKILL if it has not exited after [#STOP_MAX].
  @Override
  public void close() {
    process.destroy();
    try {
      if (!process.waitFor(STOP_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
        process.destroyForcibly().waitFor();
      }
    } catch (InterruptedException _) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
