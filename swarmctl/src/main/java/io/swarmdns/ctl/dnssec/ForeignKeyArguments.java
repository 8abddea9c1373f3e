package io.swarmdns.ctl.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Parameters;

/// A zone, and keys of others who sign it.
final class ForeignKeyArguments {
  @Parameters(index = "0", paramLabel = "ZONE", description = "The zone's name.")
  private String zone = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "KEY",
      description = "K*.key files, files with what dig prints, or DNSKEY records in quotes.")
  private List<String> keys = new ArrayList<>();

  String origin() {
    return ZoneOrigins.absolute(zone);
  }

  List<String> words() {
    return keys;
  }

  /// The data of the DNSKEY records.
  List<ByteString> data() throws IOException {
    var found = new ArrayList<ByteString>();
    for (var key : keys) {
      found.addAll(DnskeyParser.read(origin(), text(key)));
    }
    return found;
  }

  private static String text(String key) throws IOException {
    try {
      var file = Path.of(key);
      if (Files.exists(file)) {
        return Files.readString(file);
      }
    } catch (InvalidPathException e) {
      return key;
    }
    if (key.matches("\\S+")) {
      throw CommandFailure.usage(
          key + ": there is no such file, and a DNSKEY record goes into quotes");
    }
    return key;
  }
}
