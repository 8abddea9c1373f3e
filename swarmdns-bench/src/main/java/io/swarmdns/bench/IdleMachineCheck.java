package io.swarmdns.bench;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Warns about other load on this machine before a benchmark starts.
public final class IdleMachineCheck {
  /// The one-minute load average above which measurements are unreliable.
  private static final double LOAD_MAX = 0.7;

  /// Programs that add overhead to every packet even when idle, or that may occupy the benchmark's
  /// ports.
  private static final Set<String> INTERFERING_PROGRAMS =
      Set.of("dockerd", "containerd", "nsd", "knotd", "named", "unbound", "pdns_server");

  private IdleMachineCheck() {}

  /// Prints a warning on standard error if the load average is high or if interfering programs are
  /// running.
  public static void warnIfBusy() {
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    if (load > LOAD_MAX) {
      System.err.printf(
          "WARNING: this machine is busy (load average %.1f), so"
              + " the results will understate performance%n",
          load);
    }
    var others = interferingPrograms();
    if (!others.isEmpty()) {
      System.err.println(
          "WARNING: these programs are running and may slow down packet processing: " + others);
    }
  }

  private static List<String> interferingPrograms() {
    return ProcessHandle.allProcesses()
        .flatMap(process -> process.info().command().stream())
        .map(command -> command.substring(command.lastIndexOf('/') + 1))
        .filter(INTERFERING_PROGRAMS::contains)
        .collect(Collectors.toCollection(java.util.TreeSet::new))
        .stream()
        .toList();
  }
}
