package io.swarmdns.bench;

import io.swarmdns.bench.servers.NodeJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Runs a benchmark alternately on the current build and on another build, each run in its own
/// process. The speed of a machine can vary by a third within an hour, but is nearly the same in
/// consecutive runs. The ratio between consecutive runs is therefore more meaningful than the
/// absolute figures.
///
/// @param bench provides the paths
/// @param archive the archive of the other build
/// @param turns the number of runs of each build
record BuildComparison(Bench bench, Path archive, int turns) {
  private static final String RESULT = "RESULT ";

  /// A figure in a `RESULT` line is not compared between the builds if its key contains one of
  /// these strings. Such figures depend on another DNS server or on the machine.
  private static final List<String> IGNORED_KEYS =
      List.of("nsd_", "knot_", "bind_", "powerdns_", "echo_", "etcd_", "fsync_", "ratio");

  /// Identifies a figure that is compared between the two builds.
  ///
  /// @param result the benchmark and case names from the `RESULT` line
  record Figure(String result, String key) {}

  /// Runs the benchmark on both builds and prints the ratios.
  ///
  /// @param arguments the benchmark's name and options
  /// @return 0 if every run succeeded
  int run(List<String> arguments) throws IOException, InterruptedException {
    Path own = bench.home().install();
    Path other = bench.unpack(archive, "beside");
    Map<Figure, Measurements> ratios = new LinkedHashMap<>();
    for (int turn = 1; turn <= turns; turn++) {
      Map<Figure, Double> ownFigures;
      Map<Figure, Double> otherFigures;
      if (turn % 2 == 1) {
        otherFigures = measure("other", other, arguments);
        ownFigures = measure("this", own, arguments);
      } else { // Alternate the order, because the second run may benefit from a warmed-up machine.
        ownFigures = measure("this", own, arguments);
        otherFigures = measure("other", other, arguments);
      }
      ownFigures.forEach((figure, value) -> {
        double ratio = value / otherFigures.getOrDefault(figure, Double.NaN);
        if (Double.isFinite(ratio)) {
          ratios.computeIfAbsent(figure, _ -> new Measurements()).add(ratio);
        }
      });
    }
    print(ratios);
    return 0;
  }

  private static Map<Figure, Double> measure(String name, Path install, List<String> arguments)
      throws IOException, InterruptedException {
    var command = NodeJvm.benchCommand(arguments);
    command.addAll(List.of("--install", install.toString()));
    var process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    Map<Figure, Double> figures = new LinkedHashMap<>();
    try (var output = process.inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        System.out.println(name + ": " + line);
        if (line.startsWith(RESULT)) {
          figures.putAll(figures(line));
        }
      }
    } finally {
      process.destroy();
    }
    if (process.waitFor() != 0) {
      throw new IOException("the benchmark failed for the build labelled '" + name + "'");
    }
    return figures;
  }

  /// Extracts the numeric SwarmDNS figures from a `RESULT` line.
  static Map<Figure, Double> figures(String line) {
    var words = line.strip().split(" ", -1);
    String result = words[1];
    Map<Figure, Double> figures = new LinkedHashMap<>();
    for (int i = 2; i < words.length; i++) {
      int equals = words[i].indexOf('=');
      String key = words[i].substring(0, Math.max(0, equals));
      String value = words[i].substring(equals + 1);
      if (key.equals("case") || key.equals("age")) {
        result += " " + words[i];
      } else if (value.matches("-?[0-9.]+") && IGNORED_KEYS.stream().noneMatch(key::contains)) {
        figures.put(new Figure(result, key), Double.parseDouble(value));
      }
    }
    return figures;
  }

  private static void print(Map<Figure, Measurements> ratios) {
    System.out.println("\nratio of this build to the other build: median (lowest, highest)");
    Map<String, StringBuilder> results = new LinkedHashMap<>();
    ratios.forEach((figure, of) -> {
      System.out.printf(
          "  %-50s %5.2f (%.2f, %.2f)%n",
          figure.result() + " " + figure.key(), of.median(), of.min(), of.max());
      results
          .computeIfAbsent(figure.result(), _ -> new StringBuilder())
          .append(
              String.format(
                  " %1$s=%2$.3f %1$s_min=%3$.3f %1$s_max=%4$.3f",
                  figure.key(), of.median(), of.min(), of.max()));
    });
    results.forEach(
        (result, text) -> System.out.println(RESULT + "beside benchmark=" + result + text));
  }
}
