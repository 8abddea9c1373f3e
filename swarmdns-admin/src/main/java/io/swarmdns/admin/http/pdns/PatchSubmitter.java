package io.swarmdns.admin.http.pdns;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiEditSubmitter;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.RRsetPatch;
import io.swarmdns.proto.RRsetPatch.Records;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZonePlan;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.TextRefused;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Commits the RRset patches of one request as a single edit. Adds [Placeholders] if the patches
/// would leave the apex without an SOA or NS record.
///
/// The zone is read only where the patches require it. Preconditions and the serial reveal a
/// concurrent change, and the edit is then prepared again.
final class PatchSubmitter {

  private static final int ATTEMPTS_MAX = 12;

  private final ApiCall call;
  private final ZoneId zone;
  private final List<RRsetPatch> patches;
  private final Map<DomainName, List<RRsetPatch>> byOwner;

  PatchSubmitter(ApiCall call, List<RRsetPatch> patches) {
    this.call = call;
    this.patches = patches;
    zone = call.zone();
    byOwner =
        patches.stream()
            .collect(
                Collectors.groupingBy(
                    patch -> DomainName.parse(patch.getRrset().getOwner()),
                    LinkedHashMap::new,
                    Collectors.toList()));
  }

  Committed commit() {
    return submit(changeset -> call.edits().commit(changeset).getCommitted());
  }

  List<ZonePlan> plan() {
    return submit(changeset -> ApiEditSubmitter.plans(call.edits().plan(changeset)));
  }

