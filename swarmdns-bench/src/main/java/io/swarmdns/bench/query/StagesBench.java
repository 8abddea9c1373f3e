package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.transport.Frontends;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Measures the CPU time of each [QueryStage]. Uses the JVM's CPU-time sampler (JEP 509), which can
/// attribute samples to inlined methods, whereas `perf` cannot.
@Command(
    name = "stages",
    description =
        "Measures the CPU time per query for each"
            + " processing stage, from recvmmsg to sendmmsg.",
    footer = "%nExample:%n  scripts/bench stages --zone 2100k --mix cookies")
public final class StagesBench extends BenchCommand {
  /// Without these options, the JVM attributes a sample to the nearest call or safepoint instead of
  /// the instruction that was running.
  private static final String EXACT =
      "SWARMDNS_JAVA_OPTS=-XX:+UnlockDiagnosticVMOptions -XX:+DebugNonSafepoints";

  @Mixin ProfilingWorkload busy = new ProfilingWorkload();

  @Option(
      names = "--seconds",
      description = "duration of the recording in seconds; default: ${DEFAULT-VALUE}")
  int seconds = 10;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    Path configuration = busy.configure(bench);
    Path recording = configuration.resolveSibling("stages.jfr");
    try (var server = bench.start(BenchServer.OURS, busy.zone, configuration, "env", EXACT)) {
      var load = busy.warmUp(bench, server);
      ExternalCommand.jcmd(
          server.pid(),
          "JFR.start",
          "name=stages",
          "filename=" + recording,
          "jdk.CPUTimeSample#enabled=true",
          "jdk.CPUTimeSample#throttle=1000/s");
      var before = server.cpuTime();
      var outcome = load.saturate(seconds);
      var used = server.cpuTime().minus(before);
      ExternalCommand.jcmd(server.pid(), "JFR.stop", "name=stages");
      double micros = (double) (used.userMicros() + used.systemMicros()) / outcome.answered();
      print(samples(recording), micros, outcome.qps());
    }
    return 0;
  }

  private static Map<QueryStage, Integer> samples(Path recording) throws IOException {
    var samples = new EnumMap<QueryStage, Integer>(QueryStage.class);
    try (var file = new RecordingFile(recording)) {
      while (file.hasMoreEvents()) {
        var event = file.readEvent();
        if (isOfEventLoop(event)) {
          var methods = event.getStackTrace().getFrames().stream().map(StagesBench::name).toList();
          samples.merge(QueryStage.of(methods), 1, Integer::sum);
        }
      }
    }
    return samples;
  }

  private static boolean isOfEventLoop(RecordedEvent event) {
    if (!event.getEventType().getName().equals("jdk.CPUTimeSample")
        || event.getStackTrace() == null) {
      return false;
    }
    var thread = event.getThread("eventThread");
    return thread != null && thread.getJavaName().startsWith(Frontends.LOOP_NAME);
  }

  private static String name(RecordedFrame frame) {
    String type = frame.getMethod().getType().getName();
    return type.substring(type.lastIndexOf('.') + 1) + "." + frame.getMethod().getName();
  }

  /// @param micros the total CPU time per query, in microseconds
  private void print(Map<QueryStage, Integer> samples, double micros, double qps) {
    int all = samples.values().stream().mapToInt(Integer::intValue).sum();
    System.out.printf(
        "%n%s, %s records: %.0f queries/s, %.2f us each; %d samples%n",
        busy.mix.label(), busy.zone.name(), qps, micros, all);
    for (var stage : QueryStage.values()) {
      double share = (double) samples.getOrDefault(stage, 0) / all;
      System.out.printf(
          "  %-30s %5.1f %% %6.0f ns%n", stage.label(), share * 100, share * micros * 1000);
    }
  }
}
