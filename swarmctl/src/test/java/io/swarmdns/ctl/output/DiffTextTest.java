package io.swarmdns.ctl.output;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DiffTextTest {
  private static final List<String> LINES =
      List.of(
          "-www.a.test.      3600   IN A     192.0.2.1",
          "+a.test.          60     IN TXT   \"two  spaces, 100%\"",
          "+; disabled: b.a.test. 60 IN A 192.0.2.2");

  private static List<String> format(int columns, List<String> lines) {
    var out = new PrintWriter(Writer.nullWriter());
    var in = new BufferedReader(Reader.nullReader());
    return new DiffText(new Terminal(out, out, in, columns, false, false)).format(lines);
  }

  @Test
  void aTerminalGetsCompactColumnsWithUnchangedData() {
    assertEquals(
        List.of(
            "- www.a.test.  3600  A    192.0.2.1",
            "+ a.test.        60  TXT  \"two  spaces, 100%\"",
            "+ ; disabled: b.a.test. 60 IN A 192.0.2.2"),
        format(80, LINES));
  }

  @Test
  void aLongNameDoesNotWidenTheOtherLines() {
    var lines = List.of("+a. 60 IN A 192.0.2.1", "+" + "x".repeat(40) + ". 60 IN A 192.0.2.1");
    assertEquals("+ a.  60  A  192.0.2.1", format(80, lines).getFirst());
  }

  @Test
  void aPipeGetsTheLinesOfTheNode() {
    assertEquals(LINES, format(0, LINES));
  }
}