  private <T> T submit(Function<Changeset.Builder, T> send) {
    byOwner.forEach((owner, own) -> {
      if (own.stream().anyMatch(PatchSubmitter::needsCheck)) {
        read(owner).checkConflicts(zone.origin());
      }
    });
    for (int attempt = 0; ; attempt++) {
      // On a busy zone, other edits can take the next serial every time, so leave a growing gap.
      var changeset = changeset(1 << attempt);
      try {
        return send.apply(changeset);
      } catch (ApiException e) {
        explain(e);
        if (e.status() != 412 || attempt + 1 == ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }

  /// Returns whether the patch can cause a conflict that the zone store accepts.
  private static boolean needsCheck(RRsetPatch patch) {
    int type = PatchedName.type(patch.getRrset());
    return type == RrType.DNAME
        || patch.getRecords() == Records.EXTEND && RecordChecks.isSingleton(type);
  }

  /// Throws PowerDNS' error if the edit was rejected because of conflicting records.
  private void explain(ApiException rejection) {
    if (rejection.status() == 412 || rejection.status() == 422) {
      var owners =
          rejection.problems().stream().map(TextProblem::getOwner).collect(Collectors.toSet());
      byOwner.keySet().stream()
          .filter(owner -> owners.contains(owner.toString()))
          .forEach(owner -> read(owner).checkConflicts(zone.origin()));
    }
  }

  private PatchedName read(DomainName owner) {
    return new PatchedName(
        owner,
        new GetZoneAction(call, zone).rrsetsAt(owner),
        byOwner.getOrDefault(owner, List.of()));
  }

  private List<RRsetPatch> changes(DomainName owner, int type) {
    return byOwner.getOrDefault(owner, List.of()).stream()
        .filter(patch -> patch.getRecords() != Records.KEEP)
        .filter(patch -> PatchedName.type(patch.getRrset()) == type)
        .toList();
  }

  private Changeset.Builder changeset(int serialStep) {
    var all = new ArrayList<>(patches);
    var conditions = Changeset.newBuilder();
    if (!changes(zone.origin(), RrType.SOA).isEmpty()) {
      var apex = read(zone.origin());
      apex.before(RrType.SOA)
          .filter(soa -> !apex.has(RrType.SOA) && soa.getRecordsCount() > 0)
          .ifPresent(soa -> {
            boolean suspends =
                changes(zone.origin(), RrType.SOA).stream()
                    .anyMatch(patch ->
                        patch.getRecords() != Records.PRUNE
                            && patch.getRrset().getDisabledCount() > 0);
            var rdata =
                (suspends ? Placeholders.SUSPENDED : Placeholders.NAME)
                    + " "
                    + soa.getRecords(0).split(" ", 2)[1];
            all.add(placeholder(soa, rdata, soa.getTtlSeconds()).build());
          });
      int next = SerialArithmetic.raised(GetZoneAction.info(call).getSerial(), serialStep);
      all.replaceAll(patch -> withSerialAtLeast(next, patch));
    }
    if (!changes(zone.origin(), RrType.NS).isEmpty()) {
      var apex = read(zone.origin());
      apex.before(RrType.NS)
          .filter(servers -> servers.getRecordsCount() > 0)
          .ifPresent(servers -> {
            // The placeholder is removed explicitly, because an older leader would keep it.
            var patch = placeholder(servers, Placeholders.NAME, Placeholders.TTL_SECONDS);
            all.add(patch.setRecords(apex.has(RrType.NS) ? Records.PRUNE : Records.EXTEND).build());
            requireUnchanged(servers, conditions);
          });
    }
    requireNoDnameAtDelegations(conditions);
    return ApiEditSubmitter.changeset(zone, all).mergeFrom(conditions.build());
  }

  /// Builds the patch that adds a placeholder to an RRset. An RRset is shown with the TTL of its
  /// enabled records, so the placeholder adopts the TTL of records that the request disables.
  private RRsetPatch.Builder placeholder(NotedRRset current, String rdata, int ttlSeconds) {
    var patch = RRsetPatch.newBuilder().setRecords(Records.EXTEND);
    var rrset = patch.getRrsetBuilder().setOwner(current.getOwner()).setType(current.getType());
    rrset.addRecords(rdata).setTtlSeconds(ttlSeconds);
    changes(zone.origin(), PatchedName.type(current)).stream()
        .map(RRsetPatch::getRrset)
        .filter(sent -> sent.getDisabledCount() > 0 && sent.hasTtlSeconds())
        .forEach(sent -> rrset.setTtlSeconds(sent.getTtlSeconds()));
    return patch;
  }

  private void requireUnchanged(NotedRRset rrset, Changeset.Builder changeset) {
    changeset
        .addPreconditionsBuilder()
        .setOrigin(zone.toString())
        .getRrsetEqualsBuilder()
        .setOwner(rrset.getOwner())
        .setType(rrset.getType())
        .addAllRecords(rrset.getRecordsList());
  }

  /// Leaves this check to the leader, because a request can contain thousands of delegations.
  private void requireNoDnameAtDelegations(Changeset.Builder changeset) {
    for (var owner : byOwner.keySet()) {
      if (!owner.equals(zone.origin())
          && changes(owner, RrType.NS).stream().anyMatch(PatchedName::adds)
          && changes(owner, RrType.DNAME).isEmpty()) {
        changeset
            .addPreconditionsBuilder()
            .setOrigin(zone.toString())
            .getRrsetAbsentBuilder()
            .setOwner(owner.toString())
            .setType("DNAME");
      }
    }
  }

  /// Clients send the SOA record back with the serial that they have read, and expect the server to
  /// increase the serial as PowerDNS does.
  private static RRsetPatch withSerialAtLeast(int serial, RRsetPatch patch) {
    if (!patch.getRrset().getType().equals("SOA") || !PatchedName.adds(patch)) {
      return patch;
    }
    try {
      byte[] soa = RecordTexts.parse(RrType.SOA, patch.getRrset().getRecords(0), DomainName.ROOT);
      int sent = Soa.serial(soa, soa.length);
      // Above 2^31, the serials 0 and 1 that clients send by default would count as an increase.
      if (Integer.compareUnsigned(sent, serial) < 0 || !SerialArithmetic.isAbove(sent, serial)) {
        Soa.putSerial(soa, soa.length, serial);
      }
      return patch.toBuilder()
          .setRrset(patch.getRrset().toBuilder().setRecords(0, RdataText.of(RrType.SOA, soa)))
          .build();
    } catch (TextRefused e) {
      throw new AssertionError("the SOA record was already parsed successfully", e);
    }
  }
}
