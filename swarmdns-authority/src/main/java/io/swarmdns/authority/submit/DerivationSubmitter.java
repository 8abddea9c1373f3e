package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/// Commits derived data, such as the default RRset of a steered name or the addresses of an ALIAS.
/// The edits are marked as automatic in the zone's history. Blocks.
public record DerivationSubmitter(GroupContext group, RandomGenerator random) {
  /// The limits for one edit. The leader signs no other edit while it signs these names.
  private static final int NAMES_MAX = 200;

  private static final int REQUEST_BYTES_MAX = 384 << 10;

  /// Commits the derivations in as many edits as necessary.
  ///
  /// @return the outcome of the first edit that failed, or else of the last edit
  public EditOutcome submit(
      ZoneId zone, String author, String comment, List<Derivation> derivations)
      throws InterruptedException {
    return submitEncoded(
        zone, author, comment, derivations.stream().map(Derivation::encode).toList());
  }

  /// Like [#submit], for derived data that is already encoded.
  ///
  /// @param derivations for each name, the RRsets and notes to set or remove
  public EditOutcome submitEncoded(
      ZoneId zone, String author, String comment, List<List<RRsetChange>> derivations)
      throws InterruptedException {
    EditOutcome outcome =
        new EditOutcome.Committed(group.state().position().index(), List.of(), false);
    for (int from = 0;
        from < derivations.size() && outcome instanceof EditOutcome.Committed;
        from += NAMES_MAX) {
      outcome =
          Submissions.inParts(
              derivations.subList(from, Math.min(derivations.size(), from + NAMES_MAX)),
              part -> submitOnce(zone, author, comment, part));
    }
    return outcome;
  }

  /// Raises the serial for the secondary servers of a view, unless the zone has changed meanwhile.
  public EditOutcome raiseSerial(ZoneVersion zone, int serial) throws InterruptedException {
    var request =
        Submissions.request(
                "views",
                "serial raised for secondary servers",
                zone.id(),
                ZoneEdit.newBuilder(),
                random)
            .setSource(HistoryRecord.Source.DERIVATION)
            .addDifference(ZoneMessages.message(Soa.change(zone, serial).orElseThrow()));
    request
        .getChangesetBuilder()
        .addPreconditionsBuilder()
        .setOrigin(zone.id().toString())
        .setSerialIs(zone.serial());
    return Submissions.await(group.leader().submit(request.build()));
  }

  private EditOutcome submitOnce(
      ZoneId zone, String author, String comment, List<List<RRsetChange>> derivations)
      throws InterruptedException {
    // The parts of plans are interned, so their lists are compared without reading them.
    var sentParts = new HashSet<List<byte[]>>();
    var data =
        ZoneMessages.message(
            derivations.stream()
                .flatMap(List::stream)
                .filter(change ->
                    !NoteKind.PLAN_PARTS.has(change.type())
                        || sentParts.add(Objects.requireNonNull(change.after()).records()))
                .toList());
    if (data.getSerializedSize() > REQUEST_BYTES_MAX) {
      return EditOutcome.rejected(Refused.Kind.TOO_LARGE, "the derived data is too large");
    }
    var request = Submissions.request(author, comment, zone, ZoneEdit.newBuilder(), random);
    return Submissions.await(
        group.leader().submit(request.addAllDerived(data.getChangesList()).build()));
  }
}
