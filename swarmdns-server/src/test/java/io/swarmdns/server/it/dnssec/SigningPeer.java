package io.swarmdns.server.it.dnssec;

import io.swarmdns.server.it.GeneratedConfigPeer;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// A third-party DNS server that signs one zone, with generated or imported keys.
///
/// @param keyDirectory a directory with BIND key files, or empty to let the server generate keys
record SigningPeer(GeneratedConfigPeer.Kind kind, String zone, Optional<Path> keyDirectory)
    implements ServerKind {
  /// The secret of the TSIG key `transfer`, which BIND and PowerDNS require for zone transfers.
  private static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=";

  @Override
  public String name() {
    return kind.name();
  }

  @Override
  public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
      throws IOException {
    var command =
        new GeneratedConfigPeer(kind, configuration().formatted(zone, SECRET))
            .prepare(directory, port, zones);
    shell(
        directory,
        keyDirectory.isPresent()
            ? keyImportCommands()
            : kind == GeneratedConfigPeer.Kind.pdns ? "pdnsutil secure-zone $ZONE" : "");
    return command;
  }

  private String configuration() {
    return switch (kind) {
      case bind ->
          """
          options { notify no; };
          key transfer { algorithm hmac-sha256; secret "%2$s"; };
          dnssec-policy two { keys { ksk lifetime unlimited algorithm 13; zsk lifetime unlimited algorithm 13; }; };
          zone "%1$s" { type primary; file "%1$szone"; dnssec-policy two; inline-signing yes; allow-transfer { key transfer; }; };
          """;
      case knot ->
          """
          acl:
            - id: here
              address: 127.0.0.0/8
              action: transfer
          policy:
            - id: hashed
              nsec3: on
          zone:
            - domain: %s
              dnssec-signing: on
              dnssec-policy: hashed
              acl: here
          """;
      case pdns ->
          """
          echo allow-axfr-ips= >> pdns.conf
          pdnsutil import-tsig-key transfer hmac-sha256 %2$s
          pdnsutil activate-tsig-key %1$s transfer primary
          pdnsutil rectify-zone %1$s
          """;
      case nsd -> throw new IllegalStateException("NSD does not sign");
    };
  }

  /// Returns the commands that import the keys, as documented in docs/signing.md.
  private String keyImportCommands() {
    return switch (kind) {
      case bind, nsd -> "cp $KEYS/K* .";
      case knot ->
          "for file in $KEYS/*.private; do keymgr -c peer.conf $ZONE import-bind $file; done";
      case pdns ->
          "pdnsutil import-zone-key $ZONE $KEYS/*.private active ksk; pdnsutil rectify-zone $ZONE";
    };
  }

  /// Returns the paths of the server's private key files. PowerDNS must have exported its keys.
  ///
  /// @param directory the server's working directory
  List<String> keyFiles(Path directory) throws IOException {
    var script =
        switch (kind) {
          case bind, nsd, pdns -> "ls $PWD/K*.private";
          case knot -> "ls $PWD/db/keys/keys/*.pem";
        };
    return shell(directory, script).lines().toList();
  }

  /// Runs a script in the server's working directory, and returns its output.
  String shell(Path directory, String script) throws IOException {
    var head =
        "ZONE=%s; KEYS=%s; PATH=$PATH:/usr/sbin; pdnsutil() { command pdnsutil --config-dir=. \"$@\"; }\n"
            .formatted(zone, keyDirectory.orElse(directory));
    try {
      return new Program("sh", "dash").run(directory, List.of("-ec", head + script)).mustSucceed();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }
}
