package io.swarmdns.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.system.TextFileDecoder.Comments;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileDecoderTest {
  private static String failure(byte[] file, Comments comments) {
    return ExceptionText.of(
        assertThrows(
            InvalidTextException.class, () -> TextFileDecoder.decode(file, "file", comments)));
  }

  private static byte[] latin1(String text) {
    return text.replace('|', '\n').replace('?', '\u00fc').getBytes(StandardCharsets.ISO_8859_1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void byteOrderMarksAndLineEndingsAreNormalized(String charset) throws Exception {
    byte[] file = "\ufeffa\r\n\u00fc\rc\n".getBytes(Charset.forName(charset));
    assertEquals("a\n\u00fc\nc\n", TextFileDecoder.decode(file, "file", Comments.NONE));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "HASH, # ?|a: 'b' # it's ?",
        "HASH_OR_SEMICOLON, ; ?|a \"b\";? # ?",
        "NAMED_CONF, a;// ?|/* |? */ b;# ?",
        "PEM, ?|-----BEGIN A-----|AA|-----END A-----|?"
      })
  void commentsMayHaveInvalidBytes(Comments comments, String text) throws Exception {
    assertEquals(
        text.replace('|', '\n').replace('?', '\ufffd'),
        TextFileDecoder.decode(latin1(text), "file", comments));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "NONE, a|# ?",
        "HASH, # ?|a#?",
        "HASH, |a: \"$1 # ?\"",
        "HASH, |a: ' # ?'",
        "HASH_OR_SEMICOLON, |v=1;?",
        "NAMED_CONF, /* ?|*/ ?",
        "NAMED_CONF, |\"//?\"",
        "PEM, -----BEGIN A-----|?|-----END A-----"
      })
  void otherInvalidBytesAreReportedWithFileLineAndEncoding(Comments comments, String text) {
    assertEquals(
        "file:2: the line is not valid UTF-8; save the file as UTF-8",
        failure(latin1(text), comments));
  }

  @Test
  void truncatedUtf16IsReported() {
    byte[] file = "a\nb".getBytes(StandardCharsets.UTF_16);
    assertTrue(
        failure(Arrays.copyOf(file, file.length - 1), Comments.NONE)
            .startsWith("file:2: the line is not valid UTF-16"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "X-UTF-32LE-BOM"})
  void unsupportedWideEncodingsAreReported(String charset) {
    byte[] file = "# comment\na".getBytes(Charset.forName(charset));
    assertTrue(failure(file, Comments.HASH).contains("UTF-16 without a byte order mark"));
    byte[] pem = "-----BEGIN A-----".getBytes(Charset.forName(charset));
    assertTrue(failure(pem, Comments.PEM).contains("zero byte"));
  }
}
