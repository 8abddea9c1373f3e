package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.connect.ClientDefaults;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.yaml.SettingsFiles;
import io.swarmdns.ctl.zone.ZoneFileArguments;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Files are read as Windows programs save them.
class TextFilesTest {
  @TempDir Path directory;
  private final FakeAdminService cluster = new FakeAdminService();

  private String save(String name, String text, String charset) throws IOException {
    return Files.writeString(
            directory.resolve(name), text.replace("\n", "\r\n"), Charset.forName(charset))
        .toString();
  }

  private Cli.Run batch(String text, String charset) throws Exception {
    cluster.zone("example.org.", 7, "@ SOA");
    var socket = directory.resolve("admin.sock");
    try (var _ = FakeNode.onSocket(socket, cluster)) {
      var configuration = save("config", "# B\u00fcro\nsocket = " + socket + "\n", charset);
      return new Cli(directory)
          .env("SWARMCTL_CONFIG", configuration)
          .run("record", "batch", "example.org", save("changes", text, charset));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1252"})
  void aBatchAndTheConfigurationMayHaveAnyCommonEncoding(String charset) throws Exception {
    var run = batch("# B\u00fcro\nSET www A 192.0.2.5\n", charset);
    assertEquals(0, run.code(), run.err());
    var set = cluster.changesets.getFirst().getZones(0).getOperations().getOperations(0).getSet();
    assertEquals(List.of("192.0.2.5"), set.getRecordsList());
  }

  @Test
  void aSettingsFileInAnUnsupportedEncodingIsRefusedWithTheReason() throws Exception {
    var file = Path.of(save("settings.json", "{\"version\": \"swarmdns/1\"}\n", "UTF-16LE"));
    assertTrue(SettingsFiles.isMarked(file));
    var failure = assertThrows(CommandFailure.class, () -> new SettingsFiles(List.of(file)));
    assertTrue(failure.lines().getFirst().contains("UTF-16 without a byte order mark"));
  }

  @Test
  void invalidBytesInRecordDataAreAnError() throws Exception {
    var run = batch("\nset www TXT \"B\u00fcro\"\n", "windows-1252");
    assertEquals(2, run.code());
    assertTrue(run.err().contains("line 2: the text is not valid UTF-8"), run.err());
    assertEquals(List.of(), cluster.changesets);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SOCKET = /a b#1",
        "socket = /a b#1  # checked",
        "socket = \"/a b#1\"",
        "socket='/a b#1' # 'checked'",
        "\u00a0socket\u00a0=\u00a0/a b#1\u00a0"
      })
  void theConfigurationMayHaveCapitalsQuotesAndComments(String line) throws Exception {
    var environment = Map.of("SWARMCTL_CONFIG", save("config", line + "\n", "UTF-8"));
    var socket = ClientDefaults.read(environment, directory).of(ClientDefaults.Key.SOCKET);
    assertEquals("/a b#1", socket.orElseThrow().value());
  }

  @Test
  void theNameOfASteeringFileMayHaveCapitals() throws Exception {
    var file = Path.of(save("steering.YAML", "pools: []\n", "UTF-8"));
    for (var argument : List.of(file, directory)) {
      var selection =
          ZoneFileArguments.of(List.of(argument), ZoneFileArguments.SUFFIX, new ViewOption());
      assertEquals(List.of(file), selection.steering());
    }
  }
}
