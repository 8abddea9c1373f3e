package io.swarmdns.admin.acme;

import io.grpc.Status;
import io.swarmdns.admin.check.ClusterRecords;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.proto.RRsetPatch;
import io.swarmdns.proto.Wait;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the TXT records of DNS-01 challenges (RFC 8555 §8.4) as ordinary changes. Blocks.
final class ChallengeRecords {
  private static final Logger LOG = LoggerFactory.getLogger(ChallengeRecords.class);

  private static final int TTL_SECONDS = 30;

  private final AdminContext context;
  private final AdminBlockingStub admin;
  private final ClusterRecords records;

  ChallengeRecords(AdminContext context, AdminBlockingStub admin) {
    this.context = context;
    this.admin = admin;
    records = new ClusterRecords(context, admin);
  }

  /// Adds the records, and returns whether all live nodes have confirmed that they serve them.
  boolean publish(List<ManagedCertificate.Challenge> challenges) throws IOException {
    boolean isLive = true;
    for (var zone : byZone(challenges).entrySet()) {
      for (var progress : edit(zone.getKey(), zone.getValue(), RRsetPatch.Records.EXTEND)) {
        if (progress.hasRefused()) {
          throw new IOException(
              "cannot add the challenge: " + Refusals.text(progress.getRefused()));
        }
        isLive &= !progress.hasLive() || progress.getLive().getAllLive();
      }
    }
    return isLive;
  }

  /// Deletes the records, but keeps those of other ACME clients.
  ///
  /// @throws IOException if another attempt may succeed
  void delete(List<ManagedCertificate.Challenge> challenges) throws IOException {
    for (var zone : byZone(challenges).entrySet()) {
      for (var progress : edit(zone.getKey(), zone.getValue(), RRsetPatch.Records.PRUNE)) {
        if (progress.hasRefused()) {
          var refused = progress.getRefused();
          if (SettingsWriter.failure(refused).getStatus().getCode()
              != Status.Code.FAILED_PRECONDITION) {
            throw new IOException(Refusals.text(refused));
          }
          TaskMonitor.failRun(
              LOG,
              "cannot delete the ACME challenge from zone {}: {}",
              zone.getKey(),
              Refusals.text(refused));
        }
      }
    }
  }

  private static Map<String, List<ManagedCertificate.Challenge>> byZone(
      List<ManagedCertificate.Challenge> challenges) {
    return challenges.stream()
        .collect(Collectors.groupingBy(ManagedCertificate.Challenge::getZone));
  }

  private List<EditProgress> edit(
      String zone, List<ManagedCertificate.Challenge> challenges, RRsetPatch.Records mode)
      throws IOException {
    var request = EditRequest.newBuilder().setWait(Wait.LIVE);
    var operations =
        request
            .getChangesetBuilder()
            .setRequestId(io.swarmdns.authority.edit.EditRequest.newId(context.random()))
            .setComment(ChangeSources.CHALLENGE_COMMENT)
            .addZonesBuilder()
            .setOrigin(zone)
            .getOperationsBuilder();
    challenges.stream()
        .collect(
            Collectors.groupingBy(
                ManagedCertificate.Challenge::getOwner,
                Collectors.mapping(each -> '"' + each.getDigest() + '"', Collectors.toSet())))
        .forEach((owner, texts) -> {
          var rrset =
              operations
                  .addOperationsBuilder()
                  .getPatchBuilder()
                  .setRecords(mode)
                  .getRrsetBuilder()
                  .setOwner(owner)
                  .setType("TXT")
                  .addAllRecords(texts);
          if (mode == RRsetPatch.Records.EXTEND
              && !records.at(ZoneId.parse(zone), DomainName.parse(owner)).containsKey("TXT")) {
            rrset.setTtlSeconds(TTL_SECONDS);
          }
        });
    // The guards exempt a challenge by its name, but the target of a CNAME record can have any
    // name.
    if (mode == RRsetPatch.Records.PRUNE
        && challenges.stream().anyMatch(each -> !each.getOwner().startsWith("_acme-challenge."))) {
      request.getChangesetBuilder().addOverride(Guard.IN_USE.toString());
    }
    var replies = new ArrayList<EditProgress>();
    admin
        .withDeadlineAfter(Duration.ofMinutes(1))
        .edit(request.build())
        .forEachRemaining(replies::add);
    if (replies.stream().anyMatch(EditProgress::hasUnknown)) {
      throw new IOException("the outcome of the change of zone " + zone + " is unknown");
    }
    return replies;
  }
}
