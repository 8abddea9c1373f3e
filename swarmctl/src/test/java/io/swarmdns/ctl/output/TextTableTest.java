package io.swarmdns.ctl.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TextTableTest {
  private static final int PIPE = 0;
  private static final String PROSE = "the server does not respond to any of the messages";

  /// @param rows the titles and then the rows, with `|` between the cells
  private static String table(int columns, String... rows) {
    var text = new StringWriter();
    var out = new PrintWriter(text);
    var in = new BufferedReader(Reader.nullReader());
    var table =
        new TextTable(
            new Terminal(out, out, in, columns, false, false),
            List.of(rows[0].split("\\|", -1)),
            Set.of("GROUP"));
    for (var row : List.of(rows).subList(1, rows.length)) {
      table.row(new ArrayList<@Nullable Object>(List.of(row.split("\\|", -1))));
    }
    table.end();
    return text.toString();
  }

  @Test
  void aPipeGetsEveryColumnAndOneLineForEachRow() {
    assertEquals(
        "ZONE  KEY  PROBLEM\na.         " + PROSE + "\n",
        table(PIPE, "ZONE|KEY|PROBLEM", "a.||" + PROSE));
  }

  @Test
  void aTerminalGetsNoEmptyColumnAndAWrappedLastColumn() {
    assertEquals(
        """
        ZONE  PROBLEM
        a.    the server does not respond to any
              of the messages
        """,
        table(40, "ZONE|KEY|PROBLEM", "a.||" + PROSE));
  }

  @Test
  void aWideColumnInTheMiddleIsWrapped() {
    assertEquals(
        """
        ZONE  STEP                         DUE
        a.    the server does not respond  today
              to any of the messages
        """,
        table(40, "ZONE|STEP|DUE", "a.|" + PROSE + "|today"));
  }

  @Test
  void aColumnThatDoesNotFitFollowsItsRow() {
    assertEquals(
        """
        ZONE
        a-rather-long-name.example.
          PROBLEM: the server does not respond
                   to any of the messages
        b.
        """,
        table(40, "ZONE|PROBLEM", "a-rather-long-name.example.|" + PROSE, "b.|"));
  }

  @Test
  void anOptionalColumnIsOmittedOnlyFromANarrowTerminal() {
    String[] rows = {"ZONE|GROUP|PROBLEM", "a.|0|" + PROSE};
    assertEquals("ZONE  PROBLEM\na.    " + PROSE + "\n", table(60, rows));
    assertTrue(table(80, rows).contains("GROUP"));
    assertTrue(table(PIPE, rows).contains("GROUP"));
  }

  @Test
  void aLongWordIsNeverSplit() {
    var key = "k".repeat(100);
    assertEquals("NAME  DATA\na.    " + key + "\n", table(40, "NAME|DATA", "a.|" + key));
    assertEquals("NAME\n" + key + "\n  DATA: x\n", table(40, "NAME|DATA", key + "|x"));
  }

  @Test
  void aSuggestedCommandStaysOnOneLine() {
    assertEquals(
        List.of("if it is lost, run", "swarmctl node remove n1, or", "wait"),
        LineWrapper.wrap("if it is lost, run swarmctl node remove n1, or wait", 30));
  }

  @Test
  void aMessageIsNeverWrappedInsideACommand() {
    var command = "swarmctl record set example.test. www TXT 'a; b, c' --comment x";
    assertEquals(
        "swarmctl: the record is missing\n  from the zone; add it with:\n  "
            + command
            + ";\n  then retry",
        LineWrapper.wrapMessage(
            "swarmctl: the record is missing from the zone; add it with: "
                + command
                + "; then retry",
            36));
    assertEquals("swarmctl:   " + command, LineWrapper.wrapMessage("swarmctl:   " + command, 36));
  }

  @Test
  void aLateValueOfAnOmittedColumnIsShown() {
    var rows = new ArrayList<>(List.of("ZONE|FLAGS"));
    rows.addAll(Collections.nCopies(TextTable.BUFFERED_ROWS_MAX, "a.|"));
    rows.add("b.|private");
    assertTrue(table(80, rows.toArray(String[]::new)).endsWith("a.\nb.\n  FLAGS: private\n"));
  }
}
