package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.PrivacyMark;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Commits the content that was transferred from a primary server, keeping the primary server's
/// serials. Each edit applies only to the exact zone version for which it was computed. The methods
/// block.
///
/// @param group the placement group that holds the zones
/// @param names the zone name registry of that group
/// @param overrides the guards that do not apply
public record TransferSubmitter(
    GroupContext group, ZoneNameRegistry names, RandomGenerator random, List<String> overrides) {

  /// Commits the given changes, which include the SOA change. Returns empty if the changes are too
  /// large for one edit.
  ///
  /// @param author the author to record in the zone history
  /// @param base the zone version to which the changes apply
  public Optional<EditOutcome> change(
      String author, String comment, ZoneVersion base, List<RRsetChange> changes)
      throws InterruptedException {
    var difference = ImportDiff.message(changes);
    if (difference.isEmpty()) {
      return Optional.empty();
    }
    var edit =
        edit(author, comment, base.id(), Optional.of(base), ZoneEdit.newBuilder())
            .addAllDifference(difference.get().getChangesList());
    return Optional.of(Submissions.await(group.leader().submit(edit.build())));
  }

  /// Replaces a zone's content, or creates the zone. If the cluster signs the zone, the cluster's
  /// DNSSEC records are preserved.
  ///
  /// @param base the current version, on which the caller must hold a lease; empty if the zone does
  ///   not exist
  /// @param next the new version, which the caller must also retain during the call
  public EditOutcome replace(
      String author, String comment, Optional<ZoneVersion> base, ZoneVersion next)
      throws InterruptedException {
    if (base.filter(before -> PrivacyMark.isSameApartFromMark(before, next)).isPresent()) {
      return new EditOutcome.Committed(group.state().position().index(), List.of(), false);
    }
    // Submit a difference only if the serial increases. After a change of primary server, the
    // serial can decrease, and the zone must then be replaced in full.
    boolean isSignedHere = group.state().isSignedHere(next.id());
    var changes =
        base.filter(before -> SerialArithmetic.isAbove(next.serial(), before.serial()))
            .flatMap(before ->
                isSignedHere
                    ? ImportDiff.withoutDnssec(
                        before, next, group.state().thresholds().differingRRsets())
                    : ImportDiff.between(
                        before, next, group.state().thresholds().differingRRsets()));
    if (changes.isPresent()) {
      var outcome = change(author, comment, base.orElseThrow(), changes.get());
      if (outcome.isPresent()) {
        return outcome.get();
      }
    }
    var content = ZoneText.getDefaultInstance();
    var zone = ZoneEdit.newBuilder();
    var edit =
        edit(
            author,
            comment,
            next.id(),
            base,
            base.isPresent() ? zone.setReplace(content) : zone.setCreate(content));
    return names.withNames(edit.build(), () -> send(edit, next));
  }

  private EditOutcome send(SubmitRequest.Builder edit, ZoneVersion next)
      throws InterruptedException {
    try (var stream = SpooledZone.of(next, group.state())) {
      return stream.submit(edit, group.leader());
    } catch (IOException e) {
      return EditOutcome.rejected(
          Refused.Kind.DISK_FULL,
          next.id(),
          "cannot write the zone to a temporary file on this node: " + ExceptionText.of(e),
          "free up disk space on this node");
    }
  }

  private SubmitRequest.Builder edit(
      String author, String comment, ZoneId id, Optional<ZoneVersion> base, ZoneEdit.Builder zone) {
    var request = Submissions.request(author, comment, id, zone, random);
    var condition =
        request
            .getChangesetBuilder()
            .addAllOverride(overrides)
            .addPreconditionsBuilder()
            .setOrigin(id.toString());
    base.ifPresentOrElse(
        before -> condition.setSerialIs(before.serial()), () -> condition.setZoneExists(false));
    return request.setFromPrimary(true);
  }
}
