package io.swarmdns.bench.servers;

import io.swarmdns.testkit.peer.Nsd;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/// NSD as the primary server of one zone, which any loopback address may transfer.
///
/// @param moreConfiguration text to append to nsd.conf
public record NsdPrimary(String moreConfiguration) implements ServerKind {
  /// The line that allows zone transfers in a `zone:` section of nsd.conf.
  public static final String ALLOW_TRANSFER = "  provide-xfr: 127.0.0.0/8 NOKEY\n";

  @Override
  public String name() {
    return "nsd";
  }

  @Override
  public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
      throws IOException {
    var command = new Nsd().prepare(directory, port, zones);
    Files.writeString(
        directory.resolve("nsd.conf"),
        ALLOW_TRANSFER + moreConfiguration,
        StandardOpenOption.APPEND);
    return command;
  }
}
