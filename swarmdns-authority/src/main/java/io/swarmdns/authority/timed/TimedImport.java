package io.swarmdns.authority.timed;

import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Decides what the import of a zone file does to the RRsets of timed changes. Their records and
/// TTLs stay, so that the file can have the new records at any time before the switch, and a
/// mistake in the file publishes nothing early. The caller must keep both versions alive during the
/// constructor.
public final class TimedImport {
  private static final int WARNINGS_MAX = 20;
  private static final int NAMED_MAX = 5;

  private final ZoneVersion text;
  private final ZoneVersion current;
  private final OwnerLookup lookup;
  private final Map<UpdatedRRsets.Key, RRsetChange> kept = new LinkedHashMap<>();
  private final List<TextProblem> warnings = new ArrayList<>();
  private int deferred;

  /// @param text the content of the file
  /// @param isForeign selects the RRsets that the import leaves unchanged for other reasons
  public TimedImport(
      ZoneVersion text,
      ZoneVersion current,
      BiPredicate<DomainName, Integer> isForeign,
      NameHash hasher) {
    this.text = text;
    this.current = current;
    lookup = new OwnerLookup(hasher);
    for (var change : TimedNotes.changes(current.notes())) {
      if (!change.isStopped()) {
        var rrsets =
            change.rrsets().stream().filter(it -> !isForeign.test(it.owner(), it.type())).toList();
        warnings.add(warning(change, rrsets).build());
        rrsets.forEach(rrset -> keep(change, rrset));
      }
    }
  }

  private @Nullable RRsetData read(ZoneVersion zone, TimedRRset rrset) {
    return DerivedData.authored(zone, rrset.owner(), lookup).get(rrset.type());
  }

  private void keep(TimedChange change, TimedRRset rrset) {
    var inFile = read(text, rrset);
    var served = read(current, rrset);
    var earlier = kept.get(rrset.key());
    var next = earlier == null ? inFile : earlier.after();
    if (rrset.isPartial() && change.isStarted()) {
      next =
          withServedRecords(rrset, rrset.transition(next, rrset.before(), rrset.after()), served);
    } else if (rrset.isPartial() && !change.isTemporary()) {
      next = withServedRecords(rrset, next, served);
    } else if (!rrset.isPartial() && isUntouched(change, rrset)) {
      next = served;
    }
    kept.put(rrset.key(), new RRsetChange(rrset.owner(), rrset.type(), inFile, next));
  }

  private boolean isUntouched(TimedChange change, TimedRRset rrset) {
    return rrset.isSame(read(current, rrset), change.expected(rrset));
  }

  /// Keeps each of the change's own records present or absent, as it is now.
  private static @Nullable RRsetData withServedRecords(
      TimedRRset rrset, @Nullable RRsetData data, @Nullable RRsetData served) {
    var own = rrset.ownRecords();
    var records = new ArrayList<>(rrset.without(data, own));
    records.addAll(rrset.without(own, new RRsetData(0, rrset.without(own, served))));
    var like = data == null ? served : data;
    return records.isEmpty() || like == null
        ? null
        : RRsetData.of(rrset.type(), like.ttlSeconds(), records);
  }

  private boolean hasNewData(TimedRRset rrset) {
    var inFile = read(text, rrset);
    return rrset.isPartial()
        ? rrset.without(rrset.after(), inFile).isEmpty() && !rrset.overlap(inFile, rrset.before())
        : rrset.isSame(inFile, rrset.after());
  }

  /// The file of an overlay may omit an inherited RRset.
  private boolean isLeftToBase(TimedRRset rrset) {
    return rrset.stored().getInherited() && read(text, rrset) == null;
  }

  /// Whether the file has data that the change does not lead to.
  private boolean hasOtherData(TimedChange change, TimedRRset rrset) {
    var inFile = read(text, rrset);
    return !rrset.isPartial()
        && isUntouched(change, rrset)
        && !isLeftToBase(rrset)
        && !rrset.isSame(inFile, rrset.before())
        && !(hasNewData(rrset) && (change.isStarted() || !change.isTemporary()))
        && !rrset.isSame(inFile, change.expected(rrset));
  }

  /// Whether the import writes an RRset that another writer has taken from the change.
  private boolean isOverwritten(TimedChange change, TimedRRset rrset) {
    return !rrset.isPartial()
        && !isUntouched(change, rrset)
        && !rrset.isSame(read(text, rrset), read(current, rrset));
  }

  private TextProblem.Builder warning(TimedChange change, List<TimedRRset> rrsets) {
    var others = rrsets.stream().filter(rrset -> hasOtherData(change, rrset)).toList();
    if (!others.isEmpty()) {
      deferred += others.size();
      return about(change, others, ", so the file's other records or TTL are not imported")
          .setAdvice(
              "correct the file, or repeat the import after the change has ended; see swarmctl change list "
                  + current.id());
    }
    var overwritten = rrsets.stream().filter(rrset -> isOverwritten(change, rrset)).toList();
    if (!overwritten.isEmpty()) {
      return about(change, overwritten, ", but was changed since, so the file's data applies now")
          .setAdvice("see swarmctl change list " + current.id());
    }
    var missing = rrsets.stream().filter(rrset -> !hasNewData(rrset)).toList();
    if (!change.isTemporary() && !missing.isEmpty()) {
      return about(change, missing, ", whose new records are not in the file")
          .setAdvice(
              "also put the new records into the file and into Git, or a later import will revert them");
    }
    var declared =
        rrsets.stream().filter(rrset -> hasNewData(rrset) && !isLeftToBase(rrset)).toList();
    if (change.isTemporary() && change.isStarted() && !declared.isEmpty()) {
      deferred += declared.size();
      return about(change, declared, ", which will be reverted although the file has this state")
          .setAdvice(
              "to keep it, run: swarmctl change confirm %s %s"
                  .formatted(current.id(), change.id()));
    }
    return about(change, change.rrsets(), ", which the import leaves alone").setInformational(true);
  }

  private TextProblem.Builder about(
      TimedChange change, List<TimedRRset> rrsets, String consequence) {
    var message = "%s has %s%s".formatted(rrsets.getFirst(), change, consequence);
    if (rrsets.size() > 1) {
      var named = rrsets.stream().skip(1).limit(NAMED_MAX).map(TimedRRset::toString).toList();
      int more = rrsets.size() - 1 - named.size();
      message += "; this also applies to " + String.join(", ", named);
      message += more == 0 ? "" : " and " + more + " more";
    }
    return TimedWarnings.about(current, rrsets.getFirst(), message);
  }

  /// Returns the changes from the file's data to the data that stays.
  public List<RRsetChange> changes() {
    return kept.values().stream().filter(it -> !Objects.equals(it.before(), it.after())).toList();
  }

  /// The number of RRsets whose other data in the file is not imported.
  public int deferredRRsets() {
    return deferred;
  }

  /// Names each timed change, with those that need attention first.
  public List<TextProblem> warnings() {
    var all = new ArrayList<>(warnings);
    all.sort(Comparator.comparing(TextProblem::getInformational));
    if (all.size() <= WARNINGS_MAX) {
      return all;
    }
    var message =
        "%,d further timed changes are not named; see swarmctl change list %s"
            .formatted(all.size() - WARNINGS_MAX, current.id());
    var rest = all.get(WARNINGS_MAX).toBuilder().clearOwner().clearType().clearAdvice();
    all.set(WARNINGS_MAX, rest.setMessage(message).build());
    return all.subList(0, WARNINGS_MAX + 1);
  }
}
