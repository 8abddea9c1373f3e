package io.swarmdns.ctl.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.ZoneKeyPair;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl dnssec import`.
@Command(
    name = "import",
    description = "Goes on signing a zone with the keys that it is signed with.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "First have the zone here with its signatures, and make it the swarm's own (zone release).",
      "Bring all private keys of its DNSKEY records: K*.private files of BIND, what pdnsutil",
      "export-zone-key prints, or the PEM files of Knot. Nothing changes for resolvers.",
      "Keys are refused if the parent leads to others. Its name servers are asked where --parent"
          + " or",
      "the policy has them; otherwise say what dig DS ZONE +short prints with --ds.",
      "",
      "Example:",
      "  swarmctl dnssec import example.org /var/cache/bind/Kexample.org.*.private",
      "  swarmctl dnssec import example.org --device-key example.org-ksk,example.org-zsk"
    })
final class DnssecImportCommand extends SwarmCommand {
  @Parameters(index = "0", paramLabel = "ZONE", description = "The zone's name.")
  private String zone = "";

  @Parameters(index = "1..*", arity = "0..*", paramLabel = "FILE", description = "Private keys.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--device-key",
      paramLabel = "LABEL",
      split = ",",
      description =
          "Keys that are in the device (HSM) which primaries share, by their labels or IDs.")
  private List<String> deviceKeys = new ArrayList<>();

  @Option(names = "--policy", paramLabel = "NAME", description = "How to sign from now on.")
  private String policy = "";

  @Option(
      names = "--offline-ksk",
      description = "The KSK stays where it is: it has to sign a request soon.")
  private boolean offlineKsk;

  @Option(
      names = "--ds",
      paramLabel = "RECORD",
      description = "A DS record that the parent has, in quotes; once for each.")
  private List<String> delegation = new ArrayList<>();

  @Option(
      names = "--parent",
      paramLabel = "ADDRESS",
      split = ",",
      description =
          "Name servers of the parent zone, which are asked for its DS records, also later"
              + " unless --policy names others.")
  private List<String> parents = new ArrayList<>();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    if (files.isEmpty() && deviceKeys.isEmpty()) {
      throw CommandFailure.usage("name the files of the private keys, or --device-key");
    }
    var request =
        SignZoneRequest.newBuilder()
            .setOrigin(ZoneOrigins.absolute(zone))
            .setPolicy(policy)
            .setOfflineKsk(offlineKsk)
            .addAllDelegation(delegation)
            .addAllParents(parents);
    for (var file : files) {
      byte[] key =
          PrivateKeyParser.read(
              file.toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
      request.addKeys(ZoneKeyPair.newBuilder().setPrivateKey(ByteString.copyFrom(key)));
    }
    deviceKeys.forEach(key -> request.addKeys(ZoneKeyPair.newBuilder().setDeviceKey(key)));
    var asked = request.build();
    DnssecStatusView.show(session, session.cluster().call(admin -> admin.signZone(asked)));
    return ExitCode.DONE;
  }
}
