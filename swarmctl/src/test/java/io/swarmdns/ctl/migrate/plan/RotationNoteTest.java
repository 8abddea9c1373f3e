package io.swarmdns.ctl.migrate.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RotationNoteTest {
  private static final Map<String, String> TEMPLATES =
      Map.of(
          "named.conf",
          "options { %s { %s; }; };\nzone \"a.example\" { type primary; file \"a\"; };\n",
          "nsd.conf",
          "server:\n  %s: %s\nzone:\n  name: a.example\n  zonefile: a\n",
          "knot.conf",
          "server:\n  %s: %s\nzone:\n  - domain: a.example\n");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "named.conf, rrset-order, order cyclic, true",
    "named.conf, rrset-order, type MX order none; class IN type A order random, true",
    "named.conf, rrset-order, order none, false",
    "nsd.conf, round-robin, yes, true",
    "nsd.conf, round-robin, no, false",
    "knot.conf, answer-rotation, on, true",
    "knot.conf, answer-rotation, off, false"
  })
  void theNoteAppearsOnlyIfTheOldServerRotates(
      String file, String keyword, String value, boolean rotates) throws IOException {
    var text = Objects.requireNonNull(TEMPLATES.get(file)).formatted(keyword, value);
    var server = new ConfigFixture(directory).with(file, text).read(file);
    var notes = ConfigFixture.remarks(server);
    assertEquals(rotates, notes.contains("answers.rotate: true"), notes);
    assertTrue(server.remarks().ignoredSettings().containsKey(keyword));
    assertEquals(List.of("a.example."), ConfigFixture.names(server));
  }
}
