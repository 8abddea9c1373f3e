package io.swarmdns.system.pki;

import io.swarmdns.system.text.TextFiles;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/// Reads and writes PEM (RFC 7468).
public final class PemBlocks {
  /// One decoded PEM block.
  ///
  /// @param label the block's label, such as `CERTIFICATE`
  public record Block(String label, byte[] bytes) {}

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----([^-]*)-----END \\1-----");
  private static final int LINE_LENGTH = 64;

  private PemBlocks() {}

  /// Returns the blocks in order, and ignores text outside them.
  ///
  /// @throws IllegalArgumentException if the content of a block is not base64
  public static List<Block> read(String text) {
    var blocks = new ArrayList<Block>();
    var matcher = BLOCK.matcher(text);
    while (matcher.find()) {
      if (TextFiles.hasInvalidBytes(matcher.group())) {
        throw new IllegalArgumentException("a block " + TextFiles.INVALID_BYTES);
      }
      byte[] bytes = Base64.getDecoder().decode(matcher.group(2).replaceAll("\\s", ""));
      blocks.add(new Block(matcher.group(1), bytes));
    }
    return blocks;
  }

  public static String write(String label, byte[] bytes) {
    var encoder = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'});
    return "-----BEGIN "
        + label
        + "-----\n"
        + encoder.encodeToString(bytes)
        + "\n-----END "
        + label
        + "-----\n";
  }
}
