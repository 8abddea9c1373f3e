package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.testkit.peer.Program;
import io.swarmdns.transport.core.LinuxSyscalls;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// An anonymous network namespace, which disappears with the JVM and the processes inside it.
public final class NetworkNamespace implements AutoCloseable {
  private static final Program IP = new Program("ip", "iproute2");
  private static final int CLONE_NEWNET = 0x4000_0000;

  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final int threadId;

  /// Skips the test if this process may not create namespaces.
  public NetworkNamespace() throws Exception {
    IP.assumeInstalled();
    boolean isCreated = call(() -> LinuxSyscalls.attempt("unshare", CLONE_NEWNET)) == 0;
    if (!isCreated) {
      close();
    }
    assumeTrue(isCreated, "creating a network namespace requires root");
    threadId = call(() -> LinuxSyscalls.attempt("gettid"));
    // The namespace inherits the host's setting, and strict filtering would drop asymmetric
    // traffic.
    call(() -> Files.writeString(Path.of("/proc/sys/net/ipv4/conf/all/rp_filter"), "2"));
    ip("link set lo up");
  }

  /// Returns the argument for `ip link ... netns`.
  public int id() {
    return threadId;
  }

  /// Runs a task whose new sockets, threads and processes belong to this namespace.
  public <T> T call(Callable<T> task) throws Exception {
    return thread.submit(task).get();
  }

  /// Runs one `ip` command per line, and returns the output.
  public String ip(String commands) throws Exception {
    var process =
        call(new ProcessBuilder(IP.path(), "-batch", "-").redirectErrorStream(true)::start);
    try (var input = process.outputWriter()) {
      input.write(commands + "\n");
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }

  @Override
  public void close() {
    thread.close();
  }
}
