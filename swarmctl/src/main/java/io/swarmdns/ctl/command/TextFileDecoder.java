package io.swarmdns.ctl.command;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Text files as people save them. Windows ends lines in its own way, puts a mark at the beginning,
/// and sometimes two bytes into each character.
public final class TextFileDecoder {
  private TextFileDecoder() {}

  /// Without the mark, and with line feeds.
  public static String decode(byte[] file) {
    int mark = file.length < 2 ? 0 : ByteBuffer.wrap(file).getChar();
    boolean isUtf16 = mark == 0xfffe || mark == 0xfeff;
    var text = new String(file, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    return (text.startsWith("\ufeff") ? text.substring(1) : text)
        .replace("\r\n", "\n")
        .replace('\r', '\n');
  }
}
