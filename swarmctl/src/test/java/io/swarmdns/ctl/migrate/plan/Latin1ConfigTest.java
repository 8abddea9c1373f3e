package io.swarmdns.ctl.migrate.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Latin1ConfigTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "// ?|/* ? */ zone \"NAME\" { type primary; file \"f\"; }; # ?",
        "zone: # ?|  - domain: NAME # ?",
        "zone: # ?|  name: NAME # ?|  zonefile: f",
        "launch=gsqlite3 # ?|zone NAME|This is a Native zone"
      })
  void onlyCommentsMayHaveInvalidBytes(String template, @TempDir Path directory)
      throws IOException {
    var text = template.replace('|', '\n').replace('?', '\u00fc') + "\n";
    var file = directory.resolve("conf");
    var fixture = new ConfigFixture(directory);
    Files.writeString(file, text.replace("NAME", "a.test"), StandardCharsets.ISO_8859_1);
    assertEquals(List.of("a.test."), ConfigFixture.names(fixture.read("conf")));
    Files.writeString(file, text.replace("NAME", "b\u00fcro.test"), StandardCharsets.ISO_8859_1);
    assertEquals(
        "conf:2: the text is not valid UTF-8; save the file as UTF-8",
        fixture.errorMessage("conf"));
  }
}
