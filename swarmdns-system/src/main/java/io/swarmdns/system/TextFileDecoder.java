package io.swarmdns.system;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Decodes the text files that users supply, except zone files, whose data are bytes.
///
/// A file is UTF-8, or UTF-16 with a byte order mark, and may have any line ending. The result has
/// no byte order mark, and its lines end in `\n`. Invalid bytes are tolerated only in comments,
/// where older files often have Latin-1 text.
public final class TextFileDecoder {
  private static final int BYTES_MAX = 64 << 20;
  private static final String QUOTED = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'[^'\\n]*+'";

  /// A decoder substitutes U+FFFD for invalid bytes. Zero bytes result from UTF-32, or from UTF-16
  /// without a byte order mark.
  private static final Pattern INVALID = Pattern.compile("[\\uFFFD\\x00]");

  /// The comment syntax of a file format.
  public enum Comments {
    NONE("(?!)", "(?!)"),
    /// A word that begins with `#` starts a comment, as in YAML.
    HASH(QUOTED, "(?<![^\\s\\h])#.*"),
    /// A word that begins with `#` or `;` starts a comment.
    HASH_OR_SEMICOLON(QUOTED, "(?<![^\\s\\h\"])[#;].*"),
    /// `#`, `//` and `/*` start a comment anywhere outside quotes, as in `named.conf`.
    NAMED_CONF(QUOTED, "#.*|//.*|(?s:/\\*.*?(?:\\*/|\\z))"),
    /// All text outside PEM blocks is a comment (RFC 7468 §2), except a boundary line in an
    /// unsupported encoding.
    PEM("-----BEGIN [^-]*+-----[^-]*+|-\\x00++-", "[^-]++");

    private final Pattern tokens;

    /// @param protectedText matches text in which no comment can start
    Comments(String protectedText, String comment) {
      tokens = Pattern.compile(protectedText + "|(?<comment>" + comment + ")", Pattern.UNIX_LINES);
    }

    /// Removes the comments, but keeps their line breaks.
    private String removeFrom(String text) {
      return tokens
          .matcher(text)
          .replaceAll(token ->
              token.group("comment") == null ? "$0" : token.group().replaceAll("[^\\n]+", ""));
    }
  }

  private TextFileDecoder() {}

  /// Reads a whole file.
  ///
  /// @throws InvalidTextException if the file is too large, or has invalid bytes outside comments
  public static String read(Path file, Comments comments) throws IOException {
    if (Files.isDirectory(file)) {
      throw new FileSystemException(file.toString(), null, "is a directory");
    }
    try (var in = Files.newInputStream(file)) {
      return read(in, file.toString(), comments);
    }
  }

  /// Like [#read(Path, Comments)], but reads a stream, and leaves it open.
  ///
  /// @param name the file's name in error messages
  public static String read(InputStream in, String name, Comments comments) throws IOException {
    byte[] bytes = in.readNBytes(BYTES_MAX + 1);
    if (bytes.length > BYTES_MAX) {
      throw new InvalidTextException(
          name, "the file is larger than the limit of " + (BYTES_MAX >> 20) + " MiB");
    }
    return decode(bytes, name, comments);
  }

  /// Like [#read(Path, Comments)], for a caller that has its own size limit.
  ///
  /// @param name the file's name in error messages
  public static String decode(byte[] file, String name, Comments comments)
      throws InvalidTextException {
    var text = preview(file);
    if (!INVALID.matcher(text).find()) {
      return text;
    }
    var content = comments.removeFrom(text);
    var invalid = INVALID.matcher(content);
    if (!invalid.find()) {
      return text;
    }
    long line = 1 + content.chars().limit(invalid.start()).filter(c -> c == '\n').count();
    var reason =
        invalid.group().equals("\0")
            ? "contains a zero byte, as in UTF-32 or in UTF-16 without a byte order mark"
            : "is not valid " + charset(file);
    throw new InvalidTextException(
        name + ":" + line, "the line " + reason + "; save the file as UTF-8");
  }

  /// Decodes a file or its beginning without validation, to detect the file's format.
  public static String preview(byte[] file) {
    var text = new String(file, charset(file));
    return (text.startsWith("\ufeff") ? text.substring(1) : text)
        .replace("\r\n", "\n")
        .replace('\r', '\n');
  }

  private static Charset charset(byte[] file) {
    return ByteOrderMark.isUtf16(file, file.length)
        ? StandardCharsets.UTF_16
        : StandardCharsets.UTF_8;
  }
}
