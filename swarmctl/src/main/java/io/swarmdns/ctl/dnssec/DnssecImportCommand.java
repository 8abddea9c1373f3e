package io.swarmdns.ctl.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.system.text.TextFiles;
import io.swarmdns.zone.sign.PrivateKeyText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `swarmctl dnssec import`.
@Command(
    name = "import",
    description =
        "Imports the private keys of a signed zone, so that the cluster continues to sign it.",
    footer = {
      "",
      "First import or transfer the zone with its signatures, and detach it from its"
          + " source with swarmctl zone release. Then provide the private keys for all of"
          + " its DNSKEY records, as BIND K*.private files, output of"
          + " pdnsutil export-zone-key, or Knot DNS PEM files. No"
          + " rollover takes place, so resolvers see no change. Files of keys that the zone no"
          + " longer publishes are skipped and listed. Repeating the import changes nothing.",
      "",
      "A key's role follows from the records that it has signed and from the parent's DS"
          + " records. A published key that is not in use is removed once caches have expired,"
          + " and a revoked key after 30 days. The cluster then replaces all signatures and the"
          + " NSEC or NSEC3 chain (without salt or extra iterations); changes wait until that"
          + " is done.",
      "",
      "The import is rejected if the parent zone's DS records match none of the keys."
          + " The cluster queries the parent's name servers if --parent or the signing"
          + " policy lists them. Otherwise, pass the output of dig DS ZONE +short with --ds.",
      "",
      "Example:",
      "  swarmctl dnssec import example.org /var/cache/bind/Kexample.org.*.private",
      "  swarmctl dnssec import example.org --device-key example.org-ksk,example.org-zsk"
    })
final class DnssecImportCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "FILE",
      description = "Private key files.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--device-key",
      paramLabel = "LABEL",
      split = ",",
      description = "Labels or IDs of keys in the HSM (PKCS #11) that the primary nodes share.")
  private List<String> deviceKeys = new ArrayList<>();

  @Option(
      names = "--policy",
      paramLabel = "NAME",
      description = "Signing policy to use from now on; see swarmctl dnssec policy.")
  private String policy = "";

  @Option(
      names = "--offline-ksk",
      description =
          "Keep the KSK offline and omit its private key file. The KSK must sign a request"
              + " (swarmctl dnssec request) before its signatures in the zone expire.")
  private boolean offlineKsk;

  @Option(
      names = "--ds",
      paramLabel = "RECORD",
      description =
          "A DS record that the parent zone publishes, in quotes; repeat for each record.")
  private List<String> delegation = new ArrayList<>();

  @Option(
      names = "--parent",
      paramLabel = "ADDRESS",
      split = ",",
      description =
          "Name servers of the parent zone, to query for its DS records. They are"
              + " also used for later rollovers, unless you specify --policy.")
  private List<String> parents = new ArrayList<>();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    if (files.isEmpty() && deviceKeys.isEmpty()) {
      throw CommandFailure.usage(
          "specify the private key files, or --device-key for keys in an HSM");
    }
    var request =
        SignZoneRequest.newBuilder()
            .setOrigin(zone.id())
            .setPolicy(policy)
            .setOfflineKsk(offlineKsk)
            .addAllDelegation(delegation)
            .addAllParents(parents);
    var unsupported = new ArrayList<Path>();
    for (var file : files) {
      var text = TextFiles.read(file);
      // The key may be retired. If the zone still publishes it, the cluster rejects the import. If
      // no other key is left, the parser reports the algorithm.
      if (PrivateKeyText.hasUnsupportedAlgorithm(text)
          && unsupported.size() + 1 < files.size() + deviceKeys.size()) {
        unsupported.add(file);
      } else {
        request
            .addKeysBuilder()
            .setSource(file.toString())
            .setPrivateKey(ByteString.copyFrom(PrivateKeyParser.read(file.toString(), text)));
      }
    }
    deviceKeys.forEach(key -> request.addKeys(ZoneKeyPair.newBuilder().setDeviceKey(key)));
    unsupported.forEach(
        file -> session.warn("skipped " + file + ": its algorithm is not supported for signing"));
    var asked = request.build();
    DnssecStatusView.show(session, session.cluster().call(admin -> admin.signZone(asked)));
    return ExitCode.DONE;
  }
}
