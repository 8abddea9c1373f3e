package io.swarmdns.cluster.backup.drill;

import io.swarmdns.authority.memory.MemoryLimitException;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.backup.vault.FileStatus;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.DrillOrder;
import io.swarmdns.proto.DrillStep;
import io.swarmdns.proto.DrilledGroup;
import io.swarmdns.system.ChildJvm;
import io.swarmdns.zone.memory.Region;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the restore of a backup drill in a separate process with the lowest priority and a small
/// heap, so that a failure does not affect the node.
public final class DrillProcess implements BackupDrill.Restorer {
  private static final Logger LOG = LoggerFactory.getLogger(DrillProcess.class);

  /// The start of the line in which the process reports why it failed.
  private static final String FAILURE_PREFIX = "swarmdnsd: ";

  private static final String HEAP_MAX = "-Xmx256m";
  private static final int ERROR_BYTES_MAX = 10_000;

  /// The approximate memory use of the process without zones. It counts towards the node's limit.
  private static final long PROCESS_BYTES = 96 << 20;

  private List<String> command() throws IOException {
    var command = new ArrayList<String>();
    if (FileStatus.exists(Path.of("/usr/bin/nice"))) {
      command.addAll(List.of("/usr/bin/nice", "-n", "19"));
    }
    var classPath = System.getProperty("java.class.path");
    command.addAll(ChildJvm.command(classPath, HEAP_MAX, "io.swarmdns.server.Main", "drill"));
    return command;
  }

  @Override
  public List<DrilledGroup> restore(Vault vault, DrillOrder order)
      throws IOException, InterruptedException {
    try {
      // The process builds its own copy of the zones.
      long bytes = PROCESS_BYTES + Region.bytesInUse();
      var guard = MemoryMonitor.INSTANCE;
      guard.report().ifPresent(memory -> guard.require(bytes + memory.getCompactionBytes()));
    } catch (MemoryLimitException e) {
      throw new IOException(e.getMessage(), e);
    }
    Path errors = Files.createTempFile("swarmdns-drill", ".txt");
    try {
      var process = new ProcessBuilder(command()).redirectError(errors.toFile()).start();
      try {
        var restored = new ArrayList<DrilledGroup>();
        try (var in = process.getOutputStream();
            var out = process.getInputStream()) {
          order.writeDelimitedTo(in); // keeps the keys out of command lines and files
          in.flush();
          for (var step = DrillStep.parseDelimitedFrom(out);
              step != null;
              step = DrillStep.parseDelimitedFrom(out)) {
            if (step.hasRestored()) {
              restored.add(step.getRestored());
            } else {
              DrillPipeVault.answer(vault, step).writeDelimitedTo(in);
              in.flush();
            }
          }
        }
        if (process.waitFor() != 0) {
          throw new IOException(failureReason(process.exitValue(), errors));
        }
        return restored;
      } finally {
        process.destroyForcibly();
      }
    } finally {
      Files.delete(errors);
    }
  }

  /// Logs the error output of the process, and returns a reason of one line for the drill's result.
  static String failureReason(int exitCode, Path errors) throws IOException {
    try (var in = Files.newInputStream(errors)) {
      String text = new String(in.readNBytes(ERROR_BYTES_MAX), StandardCharsets.UTF_8).strip();
      LOG.warn("the drill process exited with code {}; its output: {}", exitCode, text);
      return text.lines()
          .filter(line -> line.startsWith(FAILURE_PREFIX))
          .map(line -> line.substring(FAILURE_PREFIX.length()))
          .findFirst()
          .orElse("the drill process exited with code " + exitCode + "; see the node's log");
    }
  }
}
