package io.swarmdns.system.text;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.input.XmlStreamReader;

/// Reads the text files that users supply, except zone files, whose data are bytes.
///
/// A file is UTF-8 unless it has another byte order mark. The result has no mark, and its lines end
/// in `\n`. Invalid bytes become U+FFFD, because older files often have Latin-1 comments. A parser
/// must therefore reject a value that [#hasInvalidBytes], unless its grammar allows only ASCII.
public final class TextFiles {
  /// Completes an error message whose subject [#hasInvalidBytes].
  public static final String INVALID_BYTES = "is not valid UTF-8; save the file as UTF-8";

  private static final int BYTES_MAX = 64 << 20;

  private TextFiles() {}

  /// Reads a file that has no comments, such as a secret.
  ///
  /// @throws CharConversionException if any byte is invalid
  public static String readStrictly(Path file) throws IOException {
    var text = read(file);
    if (hasInvalidBytes(text) || text.contains("\0")) {
      throw new CharConversionException(file + ": the text " + INVALID_BYTES);
    }
    return text;
  }

  /// @throws CharConversionException if the file is too large, or is not text
  public static String read(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new FileSystemException(file.toString(), null, "is a directory");
    }
    try (var in = Files.newInputStream(file)) {
      return read(in, file.toString());
    }
  }

  /// Like [#read(Path)], but reads a stream, and leaves it open.
  ///
  /// @param name the file's name in error messages
  public static String read(InputStream in, String name) throws IOException {
    byte[] bytes = in.readNBytes(BYTES_MAX + 1);
    if (bytes.length > BYTES_MAX) {
      throw new CharConversionException(
          name + ": the file is larger than the limit of " + (BYTES_MAX >> 20) + " MiB");
    }
    var text = decode(bytes);
    // Some programs end a PEM file with a zero byte, which trim removes.
    if (text.trim().contains("\0")) {
      throw new CharConversionException(
          name
              + ": the file contains a zero byte, as in UTF-16 without a byte order mark; save the file as UTF-8");
    }
    return text;
  }

  /// Decodes a file or its beginning without validation.
  public static String decode(byte[] file) throws IOException {
    return reader(file).readAllAsString().replace("\r\n", "\n").replace('\r', '\n');
  }

  /// Returns the encoding of a file that starts with these bytes.
  public static Charset encoding(byte[] start) throws IOException {
    return Charset.forName(reader(start).getEncoding());
  }

  /// Despite its name, this reader accepts any text. XML has the same rule for encodings.
  private static XmlStreamReader reader(byte[] bytes) throws IOException {
    return XmlStreamReader.builder().setInputStream(new ByteArrayInputStream(bytes)).get();
  }

  /// Returns whether some bytes of the text could not be decoded.
  public static boolean hasInvalidBytes(String text) {
    return text.contains("\ufffd");
  }
}
