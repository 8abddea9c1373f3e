package io.swarmdns.authority.guard;

import io.swarmdns.proto.NameReference;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The references that a change removes, which therefore no longer need their targets.
public final class RemovedReferences {
  private final Set<NameReference> all = new HashSet<>();

  void add(RRsetChange change, ZoneVersion before, ZoneVersion after) {
    if (change.before() == null || all.size() > AnswerDiff.LOSSES_MAX) {
      return;
    }
    var removed = references(before, change, change.before());
    removed.removeAll(references(after, change, change.after()));
    all.addAll(removed);
  }

  private static Set<NameReference> references(
      ZoneVersion zone, RRsetChange change, @Nullable RRsetData data) {
    var references = new HashSet<NameReference>();
    var reference =
        NameReference.newBuilder()
            .setZone(zone.origin().toString())
            .setOwner(change.owner().toString());
    var source =
        SourceRecord.at(zone, change.owner())
            .filter(it -> it.type() == change.type() && it.type() != RrType.ALIAS);
    var records =
        source
            .map(it -> RecordTarget.inPools(zone, it))
            .orElseGet(() ->
                Dependencies.of(
                    change.owner(), change.type(), data == null ? List.of() : data.records()));
    records.forEach(record ->
        references.add(
            reference
                .clone()
                .addAllTargetTypes(record.spfTypes())
                .setTarget(record.target().toString())
                .setType(kind(change.type()))
                .build()));

    return references;
  }

  /// A source record and the CNAME record that is derived from it are the same reference.
  private static String kind(int type) {
    return RecordTypes.name(RrType.isPseudo(type) ? RrType.CNAME : type);
  }

  /// Also matches the copies that overlays inherit.
  public boolean contains(NameReference reference) {
    return all.contains(
        reference.toBuilder()
            .setZone(ZoneId.parse(reference.getZone()).origin().toString())
            .setType(kind(RecordTypes.parse(reference.getType()).orElseThrow()))
            .build());
  }
}
