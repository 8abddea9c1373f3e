package io.swarmdns.ctl.key;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.PutKeysReply.Outcome;
import io.swarmdns.proto.PutKeysRequest;
import io.swarmdns.proto.SharedKeyInfo;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl key import`: the file is read here, and only keys leave this machine.
@Command(
    name = "import",
    description = "Takes the keys out of another server's configuration.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Read are BIND's key statements (also of tsig-keygen and rndc), the key sections of Knot and",
      "NSD, and lines as dig -y takes them: algorithm:name:secret. All else in the file is left",
      "alone. A key that cannot be used is named with its line; the others are taken.",
      "",
      "Examples:",
      "  swarmctl key import /etc/bind/named.conf",
      "  tsig-keygen transfer.example.org | swarmctl key import -"
    })
final class TsigKeyImportCommand extends SwarmCommand {
  private static final int BYTES_MAX = 64 << 20;

  private static final Columns<SharedKeyInfo> COLUMNS =
      Columns.<SharedKeyInfo>none()
          .with("NAME", "name", SharedKeyInfo::getName)
          .with("ALGORITHM", "algorithm", SharedKeyInfo::getAlgorithm);

  @Parameters(paramLabel = "FILE", description = "- is standard input.")
  private String file = "";

  @Option(
      names = "--replace",
      description = "Replaces keys of the same names; without it they stay as they are.")
  private boolean replace;

  private TsigKeyFile read() throws IOException {
    boolean isStandardInput = file.equals(StandardInput.ARGUMENT);
    try (InputStream in =
        isStandardInput ? new FileInputStream(FileDescriptor.in) : new FileInputStream(file)) {
      byte[] bytes = in.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw CommandFailure.usage(name() + ": more than " + (BYTES_MAX >> 20) + " MiB");
      }
      return TsigKeyFile.read(bytes);
    }
  }

  private String name() {
    return file.equals(StandardInput.ARGUMENT) ? StandardInput.NAME : file;
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var found = read();
    found
        .includes()
        .forEach(other ->
            session.warn(name() + " includes " + other + ", which is not read: import it as well"));
    if (found.keys().isEmpty() && found.errors().isEmpty()) {
      throw CommandFailure.usage(
          name() + " has no keys: see swarmctl key import --help for what is understood");
    }
    var faults = new ArrayList<>(found.errors());
    var listing = session.listing(COLUMNS, "keys", "no key was taken");
    if (!found.keys().isEmpty()) {
      var outcomes = put(session, found.keys());
      for (int i = 0; i < outcomes.size(); i++) {
        var outcome = outcomes.get(i);
        if (outcome.getRefused().isEmpty()) {
          listing.add(outcome.getKey());
        } else {
          faults.add(found.keys().get(i).error(outcome.getRefused()));
        }
      }
    }
    listing.end();
    session.terminal().out().flush();
    faults.stream()
        .sorted(Comparator.comparingInt(TsigKeyFile.ParseError::line))
        .map(fault -> name() + ":" + fault.line() + ": " + fault.message())
        .forEach(line -> session.terminal().err().println(Printable.of(line)));
    return faults.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
  }

  private List<Outcome> put(CommandSession session, List<ParsedTsigKey> keys)
      throws InterruptedException {
    var request =
        PutKeysRequest.newBuilder()
            .addAllKeys(keys.stream().map(ParsedTsigKey::request).toList())
            .setReplace(replace)
            .build();
    return session.cluster().call(admin -> admin.putKeys(request)).getOutcomesList();
  }
}
