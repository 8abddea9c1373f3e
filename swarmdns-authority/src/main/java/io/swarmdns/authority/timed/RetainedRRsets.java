package io.swarmdns.authority.timed;

import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.DynamicMarks;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The data that an import retains for timed changes, instead of the data of its file. The caller
/// must keep both versions alive. Not thread-safe.
final class RetainedRRsets {
  private final ZoneVersion text;
  private final ZoneVersion current;
  private final OwnerLookup lookup;
  private final TimedSteps steps;
  private final Map<UpdatedRRsets.Key, RRsetChange> kept = new LinkedHashMap<>();

  /// The shared RRsets that stay as a whole, because the file has only records that are not due
  /// yet.
  private final Set<UpdatedRRsets.Key> emptied = new HashSet<>();

  /// @param text the content of the file
  RetainedRRsets(ZoneVersion text, ZoneVersion current, NameHash hasher) {
    this.text = text;
    this.current = current;
    lookup = new OwnerLookup(hasher);
    steps = new TimedSteps(current, hasher);
  }

  @Nullable RRsetData inFile(TimedRRset rrset) {
    return DerivedData.authored(text, rrset.owner(), lookup).get(rrset.type());
  }

  boolean isDynamic(TimedRRset rrset) {
    return DynamicMarks.has(current, rrset.owner(), rrset.type());
  }

  /// Whether the records of other writers stay too, because the RRset would otherwise be empty.
  boolean keepsOtherRecords(TimedRRset rrset) {
    return emptied.contains(rrset.key());
  }

  /// Returns the changes from the file's data to the retained data.
  List<RRsetChange> changes() {
    return kept.values().stream().filter(it -> !Objects.equals(it.before(), it.after())).toList();
  }

  void keep(TimedRRset rrset) {
    var inFile = inFile(rrset);
    var next = steps.current(rrset);
    if (rrset.isPartial() && (inFile != null || !isDynamic(rrset))) {
      var shared = shared(rrset);
      if (inFile != null && shared == null && next != null) {
        emptied.add(rrset.key());
      } else {
        next = shared;
      }
    }
    kept.put(rrset.key(), new RRsetChange(rrset.owner(), rrset.type(), inFile, next));
  }

  /// Returns the file's data for a shared RRset, in which the records of all timed changes stay
  /// present or absent.
  private @Nullable RRsetData shared(TimedRRset rrset) {
    var served = steps.current(rrset);
    var inFile = inFile(rrset);
    var records = rrset.without(inFile, null);
    var ttlSource = inFile == null ? served : inFile;
    for (var change : TimedNotes.parts(current.notes(), rrset.key())) {
      var part = change.rrsets().getFirst();
      records = new ArrayList<>(part.without(new RRsetData(0, records), part.ownRecords()));
      records.addAll(part.ownRecordsIn(served));
      ttlSource = served != null && ownsTtl(change, part) ? served : ttlSource;
    }
    return records.isEmpty() || ttlSource == null
        ? null
        : RRsetData.of(rrset.type(), ttlSource.ttlSeconds(), records);
  }

  /// Whether a change that shares its RRset sets the TTL.
  static boolean ownsTtl(TimedChange change, TimedRRset rrset) {
    return rrset.changesTtl() || (change.isStarted() && rrset.before() == null);
  }

  /// Keeps the addresses that the retained records need, because the file may describe a later
  /// state. Returns a warning for each such RRset.
  List<TextProblem> keepTargets() {
    var warnings = new ArrayList<TextProblem>();
    var open = new ArrayDeque<>(kept.values());
    while (!open.isEmpty()) {
      for (var user : Dependencies.added(open.remove())) {
        for (var target : omittedHostRecords(user.target())) {
          var key = new UpdatedRRsets.Key(target.owner(), target.type());
          if (kept.putIfAbsent(key, target) == null) {
            open.add(target);
            warnings.add(warning(target, user));
          }
        }
      }
    }
    return warnings;
  }

  private TextProblem warning(RRsetChange target, RecordTarget user) {
    var type = RecordTypes.name(target.type());
    var message =
        "%s %s stays although the file omits it, because %s %s needs it until its timed change has ended"
            .formatted(target.owner(), type, user.owner(), RecordTypes.name(user.type()));
    return FindingCode.TIMED_CHANGE
        .about(target.owner(), target.type(), message)
        .setZone(current.id().toString())
        .setAdvice("repeat the import after that")
        .build();
  }

  /// Returns the changes that restore the address records or the alias of a name, if the file has
  /// neither.
  private List<RRsetChange> omittedHostRecords(DomainName name) {
    var omitted = new ArrayList<RRsetChange>();
    if (name.isAtOrBelow(current.origin())) {
      var inFile = DerivedData.authored(text, name, lookup).keySet();
      DerivedData.authored(current, name, lookup)
          .forEach((type, data) -> {
            boolean fits =
                type == RrType.CNAME
                    ? inFile.isEmpty()
                    : inFile.stream().noneMatch(TimedRRset::isHostType);
            if (TimedRRset.isHostType(type)
                && fits
                && !DynamicMarks.has(current, name, type)
                && !OverlayRules.isInherited(current, name, type)) {
              omitted.add(new RRsetChange(name, type, null, data));
            }
          });
    }
    return omitted;
  }
}
