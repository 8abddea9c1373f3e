package io.swarmdns.bench.sign;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.KeyValues;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the time to sign a zone. Each signer starts in a new process with the same zone file,
/// and finishes when the signed zone is ready to be served. For SwarmDNS, this means that the
/// signed zone is in the zone store; for the other signers, that the signed zone is in a file.
@Command(
    name = "sign",
    description =
        "Measures zone signing, compared with ldns, BIND and"
            + " Knot DNS, and the signing of changes.",
    footer = "%nExample:%n  scripts/bench sign --quick --algorithm ed25519")
public final class SignBench extends BenchCommand {
  private static final double EDIT_SECONDS = 10;

  /// The time needed to sign a zone.
  ///
  /// @param cpuSeconds the CPU time summed over all cores, which is independent of other load on
  ///   the machine
  record SigningTime(double seconds, double cpuSeconds) {}

  @Option(names = "--quick", description = "use 135,000 records instead of 2.1 million")
  boolean quick;

  @Option(
      names = "--algorithm",
      split = ",",
      description =
          "signing algorithms, from ${COMPLETION-CANDIDATES}; default: ECDSAP256SHA256,ED25519")
  List<SigningAlgorithm> algorithms =
      List.of(SigningAlgorithm.ECDSAP256SHA256, SigningAlgorithm.ED25519);

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    var zone = quick ? BenchZone.HOSTER : BenchZone.TOP_LEVEL;
    Path file = zone.file(bench.home().data(), SigningMode.UNSIGNED).toAbsolutePath();
    var others =
        List.of(ThirdPartySigner.values()).stream().filter(ThirdPartySigner::isInstalled).toList();
    for (var algorithm : algorithms) {
      Map<String, SigningTime> times = new LinkedHashMap<>();
      for (var other : others) {
        times.put(other.label(), other.sign(zone, file, algorithm, home()));
      }
      var command = SwarmdnsSigner.command(zone, file, algorithm, EDIT_SECONDS);
      var ours = KeyValues.parse(ExternalCommand.run(home(), command.toArray(String[]::new)));
      print(zone, algorithm, ours, times);
    }
    var _ = home();
    return 0;
  }

  private Path home() throws IOException {
    return bench.freshDirectory("sign").toAbsolutePath();
  }

  private static void print(
      BenchZone zone, SigningAlgorithm algorithm, KeyValues ours, Map<String, SigningTime> others)
      throws IOException {
    System.out.printf(
        "RESULT sign case=zone algorithm=%d records=%d%s%s%n",
        algorithm.number(),
        zone.records(),
        formatResults("s", "ratio", ours, others, SigningTime::seconds),
        formatResults("cpu_s", "cpu_ratio", ours, others, SigningTime::cpuSeconds));
    System.out.printf(
        "RESULT sign case=resign algorithm=%d resign_per_second=%.0f edits_per_second=%.0f%n",
        algorithm.number(), ours.decimal("resign_per_second"), ours.decimal("edits_per_second"));
  }

  /// @param ratio the output key of the speed ratio, which is the best time of the other signers
  ///   divided by the SwarmDNS time. A ratio above 1 means that SwarmDNS is faster.
  private static String formatResults(
      String unit,
      String ratio,
      KeyValues ours,
      Map<String, SigningTime> others,
      ToDoubleFunction<SigningTime> figure)
      throws IOException {
    double own = ours.decimal(unit);
    var text = new StringBuilder();
    add(text, "ours_" + unit, own);
    add(text, "ours_again_" + unit, ours.decimal("again_" + unit));
    others.forEach((name, time) -> add(text, name + "_" + unit, figure.applyAsDouble(time)));
    others.values().stream()
        .mapToDouble(figure)
        .min()
        .ifPresent(best -> add(text, ratio, best / own));
    return text.toString();
  }

  private static void add(StringBuilder text, String key, double value) {
    text.append(String.format(" %s=%.2f", key, value));
  }
}
