package io.swarmdns.admin.zone.export;

import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.IgnorePatterns;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.DynamicMarks;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The dynamic and the ignored RRsets that an export omits.
final class OmittedRRsets {
  private final ZoneVersion zone;
  private final Set<UpdatedRRsets.Key> dynamic;
  private final Set<UpdatedRRsets.Key> ignored = new HashSet<>();

  OmittedRRsets(ZoneVersion zone, IgnorePatterns patterns, NameHash hasher) {
    this.zone = zone;
    dynamic = DynamicMarks.all(zone).all().minus(new UpdatedRRsets.Key(zone.origin(), RrType.NS));
    patterns
        .select(zone, hasher)
        .forEach(rrset ->
            ignored.add(new UpdatedRRsets.Key(rrset.owner(), NoteKind.recordType(rrset.type()))));
    ignored.removeAll(dynamic);
  }

  List<RRsetChange> removals() {
    var removals = new ArrayList<RRsetChange>();
    for (var key : Stream.concat(dynamic.stream(), ignored.stream()).toList()) {
      for (int type :
          List.of(
              key.type(), NoteKind.OVERRIDE.on(key.type()), NoteKind.RESTRICTED.on(key.type()))) {
        removals.add(new RRsetChange(key.owner(), type, null, null));
      }
    }
    return removals;
  }

  List<TextProblem> remarks() {
    return Stream.concat(remark("dynamic", dynamic).stream(), remark("ignored", ignored).stream())
        .toList();
  }

  private Optional<TextProblem> remark(String kind, Set<UpdatedRRsets.Key> rrsets) {
    return rrsets.stream()
        .min(
            Comparator.comparing(UpdatedRRsets.Key::owner)
                .thenComparingInt(UpdatedRRsets.Key::type))
        .map(first ->
            FindingCode.RECORDS_OMITTED.remark(
                "%s: %s RRsets omitted: %,d, such as %s %s"
                    .formatted(
                        zone.id(),
                        kind,
                        rrsets.size(),
                        first.owner(),
                        RecordTypes.name(first.type()))));
  }
}
