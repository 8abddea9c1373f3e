package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.sign.BindPrivateKey;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;

/// Writes DNSSEC keys as BIND key files (`K*.key` and `K*.private`).
final class BindKeyFiles {
  private static final int DNSKEY_PROTOCOL = 3;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMddHHmmss").withZone(ZoneOffset.UTC);

  private BindKeyFiles() {}

  /// Returns the directory for the keys of a zone. Each view has a subdirectory, because the file
  /// names contain only the origin, and BIND uses all keys of an origin that it finds.
  static Path directory(Path parent, String zone) {
    return parent.resolve(ZoneOrigins.view(zone));
  }

  /// Writes a new key that is active from now on.
  ///
  /// @param origin the absolute zone name
  /// @return the path of the private key file
  static Path write(String origin, ZoneKeyPair pair, Path directory) throws IOException {
    var timing = "Created: %1$s\nPublish: %1$s\nActivate: %1$s\n".formatted(time(Instant.now()));
    return write(origin, pair, directory.resolve(baseName(origin, pair)), "", timing);
  }

  /// @param base the path of the files without their extension
  /// @param comments the comment lines for the public key file
  /// @param timing the timing metadata, without which BIND does not use a key
  /// @return the path of the private key file
  static Path write(String origin, ZoneKeyPair pair, Path base, String comments, String timing)
      throws IOException {
    byte[] publicKey = pair.getPublicKey().toByteArray();
    var algorithm =
        SigningAlgorithm.of(pair.getAlgorithm())
            .orElseThrow(
                () -> new IOException("unsupported DNSSEC algorithm " + pair.getAlgorithm()));
    Files.createDirectories(base.toAbsolutePath().getParent());
    Files.writeString(
        Path.of(base + ".key"),
        comments
            + "%s IN DNSKEY %d %d %d %s%n"
                .formatted(
                    origin,
                    pair.getFlags(),
                    DNSKEY_PROTOCOL,
                    pair.getAlgorithm(),
                    Base64.getEncoder().encodeToString(publicKey)));
    var privateFile = Path.of(base + ".private");
    Files.deleteIfExists(privateFile);
    Files.createFile(
        privateFile,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    return Files.writeString(
        privateFile,
        BindPrivateKey.of(algorithm, pair.getPrivateKey().toByteArray()) + timing,
        StandardOpenOption.WRITE);
  }

  /// Returns the name of a key's files without the extension. Like BIND, this method writes special
  /// characters in the zone name, such as a slash (RFC 2317), as `%XX`.
  static String baseName(String origin, ZoneKeyPair pair) {
    byte[] wire = DomainName.parse(origin).wire();
    var name = new StringBuilder(wire.length == 1 ? "." : "");
    for (int label = 0; wire[label] != 0; label += wire[label] + 1) {
      for (int at = label + 1; at <= label + wire[label]; at++) {
        char c = (char) (wire[at] & 0xff);
        boolean isPlain = c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '-' || c == '_';
        name.append(isPlain ? String.valueOf(c) : "%%%02X".formatted((int) c));
      }
      name.append('.');
    }
    return "K%s+%03d+%05d".formatted(name, pair.getAlgorithm(), tag(pair));
  }

  static int tag(ZoneKeyPair pair) {
    return KeyData.tag(dnskeyRdata(pair));
  }

  static byte[] dnskeyRdata(ZoneKeyPair pair) {
    return KeyData.of(pair.getFlags(), pair.getAlgorithm(), pair.getPublicKey().toByteArray());
  }

  static String time(Instant time) {
    return TIME.format(time);
  }
}
