package io.swarmdns.admin.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.finding.change.ViewWarnings;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.proto.CheckSigningRequest;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningCheck;
import io.swarmdns.proto.SigningCheck.ChainOfTrust;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.Delegations;
import io.swarmdns.zone.sign.DnssecValidator;
import io.swarmdns.zone.sign.SignatureVerifier;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Handles the admin call that validates a zone as a resolver would, from the parent's DS records
/// to the NSEC or NSEC3 chain. The zone may be signed by the cluster or elsewhere.
public record DnssecCheckHandler(AdminContext context, DnssecHandler signing) {
  /// Verifying this many RRsets takes a few seconds.
  private static final int VERIFIED_MAX = 5_000;

  public SigningCheck check(CheckSigningRequest request) throws InterruptedException {
    var id = Arguments.zone(request.getOrigin());
    var reply = SigningCheck.newBuilder().setOrigin(id.toString());
    List<byte[]> entryKeys = List.of();
    try (var zone = signing.requireLease(id)) {
      if (zone.get().isSigned()) {
        var result =
            new DnssecValidator(SignatureVerifier.STANDARD, context.clock().instant(), VERIFIED_MAX)
                .validate(zone.get());
        entryKeys = result.entryKeys();
        reply
            .addAllProblems(result.problems())
            .setRrsets(result.rrsets())
            .setVerifiedRrsets(result.verified());
      } else {
        reply.addDiagnostics(FindingCode.DNSSEC.of("the zone is not signed"));
      }
    }
    var sets = dsRRsets(id, request, reply);
    var states = new LinkedHashSet<ChainOfTrust>();
    for (var ds : sets) {
      states.add(state(id.origin(), ds, entryKeys));
    }
    reply.setChainOfTrust(
        states.stream()
            .max(Comparator.comparingInt(ChainOfTrust::getNumber))
            .orElse(ChainOfTrust.UNKNOWN));
    if (states.contains(ChainOfTrust.BOGUS)) {
      reply.addProblems(
          "the parent zone's DS records match no key that validly signs the DNSKEY RRset");
    }
    if (sets.stream().map(DnssecCheckHandler::contents).distinct().count() > 1) {
      reply.addDiagnostics(
          FindingCode.DNSSEC.of("the parent zone's name servers return different DS records"));
    }
    context.parents().missingDelegation(id).map(Problem::text).ifPresent(reply::addProblems);
    context
        .parents()
        .missingDelegations(id)
        .filter(each -> !reply.getProblemsList().contains(each))
        .limit(DnssecHandler.WARNINGS_MAX)
        .forEach(warning -> reply.addDiagnostics(FindingCode.DNSSEC.of(warning)));
    return reply.addAllDiagnostics(new ViewWarnings(context).ofUnsignedTwins(id)).build();
  }

  /// Returns the DS RRset from the request, or else from each source that has answered.
  private List<List<byte[]>> dsRRsets(
      ZoneId zone, CheckSigningRequest request, SigningCheck.Builder reply)
      throws InterruptedException {
    if (request.getDsCount() > 0) {
      return List.of(DsRecordText.parse(zone.origin(), request.getDsList()));
    }
    var cluster = context.clusterSettings();
    var policy =
        cluster.signingPolicy(cluster.signedZone(zone).orElse(SignedZone.getDefaultInstance()));
    var lookup = context.parents().publishedDs(zone, policy.getParentsList());
    reply.addAllDiagnostics(FindingCode.DNSSEC.ofEach(lookup.warnings()));
    if (lookup.answers().isEmpty()) {
      reply.addDiagnostics(
          FindingCode.DNSSEC.of(
              "the DS records were not checked; pass the output of dig +short DS %s with --ds, or name the parent's servers with swarmctl dnssec policy --parent"
                  .formatted(ShellCommand.word(zone.origin()))));
    }
    return lookup.answers().stream().map(RRsetClient.Result::records).toList();
  }

  private static Set<ByteString> contents(List<byte[]> records) {
    return records.stream().map(ByteString::copyFrom).collect(Collectors.toSet());
  }

  private static ChainOfTrust state(
      DomainName origin, List<byte[]> records, List<byte[]> entryKeys) {
    var usable = Delegations.usable(records);
    if (usable.isEmpty()) {
      return ChainOfTrust.INSECURE;
    }
    boolean matches =
        usable.stream()
            .anyMatch(
                ds -> entryKeys.stream().anyMatch(key -> Delegations.leadsTo(ds, origin, key)));
    return matches ? ChainOfTrust.SECURE : ChainOfTrust.BOGUS;
  }
}
