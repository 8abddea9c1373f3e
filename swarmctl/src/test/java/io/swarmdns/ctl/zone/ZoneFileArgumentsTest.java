package io.swarmdns.ctl.zone;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.convert.ZoneFileConverter.ZoneFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ZoneFileArgumentsTest {
  @ParameterizedTest
  @ValueSource(strings = {"@.zone", "..zone"})
  void bothFileNamesOfTheRootZoneAreAccepted(String name, @TempDir Path directory)
      throws IOException {
    var file = Files.writeString(directory.resolve(name), "@ 60 SOA ns h 1 1 1 1 1\n");
    Files.writeString(directory.resolve(".hidden.zone"), "");

    var expected = List.of(new ZoneFile(file, file.toString(), ".", List.of(directory)));
    assertEquals(
        expected, ZoneFileArguments.of(List.of(directory), ".zone", new ViewOption()).files());
    assertEquals(expected, ZoneFileArguments.of(List.of(file), ".zone", new ViewOption()).files());
  }
}
