package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The lines that a node prints select and recreate the records that it stores.
class PrintedRecordsTest extends SettingsFilesFixture {
  private static final String RECORDS =
      """
      t1 300 TXT "v=spf1 mx " "-all"
      t2 300 TXT " say \\"a\\" \\\\"
      t3\\;\\(x 300 MX 10 a\\"b.example.
      t4 300 HINFO "Intel Xeon" "Linux (6)"
      t5 300 HTTPS 1 . alpn=h2,h3 key667="a b"
      t6 300 LOC 52 22 23.5 N 4 53 32 W -2m
      t7 300 NINFO "a b" "c"
      t8 300 CAA 0 issue ";"
      t9 300 RP jo\\@example.net. .
      """;

  private String batch(List<String> lines, String verb) throws Exception {
    Files.write(home.resolve("batch"), lines.stream().map(line -> verb + " " + line).toList());
    return ctl(0, "record batch a.test ~/batch");
  }

  private List<String> printed(String line) throws Exception {
    return ctl(0, line)
        .lines()
        .map(text -> text.replaceFirst("^([+-] ?|a\\.test\\. +(?=t\\d))", ""))
        .filter(text -> text.matches("t\\d.*"))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "record list a.test",
        "zone export a.test",
        "record search a.test",
        "zone diff a.test 1"
      })
  void printedLinesDeleteAndRecreateTheRecords(String printer) throws Exception {
    settings("");
    apply(0);
    zone("a.test", RECORDS);
    apply(0);
    var stored = printed("zone export a.test");
    var lines = printed(printer);
    assertEquals(RECORDS.lines().count(), lines.size(), ctl(0, printer));
    batch(lines, "delete");
    assertEquals(List.of(), printed("zone export a.test"));
    batch(lines, "add");
    assertEquals(stored, printed("zone export a.test"));
  }

  @Test
  void aDeletionSelectsTheInterpretationThatExists() throws Exception {
    zone(
        "a.test",
        """
        t1 TXT "k=rsa; p=A" "B"
        t2 TXT "v=spf1 mx "
        t2 TXT "-all"
        t3 TXT "a " "b"
        t4 TXT "\\"quoted\\""
        """);
    settings("");
    apply(0);
    batch(
        List.of(
            "t1 TXT \"k=rsa; p=A\" \"B\"",
            "t2 TXT \"v=spf1 mx \" \"-all\"",
            "t4 TXT \"\\\"quoted\\\"\""),
        "delete");
    command.expect(0, "record", "delete", "a.test", "t3", "TXT", "a ", "b");
    assertEquals(List.of(), printed("zone export a.test"));
  }
}
