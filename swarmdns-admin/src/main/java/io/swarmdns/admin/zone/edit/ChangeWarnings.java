package io.swarmdns.admin.zone.edit;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.Diagnostics;
import io.swarmdns.authority.timed.TimedWarnings;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.check.Finding;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds likely mistakes in the records that an edit changes. Existing problems in other records of
/// the same names are not reported.
public final class ChangeWarnings {
  /// When a change removes a name's addresses, the zone is searched for records that still refer to
  /// that name. The search reads the whole zone, so it is skipped in zones with more records than
  /// this.
  private static final int SEARCHED_RECORDS_MAX = 200_000;

  private static final byte[] SPF = "v=spf1".getBytes(StandardCharsets.US_ASCII);

  private ChangeWarnings() {}

  /// @param after the zone version that includes the changes; the caller must hold a lease on it
  /// @param store the store that the version belongs to
  public static List<TextProblem> of(ZoneVersion after, ZoneStore store, List<RRsetChange> all) {
    var changes = NoteKind.without(all);
    var checks = new ZoneChecks(store.hasher());
    var names = changes.stream().map(RRsetChange::owner).distinct().toList();
    var found =
        new ArrayList<>(
            checks.warningsAt(after, names).stream()
                .filter(finding -> changes.stream().anyMatch(change -> concerns(change, finding)))
                .toList());
    var withoutAddress =
        changes.stream()
            .filter(change -> change.type() == RrType.A || change.type() == RrType.AAAA)
            .filter(change -> change.after() == null)
            .map(RRsetChange::owner)
            .collect(Collectors.toSet());
    if (!withoutAddress.isEmpty() && after.recordCount() <= SEARCHED_RECORDS_MAX) {
      checks.leadingTo(after, withoutAddress).stream()
          .filter(finding -> !found.contains(finding))
          .forEach(found::add);
    }
    var problems = new ArrayList<>(found.stream().map(ChangeWarnings::problem).toList());
    changes.stream()
        .filter(change -> hasSpf(change.before()) && !hasSpf(change.after()))
        .map(change ->
            Diagnostics.about(
                    "spf-removed",
                    after.id(),
                    change.owner() + ": this change removes the SPF record")
                .setAdvice(
                    "to add a record and keep the existing ones, use swarmctl record add ZONE NAME TYPE DATA")
                .setOwner(change.owner().toString())
                .setType("TXT")
                .build())
        .forEach(problems::add);
    var timed = new TimedWarnings(after, store.hasher());
    problems.addAll(timed.of(all));
    try (var base =
        after.isOverlay() ? store.lease(ZoneId.of(after.origin())).orElse(null) : null) {
      if (base != null) {
        problems.addAll(timed.ofOverrides(all, base.get().notes()));
      }
    }
    return problems;
  }

  /// Returns the warnings about valid operations that have left a zone unchanged.
  static List<TextProblem> ofNoEffect(ZoneStore store, ZoneEdit edit) {
    var warnings = new LinkedHashSet<TextProblem>();
    try (var zone = store.lease(Arguments.zone(edit.getOrigin())).orElse(null)) {
      if (zone != null && !zone.get().notes().isEmpty()) {
        var timed = new TimedWarnings(zone.get(), store.hasher());
        for (var operation : edit.getOperations().getOperationsList()) {
          new OperationTarget(zone.get().origin())
              .of(operation)
              .ifPresent(key -> warnings.addAll(timed.ofUnchanged(key)));
        }
      }
    }
    return List.copyOf(warnings);
  }

  /// Returns the warnings about the apex of a zone that a changeset creates or replaces.
  static List<TextProblem> ofApex(ZoneVersion version, NameHash hasher) {
    return new ZoneChecks(hasher)
        .warningsAt(version, List.of(version.origin())).stream()
            .map(ChangeWarnings::problem)
            .toList();
  }

  private static TextProblem problem(Finding finding) {
    return TextProblem.newBuilder()
        .setCode("record")
        .setMessage(finding.text())
        .setAdvice(finding.advice())
        .setOwner(finding.owner().toString())
        .setType(finding.type() == 0 ? "" : RecordTypes.name(finding.type()))
        .setData(Diagnostics.data(finding))
        .build();
  }

  /// Returns whether a TXT RRset contains an SPF record (RFC 7208). An SPF record is easily
  /// overwritten by accident when another TXT record is set for the same name.
  private static boolean hasSpf(@Nullable RRsetData data) {
    return data != null
        && data.records().stream()
            .anyMatch(record ->
                record.length > SPF.length
                    && Arrays.equals(record, 1, 1 + SPF.length, SPF, 0, SPF.length));
  }

  /// Returns whether the change may have caused the finding. An NS or DNAME change counts for all
  /// types at its name, because it can hide other records.
  private static boolean concerns(RRsetChange change, Finding finding) {
    boolean hides = change.type() == RrType.NS || change.type() == RrType.DNAME;
    return change.owner().equals(finding.owner()) && (hides || change.type() == finding.type());
  }
}
