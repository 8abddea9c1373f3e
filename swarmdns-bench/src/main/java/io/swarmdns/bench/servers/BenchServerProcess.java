package io.swarmdns.bench.servers;

import io.swarmdns.bench.IoAction;
import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.bench.cluster.CpuTime;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.load.BenchZone;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The running process of a [BenchServer]. Closing this object stops the process.
public final class BenchServerProcess implements AutoCloseable {
  /// The timeout for a server to start and load its zone.
  private static final long START_SECONDS_MAX = 180;

  private static final int PROBE_MILLIS = 20;
  private static final long STOP_SECONDS_MAX = 15;

  private final BenchServer kind;
  private final int port;
  private final Process process;
  private final double startSeconds;

  private BenchServerProcess(BenchServer kind, int port, Process process, double startSeconds) {
    this.kind = kind;
    this.port = port;
    this.process = process;
    this.startSeconds = startSeconds;
  }

  /// Starts the server and waits for its first answer. The server's standard error goes to a log
  /// file next to the configuration file.
  ///
  /// @param port the port that the configuration specifies
  /// @param command the command that runs the server in the foreground
  /// @param first a setup action that runs as soon as the process has started
  public static BenchServerProcess start(
      BenchServer kind,
      BenchZone zone,
      Path configuration,
      int port,
      List<String> command,
      IoAction first)
      throws IOException, InterruptedException {
    requireFree(port);
    Path log = configuration.resolveSibling(kind.label() + ".log");
    long startNanos = System.nanoTime();
    var process = new ProcessBuilder(command).redirectError(log.toFile()).start();
    try (var socket = new DatagramSocket()) {
      first.run();
      socket.connect(InetAddress.getLoopbackAddress(), port);
      socket.setSoTimeout(PROBE_MILLIS);
      while (!answers(socket, zone)) {
        boolean late = System.nanoTime() - startNanos > TimeUnit.SECONDS.toNanos(START_SECONDS_MAX);
        if (late || !process.isAlive()) {
          throw new IOException(
              "server '"
                  + kind.label()
                  + "' exited or timed out before its first answer; its log:\n"
                  + Files.readString(log));
        }
      }
    } catch (IOException | InterruptedException e) {
      process.destroy();
      throw e;
    }
    return new BenchServerProcess(kind, port, process, (System.nanoTime() - startNanos) / 1e9);
  }

  /// Fails if the port is in use. With `SO_REUSEPORT`, a second server could bind the same port,
  /// and each server would receive only part of the queries.
  private static void requireFree(int port) throws IOException {
    try (var socket = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
      socket.getLocalPort();
    } catch (BindException e) {
      throw new IOException(
          "port " + port + " is in use; choose a different port range with --ports", e);
    }
  }

  /// Returns whether the server answers a SOA query for the zone with NOERROR and a record.
  private static boolean answers(DatagramSocket socket, BenchZone zone) throws IOException {
    byte[] query = BenchQuery.soa(zone.origin());
    byte[] answer = new byte[512];
    try {
      socket.send(new DatagramPacket(query, query.length));
      socket.receive(new DatagramPacket(answer, answer.length));
      return answer[2] < 0 && (answer[3] & 15) == 0 && answer[7] > 0;
    } catch (SocketTimeoutException _) {
      return false;
    } catch (SocketException _) {
      return !pause(); // the server is not listening yet
    }
  }

  private static boolean pause() {
    try {
      Thread.sleep(PROBE_MILLIS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return true;
  }

  public BenchServer kind() {
    return kind;
  }

  public int port() {
    return port;
  }

  public long pid() {
    return process.pid();
  }

  /// Pins all threads of the server's processes to the first CPU core.
  public void pinToFirstCore() throws IOException, InterruptedException {
    for (ProcessHandle each : processes()) {
      ExternalCommand.pin(each.pid(), "0");
    }
  }

  /// Returns the seconds from the start of the process to its first answer.
  public double startSeconds() {
    return startSeconds;
  }

  /// Returns the total CPU time of the server's processes, including child processes that have
  /// exited.
  public CpuTime cpuTime() throws IOException {
    var all = new CpuTime(0, 0);
    for (ProcessHandle each : processes()) {
      try {
        all = all.plus(CpuTime.of(each.pid())).plus(CpuTime.ofEndedChildren(each.pid()));
      } catch (IOException e) {
        if (each.isAlive() || each.pid() == process.pid()) {
          throw e;
        }
        return cpuTime(); // A child has just exited, and its time now counts for its parent.
      }
    }
    return all;
  }

  /// Returns the total memory of the server's processes in MiB. Shared pages count only once (PSS).
  public long memoryMebibytes() throws IOException {
    long kibibytes = 0;
    for (ProcessHandle each : processes()) {
      kibibytes += ProcessMemory.kibibytes(each.pid(), "smaps_rollup", "Pss:");
    }
    return kibibytes / 1024;
  }

  /// Returns the highest peak resident memory of any single process of the server, in MiB.
  public long peakMebibytes() throws IOException {
    long kibibytes = 0;
    for (ProcessHandle each : processes()) {
      kibibytes = Math.max(kibibytes, ProcessMemory.kibibytes(each.pid(), "status", "VmHWM:"));
    }
    return kibibytes / 1024;
  }

  private List<ProcessHandle> processes() {
    return Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
  }

  @Override
  public void close() {
    List<ProcessHandle> all = processes();
    process.destroy();
    try {
      if (process.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
        return;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    all.forEach(ProcessHandle::destroyForcibly);
  }
}
