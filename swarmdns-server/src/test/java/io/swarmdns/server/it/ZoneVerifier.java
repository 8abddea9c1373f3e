package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.testkit.peer.Program;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferIn;

/// Verifies the signatures and the ZONEMD digest of a zone that a node serves, using third-party
/// tools.
///
/// @param directory where the transferred zone is written
public record ZoneVerifier(Path directory) {
  private static final Program PROGRAM = new Program("dnssec-verify", "bind9-utils");

  private static final Program ZONEMD_VERIFIER = new Program("ldns-verify-zone", "ldnsutils");

  /// Skips the test if a tool is not installed.
  public static void assumeInstalled() {
    for (var program : List.of(PROGRAM, ZONEMD_VERIFIER)) {
      program.assumeInstalled();
    }
  }

  /// The signing state of a zone.
  public enum Signing {
    /// The zone has no DNSKEY records.
    NONE,
    SIGNED,
    /// The zone is signed and has a ZONEMD record.
    DIGESTED
  }

  public Signing verify(TestNode node, String zone) throws Exception {
    var address = node.dns().getAddress().getHostAddress();
    var transfer =
        ZoneTransferIn.newAXFR(Name.fromString(zone), address, node.dns().getPort(), null);
    transfer.run();
    if (transfer.getAXFR().stream().noneMatch(record -> record.getType() == Type.DNSKEY)) {
      return Signing.NONE;
    }
    var records = transfer.getAXFR().stream().skip(1).map(Object::toString).toList();
    var file = Files.writeString(directory.resolve("zone"), String.join("\n", records) + "\n");
    run(node, PROGRAM.path(), "-z", "-o", zone, file.toString());
    if (records.stream().noneMatch(record -> record.contains("ZONEMD\t"))) {
      return Signing.SIGNED;
    }
    run(node, ZONEMD_VERIFIER.path(), "-Z", file.toString());
    return Signing.DIGESTED;
  }

  private static void run(TestNode node, String... command) throws Exception {
    var verifying = new ProcessBuilder(command).redirectErrorStream(true).start();
    var said = new String(verifying.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, verifying.waitFor(), () -> node.name() + ": " + said);
  }
}
