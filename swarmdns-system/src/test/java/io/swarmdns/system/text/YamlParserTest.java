package io.swarmdns.system.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.system.text.YamlParser.Aliases;
import io.swarmdns.system.text.YamlParser.InvalidYamlException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlParserTest {
  @ParameterizedTest
  @CsvSource({
    "node:|  name:_n1|listen: {}, 2, 8",
    "node:|__name: n1, 2, 1",
    "a:|  -_b, 2, 4",
    "a:_[b]|c: d, 1, 3"
  })
  void aNoBreakSpaceInTheSyntaxIsNamedWithItsPosition(String text, int line, int column) {
    var yaml = text.replace('|', '\n').replace('_', '\u00a0');
    var error =
        assertThrows(InvalidYamlException.class, () -> YamlParser.parse(yaml, Aliases.ALLOWED));
    assertTrue(String.valueOf(error.getMessage()).contains("no-break spaces (U+00A0)"));
    assertEquals(line, error.mark().orElseThrow().getLine() + 1);
    assertEquals(column, error.mark().orElseThrow().getColumn() + 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a: b\u00a0c",
        "a: |\n  \u00a0b\n",
        "# \ufffd\na: 'b' # \ufffd",
        "a: !!str 1",
        "a: &x b\nc: *x"
      })
  void validTextIsAccepted(String text) {
    assertTrue(YamlParser.parse(text, Aliases.ALLOWED).isPresent());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a: b#\ufffd", "a: ' # \ufffd'", "\ufffd: b", "a: |\n  # \ufffd\n"})
  void invalidBytesOutsideCommentsAreRefused(String text) {
    var error =
        assertThrows(InvalidYamlException.class, () -> YamlParser.parse(text, Aliases.ALLOWED));
    assertEquals("the text is not valid UTF-8; save the file as UTF-8", error.getMessage());
  }
}
