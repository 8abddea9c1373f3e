package io.swarmdns.authority.submit;

import static io.swarmdns.authority.state.Resigning.AUTHOR;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.memory.MemoryLimitException;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.authority.state.Resigning;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.sign.WholeSigner;
import io.swarmdns.zone.store.OverlayBuilder;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneSigner;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// Submits the edits that sign the zones of a placement group, or remove their DNSSEC records. The
/// methods block.
public record SigningSubmitter(GroupContext group, RandomGenerator random) {
  /// Requests the leader to create or renew the signatures that are due.
  ///
  /// @param names the names to check in addition to the apex
  /// @param full whether to sign the whole zone
  public EditOutcome sign(ZoneId zone, String comment, List<DomainName> names, boolean full)
      throws InterruptedException {
    // A steered name can have hundreds of signatures.
    return Submissions.inParts(
        names,
        part -> {
          var signing = SubmitRequest.Signing.newBuilder().setAnew(full);
          part.forEach(name -> signing.addNames(name.toString()));
          return submit(request(comment, zone, ZoneEdit.newBuilder()).setSigning(signing));
        });
  }

  /// Signs a whole zone. The zone accepts no other edits in the meantime, because signing a
  /// frequently edited zone would otherwise never finish.
  ///
  /// @param zone the zone version, which the caller must retain during the call
  /// @param plans returns the current plan; empty if the cluster no longer signs the zone
  /// @param signer validates the result before it is published
  /// @param workers computes the signatures
  public EditOutcome signZone(
      ZoneVersion zone,
      Function<ZoneVersion, Optional<SigningPlan>> plans,
      ZoneSigner signer,
      Executor workers)
      throws InterruptedException, IOException {
    group.state().beingSigned().add(zone.id());
    try {
      awaitEarlierEdits();
      try (var newest = group.store().lease(zone.id()).orElse(null)) {
        var base = newest == null ? zone : newest.get();
        var plan = plans.apply(base);
        if (plan.isEmpty()) {
          return EditOutcome.rejected(Refused.Kind.INVALID, "signing has been disabled");
        }
        int serial = group.store().nextSerial(base.serial());
        var signed =
            MemoryMonitor.INSTANCE.build(
                () -> WholeSigner.sign(base, serial, plan.get(), group.store().hasher(), workers));
        try {
          return replace(base, validated(signed, signer), Resigning.FULL_SIGNING_COMMENT);
        } finally {
          signed.release();
        }
      }
    } catch (MemoryLimitException e) {
      return new EditOutcome.Rejected(e.refused(zone.id().toString()));
    } finally {
      group.state().beingSigned().remove(zone.id());
    }
  }

  /// Builds an overlay again from its base zone and its overrides. In the meantime, the overlay
  /// accepts no edits and does not follow its base zone.
  ///
  /// @param sign returns a signed copy; empty if the cluster does not sign the base zone
  /// @param signer validates the result before it is published
  public EditOutcome rebuildOverlay(
      ZoneId id, Function<ZoneVersion, Optional<ZoneVersion>> sign, ZoneSigner signer)
      throws InterruptedException, IOException {
    var store = group.store();
    var built = new ArrayList<ZoneVersion>();
    group.state().beingSigned().add(id);
    try {
      awaitEarlierEdits();
      try (var base = store.lease(ZoneId.of(id.origin())).orElse(null);
          var overlay = store.lease(id).orElse(null)) {
        if (base == null || overlay == null) {
          return EditOutcome.rejected(
              Refused.Kind.NO_SUCH_ZONE, "the zone has been moved or deleted");
        }
        int serial = store.nextSerial(overlay.get().serial());
        built.add(
            MemoryMonitor.INSTANCE.build(
                () -> new OverlayBuilder(base.get(), overlay.get(), store.hasher()).build(serial)));
        MemoryMonitor.INSTANCE.build(() -> sign.apply(built.getFirst())).ifPresent(built::add);
        var next = built.size() == 1 ? built.getFirst() : validated(built.getLast(), signer);
        return replace(overlay.get(), next, "rebuilt from the base zone");
      }
    } catch (MemoryLimitException e) {
      return new EditOutcome.Rejected(e.refused(id.toString()));
    } finally {
      built.forEach(ZoneVersion::release);
      group.state().beingSigned().remove(id);
    }
  }

  private static ZoneVersion validated(ZoneVersion zone, ZoneSigner signer) {
    var problems = signer.problems(zone);
    if (!problems.isEmpty()) {
      throw new IllegalStateException(
          "the signed zone fails validation: " + String.join("; ", problems));
    }
    return zone;
  }

  /// Waits until earlier edits have been applied, by committing an empty change after them.
  private void awaitEarlierEdits() throws InterruptedException {
    var nothing =
        SettingsChange.newBuilder().setRequestId(EditRequest.newId(random)).setAuthor(AUTHOR);
    var _ = Submissions.await(group.leader().change(nothing.build()));
  }

  /// Replaces a zone with its signed version.
  ///
  /// @param base the version that was signed, which must still be the current version
  /// @param signed the signed version, which the caller must retain during the call
  private EditOutcome replace(ZoneVersion base, ZoneVersion signed, String comment)
      throws InterruptedException, IOException {
    var zone = ZoneEdit.newBuilder().setReplace(ZoneText.getDefaultInstance());
    var edit = request(comment, base.id(), zone);
    var unmoved = edit.getChangesetBuilder().addPreconditionsBuilder();
    unmoved.setOrigin(base.id().toString()).setSerialIs(base.serial());
    edit.getSigningBuilder().setAnew(true);
    try (var stream = SpooledZone.of(signed, group.state())) {
      return stream.submit(edit, group.leader());
    }
  }

  /// Removes DNSSEC records from a zone that is no longer signed.
  public EditOutcome strip(ZoneId zone, List<RRsetChange> changes) throws InterruptedException {
    return Submissions.inParts(changes, part -> change(zone, "signed no more", part));
  }

  /// Submits RRset changes on behalf of the signer.
  public EditOutcome change(ZoneId zone, String comment, List<RRsetChange> changes)
      throws InterruptedException {
    var difference = ImportDiff.message(changes).orElseThrow();
    return submit(
        request(comment, zone, ZoneEdit.newBuilder())
            .setSigning(SubmitRequest.Signing.getDefaultInstance())
            .addAllDifference(difference.getChangesList()));
  }

  private SubmitRequest.Builder request(String comment, ZoneId id, ZoneEdit.Builder zone) {
    return Submissions.request(AUTHOR, comment, id, zone, random);
  }

  private EditOutcome submit(SubmitRequest.Builder request) throws InterruptedException {
    return Submissions.await(group.leader().submit(request.build()));
  }
}
