package io.swarmdns.bench.sign;

import io.swarmdns.bench.cluster.CpuTime;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.sign.SignBench.SigningTime;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The third-party signers that [SignBench] compares with SwarmDNS. Each signs a zone file with
/// NSEC, using a KSK and a ZSK.
enum ThirdPartySigner {
  /// The ldns signer, which is single-threaded.
  LDNS("ldns-signzone", "ldnsutils") {
    @Override
    List<String> prepare(BenchZone zone, Path file, SigningAlgorithm algorithm, Path home)
        throws IOException, InterruptedException {
      String name = algorithm.name();
      String entry =
          ExternalCommand.run(home, "ldns-keygen", "-a", name, "-b", RSA_BITS, "-k", zone.origin())
              .strip();
      String other =
          ExternalCommand.run(home, "ldns-keygen", "-a", name, "-b", RSA_BITS, zone.origin())
              .strip();
      return List.of("-f", SIGNED, file.toString(), entry, other);
    }
  },

  /// The BIND signer. It writes the raw zone format, which `named` loads fastest. By default it
  /// also verifies all signatures; this check is disabled here, because the other signers have no
  /// such step.
  BIND("dnssec-signzone", "bind9-utils") {
    @Override
    List<String> prepare(BenchZone zone, Path file, SigningAlgorithm algorithm, Path home)
        throws IOException, InterruptedException {
      String name = algorithm.name();
      var _ = ExternalCommand.run(home, "dnssec-keygen", "-a", name, "-f", "KSK", zone.origin());
      var _ = ExternalCommand.run(home, "dnssec-keygen", "-a", name, zone.origin());
      return List.of(
          "-S", "-x", "-P", "-O", "raw", "-f", SIGNED, "-o", zone.origin(), file.toString());
    }
  },

  /// The Knot DNS signer, which generates its own keys.
  KNOT("kzonesign", "knot-dnssecutils") {
    @Override
    List<String> prepare(BenchZone zone, Path file, SigningAlgorithm algorithm, Path home)
        throws IOException {
      Files.writeString(
          home.resolve("knot.conf"),
          """
          server:
              rundir: "%1$s"
          database:
              storage: "%1$s"
          policy:
            - id: here
              algorithm: %2$s
              signing-threads: %3$d
          zone:
            - domain: %4$s
              file: "%5$s"
              dnssec-signing: on
              dnssec-policy: here
              adjust-threads: %3$d
          """
              .formatted(
                  home,
                  algorithm.name().toLowerCase(Locale.ROOT),
                  Runtime.getRuntime().availableProcessors(),
                  zone.origin(),
                  file));
      Files.createDirectory(home.resolve(SIGNED));
      return List.of("-c", "knot.conf", "-o", SIGNED, zone.origin());
    }
  };

  /// The RSA key size for ldns, matching the default of the other signers. Other algorithms have a
  /// fixed key size.
  private static final String RSA_BITS = "2048";

  /// The name of the file or directory that receives the signed zone.
  private static final String SIGNED = "signed";

  @SuppressWarnings("ImmutableEnumChecker") // Program is an immutable record of strings
  private final Program program;

  ThirdPartySigner(String program, String debianPackage) {
    this.program = new Program(program, debianPackage);
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Returns whether the signer is installed. Prints a SKIPPED line if it is not.
  boolean isInstalled() {
    program
        .missing()
        .ifPresent(why -> System.err.println("SKIPPED the comparison with one signer: " + why));
    return program.missing().isEmpty();
  }

  /// Creates the keys or the configuration that the signer needs.
  ///
  /// @param home an empty directory, used as the signer's working directory
  /// @return the signer's command-line arguments
  abstract List<String> prepare(BenchZone zone, Path file, SigningAlgorithm algorithm, Path home)
      throws IOException, InterruptedException;

  /// Signs the zone and returns the time from the start of the signer's process to its exit.
  SigningTime sign(BenchZone zone, Path file, SigningAlgorithm algorithm, Path home)
      throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of(program.path()));
    command.addAll(prepare(zone, file, algorithm, home));
    long self = ProcessHandle.current().pid();
    var used = CpuTime.ofEndedChildren(self);
    long startNanos = System.nanoTime();
    var _ = ExternalCommand.run(home, command.toArray(String[]::new));
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return new SigningTime(seconds, CpuTime.ofEndedChildren(self).minus(used).micros() / 1e6);
  }
}
