package io.swarmdns.bench.load;

import io.swarmdns.bench.cluster.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Whether a test zone is signed, and whether it uses NSEC or NSEC3. Signed zones have an ECDSA
/// P-256 KSK and ZSK.
public enum SigningMode {
  UNSIGNED,
  /// NSEC3 with opt-out and no additional iterations, as used by most large zones.
  NSEC3("-n", "-p", "-t", "0"),
  NSEC;

  private static final String ALGORITHM = "ECDSAP256SHA256";
  private static final String EXPIRATION = "20361231000000";

  @SuppressWarnings("ImmutableEnumChecker") // never modified
  private final String[] options;

  SigningMode(String... options) {
    this.options = options;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Signs a zone file with newly generated keys.
  ///
  /// @param keys the directory in which to create the keys
  void sign(String origin, Path from, Path to, Path keys) throws IOException, InterruptedException {
    Files.createDirectories(keys);
    String ksk = ExternalCommand.run(keys, "ldns-keygen", "-a", ALGORITHM, "-k", origin).strip();
    String zsk = ExternalCommand.run(keys, "ldns-keygen", "-a", ALGORITHM, origin).strip();
    List<String> command = new ArrayList<>(List.of("ldns-signzone"));
    command.addAll(List.of(options));
    command.addAll(List.of("-e", EXPIRATION, "-f", to.toAbsolutePath().toString()));
    command.addAll(List.of(from.toAbsolutePath().toString(), ksk, zsk));
    ExternalCommand.run(keys, command.toArray(String[]::new));
  }
}
