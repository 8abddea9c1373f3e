package io.swarmdns.ctl.migrate.plan;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.ctl.key.TsigKeyFormat;
import io.swarmdns.ctl.migrate.LegacyServer.Software;
import io.swarmdns.ctl.peer.NodeDnsAddress;
import io.swarmdns.proto.SharedKeyInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Names are quoted in the commands for other programs, and in hints that consist only of options.
class PrintedNamesTest {
  @Test
  void aKeyNameIsQuotedForPdnsutil() {
    var key = SharedKeyInfo.newBuilder().setName("a`id`.").setAlgorithm("hmac-sha256").build();
    var command = TsigKeyFormat.pdns.of(key);
    assertTrue(command.contains("import-tsig-key 'a`id`' "), command);
    var nodes = List.of(new NodeDnsAddress("192.0.2.1", 53));
    var script = new LegacyConfigSnippet(Software.PDNS, nodes, key.getName()).text();
    assertTrue(script.contains(" 'a`id`' primary"), script);
  }

  @Test
  void theNameOfAnUnknownSettingIsQuoted(@TempDir Path directory) throws IOException {
    var config =
        new ConfigFixture(directory).with("named.conf", "zone z { type primary; a`id` 1; };");
    var remarks = ConfigFixture.remarks(config.read("named.conf"));
    assertTrue(remarks.contains("--ignore-setting 'a`id`'"), remarks);
  }
}
