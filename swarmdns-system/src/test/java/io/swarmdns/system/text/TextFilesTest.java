package io.swarmdns.system.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.system.pki.PemBlocks;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {
  @TempDir Path directory;

  private Path save(byte[] bytes) throws IOException {
    return Files.write(directory.resolve("file"), bytes);
  }

  private Path latin1(String text) throws IOException {
    return save(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void byteOrderMarksAndLineEndingsAreNormalized(Charset charset) throws IOException {
    byte[] bytes = "\ufeffa\r\n\u00fc\rc\n".getBytes(charset);
    assertEquals("a\n\u00fc\nc\n", TextFiles.readStrictly(save(bytes)));
    assertEquals(charset, TextFiles.encoding(bytes));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "<", "\u00fc"})
  void aFileWithoutAMarkIsUtf8(String text) throws IOException {
    assertEquals(text, TextFiles.readStrictly(save(text.getBytes(StandardCharsets.UTF_8))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"s\u00fcb", "secret\0"})
  void aSecretWithAnInvalidByteIsRefused(String secret) throws IOException {
    var file = latin1(secret);
    var error = assertThrows(CharConversionException.class, () -> TextFiles.readStrictly(file));
    assertEquals(
        file + ": the text is not valid UTF-8; save the file as UTF-8", error.getMessage());
  }

  @Test
  void aSecretInTruncatedUtf16IsRefused() throws IOException {
    byte[] bytes = "secret".getBytes(StandardCharsets.UTF_16);
    var file = save(Arrays.copyOf(bytes, bytes.length - 1));
    assertThrows(CharConversionException.class, () -> TextFiles.readStrictly(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
  void utf16WithoutAMarkIsRefusedWithTheReason(Charset charset) throws IOException {
    var file = save("# comment\na".getBytes(charset));
    var error = assertThrows(CharConversionException.class, () -> TextFiles.read(file));
    assertTrue(String.valueOf(error.getMessage()).contains("UTF-16 without a byte order mark"));
  }

  @Test
  void pemMayHaveInvalidBytesOnlyOutsideItsBlocks() throws IOException {
    var pem = "B\u00fcro\n-----BEGIN A-----\nAAAA\n-----END A-----\n\0";
    assertEquals(1, PemBlocks.read(TextFiles.read(latin1(pem))).size());
    var damaged = TextFiles.read(latin1(pem.replace("AAAA", "AA\u00fcAA")));
    var error = assertThrows(IllegalArgumentException.class, () -> PemBlocks.read(damaged));
    assertTrue(String.valueOf(error.getMessage()).contains("not valid UTF-8"));
  }
}
