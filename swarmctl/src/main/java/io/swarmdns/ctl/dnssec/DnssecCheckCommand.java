package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.CheckSigningRequest;
import io.swarmdns.proto.SigningCheck;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `swarmctl dnssec check`.
@Command(
    name = "check",
    description = "Validates a zone as a resolver would: DS records, signatures and denial chain.",
    footer = {
      "",
      "The zone may be signed by the cluster or elsewhere. The exit code is 3 if validating"
          + " resolvers would reject the zone or some of its answers.",
      "",
      "The DS records come from --ds, from the parent zone if it is in this cluster, or from"
          + " the servers in the signing policy (swarmctl dnssec policy --parent). In a zone"
          + " of more than 5,000 RRsets, the cryptographic verification covers a sample;"
          + " all other checks cover every RRset.",
      "",
      "This command checks only DNSSEC. For the other problems of a zone, use swarmctl zone check.",
      "",
      "Examples:",
      "  swarmctl dnssec check example.org",
      "  swarmctl dnssec check example.org --ds \"$(dig +short DS example.org)\""
    })
final class DnssecCheckCommand extends SwarmCommand {
  private static final Columns<SigningCheck> RESULT =
      Columns.<SigningCheck>none()
          .with("ZONE", "origin", SigningCheck::getOrigin)
          .with("VALID", "valid", check -> check.getProblemsCount() == 0)
          .with(
              "CHAIN OF TRUST", "chain_of_trust", check -> Cells.enumText(check.getChainOfTrust()))
          .with("RRSETS", "rrsets", SigningCheck::getRrsets)
          .with("VERIFIED RRSETS", "verified_rrsets", SigningCheck::getVerifiedRrsets)
          .withDetail(
              "PROBLEMS",
              "problems",
              check -> check.getProblemsCount() == 0 ? null : List.copyOf(check.getProblemsList()));

  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Option(
      names = "--ds",
      paramLabel = "RECORDS",
      description = "The DS records that the parent zone publishes, in quotes, one per line.")
  private List<String> ds = new ArrayList<>();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = CheckSigningRequest.newBuilder().setOrigin(zone.id()).addAllDs(ds).build();
    var check = session.cluster().call(admin -> admin.checkSigning(request));
    session.show(RESULT, check);
    check.getWarningsList().forEach(session::warn);
    return check.getProblemsCount() == 0 ? ExitCode.DONE : ExitCode.REFUSED;
  }
}
