package io.swarmdns.bench.failover;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.swarmdns.bench.cluster.ExternalCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/// An HTTP server in its own process, so that it can be killed and frozen. The process reads
/// changes of its [Behaviour] from standard input, and exits when that input ends.
public final class HttpTarget implements AutoCloseable {
  public static final int PORT = 8080;

  private static final Duration SLOW_DELAY = Duration.ofSeconds(30);

  /// How the server responds.
  public enum Behaviour {
    HEALTHY,
    SLOW,
    STATUS_500
  }

  private final Process process;

  private HttpTarget(Process process) {
    this.process = process;
  }

  /// Starts a healthy server and waits until it listens.
  ///
  /// @param wrapper a command prefix, such as `ip netns exec NAME`
  public static HttpTarget start(List<String> wrapper, String address) throws IOException {
    var command = new ArrayList<>(wrapper);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx64m", "-cp"));
    command.addAll(
        List.of(System.getProperty("java.class.path"), HttpTarget.class.getName(), address));
    var process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    if (process.inputReader().readLine() == null) {
      throw new IOException("the HTTP server on " + address + " failed to start");
    }
    return new HttpTarget(process);
  }

  public void behave(Behaviour behaviour) throws IOException {
    process.outputWriter().append(behaviour.name()).append('\n').flush();
  }

  public void freeze() throws IOException, InterruptedException {
    ExternalCommand.run("kill", "-STOP", "" + process.pid());
  }

  /// Kills the process.
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  public static void main(String[] arguments) throws IOException {
    var behaviour = new AtomicReference<>(Behaviour.HEALTHY);
    var server = HttpServer.create(new InetSocketAddress(arguments[0], PORT), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", exchange -> respond(exchange, behaviour.get()));
    server.start();
    System.out.println("ready");
    new BufferedReader(new InputStreamReader(System.in, UTF_8))
        .lines()
        .map(Behaviour::valueOf)
        .forEach(behaviour::set);
    server.stop(0);
  }

  private static void respond(HttpExchange exchange, Behaviour behaviour) throws IOException {
    if (behaviour == Behaviour.SLOW) {
      LockSupport.parkNanos(SLOW_DELAY.toNanos());
    }
    try (exchange) {
      exchange.sendResponseHeaders(behaviour == Behaviour.STATUS_500 ? 500 : 200, -1);
    }
  }
}
