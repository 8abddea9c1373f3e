package io.swarmdns.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class YamlFileTest {
  @TempDir private Path directory;

  @Test
  void aSyntaxErrorHasItsLineAndColumn() {
    assertTrue(failure("tcp:\n  backlog: 1\n x: 2\n").startsWith("f.yaml:3:2: invalid YAML:"));
  }

  @Test
  void aTabIsReportedWithItsPosition() {
    assertTrue(failure("tcp:\n\tbacklog: 1\n").startsWith("f.yaml:2:1: invalid YAML:"));
  }

  @Test
  void aliasesAreRejectedBeforeExpansion() {
    assertEquals(
        "f.yaml:1:4: YAML anchors and aliases are not supported; write out the value in full",
        failure("a: &a [x,x]\nb: &b [*a,*a]\nc: [*b,*b]\n"));
  }

  @Test
  void tagsThatNameClassesAreRefused() {
    assertEquals(
        "f.yaml:1:4: YAML tags are not supported; put a value that starts with ! or * in quotes, as in \"!10.0.0.0/8\"",
        failure("a: !!javax.script.ScriptEngineManager [x]\n"));
  }

  @Test
  void deepNestingIsRejectedBeforeTheStackOverflows() {
    assertEquals(
        "f.yaml:1:33: the values are nested more than 32 levels deep",
        failure("[".repeat(100_000)));
  }

  @Test
  void aNoBreakSpaceAfterAKeyIsNamed() {
    assertEquals(
        "f.yaml:2:8: invalid YAML: replace the no-break spaces (U+00A0) with ordinary spaces",
        failure("node:\n  name:\u00a0n1\nlisten: {}\n"));
  }

  @Test
  void aNoBreakSpaceInAValueIsVisibleInTheError() {
    var text =
        new ConfigurationText(directory.resolve("f.yaml"), "tcp: {connections-max: 1\u00a0}");
    var e = assertThrows(ConfigurationException.class, text::read);
    assertTrue(e.text().contains("'1<U+00A0>'"), e.text());
  }

  @Test
  void aCommentMayBeLatin1() throws Exception {
    var file = directory.resolve("f.yaml");
    Files.writeString(file, "# B\u00fcro\na: b # B\u00fcro\n", StandardCharsets.ISO_8859_1);
    assertTrue(YamlFile.read(file).isPresent());
  }

  @Test
  void aSecondDocumentIsRefused() {
    assertTrue(failure("a: 1\n---\nb: 1\n").contains("invalid YAML"));
  }

  @Test
  void aFileThatIsTooLargeIsNotParsed() throws IOException {
    var file = Files.writeString(directory.resolve("big"), "#".repeat(YamlFile.SIZE_MAX + 1));
    var e = assertThrows(ConfigurationException.class, () -> YamlFile.read(file));
    assertTrue(e.text().contains("larger than 262144 bytes"), e.text());
  }

  @Test
  void aFileThatIsNotTextIsRefused() throws IOException {
    var file = Files.write(directory.resolve("binary"), new byte[] {(byte) 0xff});
    var e = assertThrows(ConfigurationException.class, () -> YamlFile.read(file));
    assertTrue(e.text().contains("binary:1:1: the text is not valid UTF-8"), e.text());
  }

  @Test
  void aMissingFileIsNamed() {
    var file = directory.resolve("nowhere.yaml");
    var e = assertThrows(ConfigurationException.class, () -> YamlFile.read(file));
    assertEquals(
        file + ": the configuration file does not exist; specify another file with --config",
        e.text());
  }

  private static String failure(String yaml) {
    return assertThrows(ConfigurationException.class, () -> YamlFile.parse("f.yaml", yaml)).text();
  }

  @Test
  void anEmojiAtTheEndOfTheParsersBufferIsRead() {
    for (int length = 1_015; length < 1_030; length++) {
      assertTrue(
          failure("# " + "x".repeat(length) + "🚀\na: !tag x\n")
              .contains("tags are not supported"));
    }
  }
}
