package io.swarmdns.server.daemon;

import io.swarmdns.system.text.TextFiles;
import io.swarmdns.zone.cookie.CookieSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// Reads a file of DNS cookie secrets. Each line has one secret of 32 hexadecimal digits; lines
/// that start with `#` are comments.
final class CookieSecretFile {
  private static final int SIZE_MAX_BYTES = 4096;
  private static final int DIGITS = 2 * CookieSecrets.SECRET_BYTES;

  private CookieSecretFile() {}

  /// @throws IOException with a message that names the file and line, but never quotes the secret
  static CookieSecrets read(Path file) throws IOException {
    if (Files.size(file) > SIZE_MAX_BYTES) {
      throw new IOException(
          file + " is too large for a cookie secret file (limit: " + SIZE_MAX_BYTES + " bytes)");
    }
    List<byte[]> secrets = new ArrayList<>();
    int number = 0;
    for (String line : TextFiles.read(file).lines().toList()) {
      number++;
      String text = line.strip();
      if (text.isEmpty() || text.startsWith("#")) {
        continue;
      }
      if (!text.matches("[0-9a-fA-F]{" + DIGITS + "}")) {
        throw new IOException(
            file
                + ":"
                + number
                + ": a cookie secret must be "
                + DIGITS
                + " hexadecimal digits (generate one with: openssl rand -hex "
                + CookieSecrets.SECRET_BYTES
                + ")");
      }
      secrets.add(HexFormat.of().parseHex(text));
    }
    if (secrets.isEmpty() || secrets.size() > CookieSecrets.SECRETS_MAX) {
      throw new IOException(
          file
              + " contains "
              + secrets.size()
              + " cookie secrets; expected 1 to "
              + CookieSecrets.SECRETS_MAX
              + ", one per line");
    }
    return CookieSecrets.of(secrets);
  }
}
