package io.swarmdns.convert;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Encodes the characters of a reader as UTF-8 while they are read.
final class Utf8Stream extends InputStream {
  private final Reader text;
  private final char[] characters = new char[4096];
  private final ByteArrayOutputStream encoded = new ByteArrayOutputStream();

  /// Keeps the first half of a surrogate pair until the second half arrives.
  private final Writer encoder = new OutputStreamWriter(encoded, StandardCharsets.UTF_8);

  private ByteBuffer pending = ByteBuffer.allocate(0);

  Utf8Stream(Reader text) {
    this.text = text;
  }

  @Override
  public int read() throws IOException {
    return fill() ? pending.get() & 0xff : -1;
  }

  @Override
  public int read(byte[] to, int offset, int length) throws IOException {
    if (length > 0 && !fill()) {
      return -1;
    }
    int count = Math.min(length, pending.remaining());
    pending.get(to, offset, count);
    return count;
  }

  private boolean fill() throws IOException {
    while (!pending.hasRemaining()) {
      int count = text.read(characters);
      if (count < 0) {
        return false;
      }
      encoder.write(characters, 0, count);
      encoder.flush();
      pending = ByteBuffer.wrap(encoded.toByteArray());
      encoded.reset();
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
