package io.swarmdns.authority.timed;

import io.swarmdns.authority.guard.AcmeRecords;
import io.swarmdns.authority.timed.TimedChange.Step;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Computes the edits that create, advance, stop and end timed changes, from one version of a zone.
/// The `before` of each returned change is the condition of the edit. The caller must hold a lease
/// on the version. Not thread-safe.
public final class TimedSteps {
  private final ZoneVersion zone;
  private final NameHash hasher;
  private final OwnerLookup lookup;

  public TimedSteps(ZoneVersion zone, NameHash hasher) {
    this.zone = zone;
    this.hasher = hasher;
    lookup = new OwnerLookup(hasher);
  }

  /// Returns why the next step would overwrite another writer's later change, or take away more
  /// than the change has added.
  public Optional<String> conflict(TimedChange change) {
    if (change.nextStep() == Step.RESTORE_TTL) {
      return conflict(change, rrset -> hasOtherTtl(change, rrset));
    }
    return change.isStarted()
        ? revertConflict(change).or(() -> emptiedRRset(change))
        : conflict(change, rrset -> preventsSwitch(change, rrset));
  }

  /// Returns why a revert would overwrite another writer's later change, if it would.
  public Optional<String> revertConflict(TimedChange change) {
    return conflict(change, rrset -> isChangedByOthers(change, rrset, rrset.before()));
  }

  /// Returns why a revert would empty an RRset that existed before the change, if it would.
  public Optional<String> emptiedRRset(TimedChange change) {
    return change.rrsets().stream()
        .filter(this::isEmptiedByRevert)
        .findFirst()
        .map(rrset ->
            "the revert would delete %s, whose other records were removed in the meantime"
                .formatted(rrset));
  }

  /// Version 0.3.0 also stores `before` if the RRset had only ACME challenges.
  private boolean isEmptiedByRevert(TimedRRset rrset) {
    var current = current(rrset);
    return rrset.isPartial()
        && rrset.before() != null
        && current != null
        && rrset.transition(current, rrset.after(), rrset.before()) == null
        && !isChallenge(rrset, List.of());
  }

  private static boolean isChallenge(TimedRRset rrset, List<byte[]> records) {
    return rrset.type() == RrType.TXT && AcmeRecords.areChallenges(rrset.owner(), records);
  }

  private Optional<String> conflict(TimedChange change, Predicate<TimedRRset> isChanged) {
    return change.rrsets().stream()
        .filter(isChanged)
        .findFirst()
        .map(rrset -> rrset + " was changed in the meantime");
  }

  private boolean preventsSwitch(TimedChange change, TimedRRset rrset) {
    if (!change.isTemporary()) {
      return isChangedByOthers(change, rrset, rrset.after());
    }
    // If others have made the same change, the revert would undo their change.
    var current = current(rrset);
    return rrset.isPartial()
        ? rrset.overlap(current, rrset.after()) || !rrset.without(rrset.before(), current).isEmpty()
        : !rrset.isSame(current, change.expected(rrset));
  }

  /// An RRset that others have already given the target data is no obstacle.
  private boolean isChangedByOthers(
      TimedChange change, TimedRRset rrset, @Nullable RRsetData target) {
    var current = current(rrset);
    return !rrset.isPartial()
        && !rrset.isSame(current, change.expected(rrset))
        && !rrset.isSame(current, target)
        && !rrset.isSame(current, change.lowered(target));
  }

  private boolean hasOtherTtl(TimedChange change, TimedRRset rrset) {
    var current = current(rrset);
    var after = rrset.after();
    return after != null
        && change.exceedsLoweredTtl(after)
        && (current == null
            || (current.ttlSeconds() != after.ttlSeconds()
                && current.ttlSeconds() != change.header().getLowerTtlSeconds()));
  }

  /// Stores a new change, and leaves the records unchanged.
  public List<RRsetChange> store(TimedChange change) {
    return edit(change, Optional.of(change), this::current);
  }

  /// Runs the next step, which must have no [#conflict].
  public List<RRsetChange> advance(TimedChange change) {
    return switch (change.nextStep()) {
      case LOWER_TTL -> edit(change, change.advanced(), rrset -> change.lowered(current(rrset)));
      case SWITCH -> switchRecords(change);
      case REVERT -> revert(change);
      case RESTORE_TTL -> confirm(change);
    };
  }

  /// Returns the change as [#advance] stores it; empty if its next step is the last one.
  public Optional<TimedChange> advanced(TimedChange change) {
    if (change.nextStep() != Step.SWITCH) {
      return change.advanced();
    }
    var rrsets = change.rrsets().stream().map(this::asSwitched).toList();
    return withPresentTtls(change).advanced().map(next -> new TimedChange(next.header(), rrsets));
  }

  /// Postpones the expiry of the old answers if these now have a longer TTL.
  public TimedChange withPresentTtls(TimedChange change) {
    return change.isStarted()
        ? change
        : change.cachedAtLeast(new OldAnswers(zone, hasher, change.rrsets()).seconds());
  }

  /// Records whether an addition joins lasting records, which must not be gone when it is reverted.
  private TimedRRset asSwitched(TimedRRset rrset) {
    if (!rrset.isPartial() || !rrset.isAddition()) {
      return rrset;
    }
    var current = current(rrset);
    if (current == null || !hasLastingRecords(rrset, current)) {
      return new TimedRRset(
          rrset.owner(), rrset.type(), rrset.stored().toBuilder().clearBefore().build());
    }
    return rrset.before() == null ? rrset.joined(current.ttlSeconds()) : rrset;
  }

  /// The records of another temporary change count only if that change has joined lasting records.
  private boolean hasLastingRecords(TimedRRset rrset, RRsetData current) {
    var lasting = current.records();
    for (var other : TimedNotes.parts(zone.notes(), rrset.key())) {
      var part = other.rrsets().getFirst();
      if (other.isStarted() && other.isTemporary() && part.before() == null) {
        lasting = part.without(new RRsetData(0, lasting), part.after());
      }
    }
    return !lasting.isEmpty() && !isChallenge(rrset, lasting);
  }

  private List<RRsetChange> switchRecords(TimedChange change) {
    var changes = new ArrayList<>(TimedNotes.writes(zone.notes(), change, advanced(change)));
    for (var rrset : change.rrsets()) {
      var next = rrset.transition(current(rrset), rrset.before(), change.lowered(rrset.after()));
      if (!rrset.isSame(current(rrset), next)) {
        changes.add(write(rrset, next, change.isTemporary() && isDynamic(rrset)));
        if (rrset.stored().getRestricted() && rrset.overlap(next, rrset.before())) {
          // A restricted author's record stays restricted while it is a part of the RRset.
          changes.add(mark(rrset, NoteKind.RESTRICTED, SourceRecord.RESTRICTED));
        }
        if (change.isTemporary()) {
          keptComments(rrset, next).ifPresent(changes::add);
        }
      }
    }
    return changes;
  }

  /// The comment of a removed record would be dropped, unless the edit sets the comments itself.
  private Optional<RRsetChange> keptComments(TimedRRset rrset, @Nullable RRsetData next) {
    int type = NoteKind.COMMENTS.on(rrset.type());
    var comments = zone.notes().at(rrset.owner()).get(type);
    var current = current(rrset);
    boolean shrinks =
        current != null && next != null && next.records().size() < current.records().size();
    return comments != null && shrinks
        ? Optional.of(new RRsetChange(rrset.owner(), type, comments, comments))
        : Optional.empty();
  }

  private List<RRsetChange> revert(TimedChange change) {
    return edit(
        change,
        Optional.empty(),
        rrset -> rrset.transition(current(rrset), rrset.after(), rrset.before()));
  }

  /// Ends a change and keeps the present records.
  public List<RRsetChange> confirm(TimedChange change) {
    var changes = edit(change, Optional.empty(), rrset -> withRestoredTtl(change, rrset));
    return change.isStarted()
        ? changes.stream()
            .map(it -> NoteKind.TIMED.has(it.type()) ? withLastingRecords(it, change) : it)
            .toList()
        : changes;
  }

  /// The confirmed records count as lasting ones for the other additions to their RRset.
  private RRsetChange withLastingRecords(RRsetChange note, TimedChange confirmed) {
    return TimedNotes.adapted(
        note,
        other -> {
          var part = other.rrsets().getFirst();
          var current = current(part);
          boolean hasJoined =
              other.isStarted()
                  && part.before() == null
                  && current != null
                  && !isChallenge(part, current.records())
                  && confirmed.rrsets().stream()
                      .anyMatch(
                          it -> it.key().equals(part.key()) && it.overlap(current, it.after()));
          return hasJoined && current != null
              ? new TimedChange(other.header(), List.of(part.joined(current.ttlSeconds())))
              : other;
        });
  }

  /// Ends a change and reverts its steps. If it has started, it must have no [#revertConflict].
  public List<RRsetChange> cancel(TimedChange change) {
    return change.isStarted() ? revert(change) : confirm(change);
  }

  /// Marks a change as stopped, and restores its lowered TTL.
  public List<RRsetChange> stop(TimedChange change, String reason) {
    var stopped = change.stopped(reason).withRestoredTtl();
    return edit(change, Optional.of(stopped), rrset -> withRestoredTtl(change, rrset));
  }

  /// Like [#stop], but also removes the records that a started temporary change has added. An RRset
  /// that has replaced one of another type stays, because the name would otherwise have no records.
  public List<RRsetChange> stopWithoutAdditions(TimedChange change, String reason) {
    var replaced = new HashSet<DomainName>();
    change.rrsets().stream()
        .filter(rrset -> rrset.after() == null)
        .forEach(rrset -> replaced.add(rrset.owner()));
    return edit(
        change,
        Optional.of(change.stopped(reason).withRestoredTtl()),
        rrset ->
            rrset.isAddition()
                    && !replaced.contains(rrset.owner())
                    && !isEmptiedByRevert(rrset)
                    && !isChangedByOthers(change, rrset, rrset.before())
                ? rrset.transition(current(rrset), rrset.after(), rrset.before())
                : withRestoredTtl(change, rrset));
  }

  /// Marks a change as stopped, and leaves the records unchanged.
  public List<RRsetChange> hold(TimedChange change, String reason) {
    return store(change.stopped(reason));
  }

  /// A TTL that is still the lowered one is restored even if others have changed the records.
  @Nullable RRsetData withRestoredTtl(TimedChange change, TimedRRset rrset) {
    var current = current(rrset);
    var original = change.isStarted() ? rrset.after() : rrset.before();
    var expected = change.expected(rrset);
    return current != null
            && original != null
            && expected != null
            && expected.ttlSeconds() == current.ttlSeconds()
        ? new RRsetData(original.ttlSeconds(), current.records())
        : current;
  }

  /// Returns an edit after which the RRsets still belong to their former writers.
  private List<RRsetChange> edit(
      TimedChange change,
      Optional<TimedChange> stored,
      Function<TimedRRset, @Nullable RRsetData> target) {
    var changes = new ArrayList<>(TimedNotes.writes(zone.notes(), change, stored));
    for (var rrset : change.rrsets()) {
      var next = target.apply(rrset);
      if (!rrset.isSame(current(rrset), next)) {
        changes.addAll(writeBack(rrset, next));
      }
    }
    return changes;
  }

  /// Writes an RRset, and restores the marks that belong to its former records.
  List<RRsetChange> writeBack(TimedRRset rrset, @Nullable RRsetData next) {
    var changes = new ArrayList<RRsetChange>();
    changes.add(write(rrset, next, isDynamic(rrset)));
    if (next != null && isRestricted(rrset, next)) {
      changes.add(mark(rrset, NoteKind.RESTRICTED, SourceRecord.RESTRICTED));
    }
    if (zone.isOverlay() && rrset.stored().getInherited() && rrset.isSame(next, rrset.before())) {
      changes.add(mark(rrset, NoteKind.OVERRIDE, null));
    }
    return changes;
  }

  private boolean isDynamic(TimedRRset rrset) {
    return current(rrset) == null
        ? rrset.stored().getDynamic()
        : zone.updated().contains(rrset.owner(), rrset.type());
  }

  private boolean isRestricted(TimedRRset rrset, RRsetData next) {
    return RrType.isPseudo(rrset.type())
        && (rrset.isSame(next, rrset.before())
            ? rrset.stored().getRestricted()
            : zone.notes().at(rrset.owner()).containsKey(NoteKind.RESTRICTED.on(rrset.type())));
  }

  private RRsetChange write(TimedRRset rrset, @Nullable RRsetData next, boolean isDynamic) {
    var stored = DerivedData.rrsets(zone, rrset.owner(), lookup).get(rrset.type());
    return new RRsetChange(rrset.owner(), rrset.type(), stored, next, isDynamic);
  }

  private RRsetChange mark(TimedRRset rrset, NoteKind kind, @Nullable RRsetData next) {
    int type = kind.on(rrset.type());
    return new RRsetChange(rrset.owner(), type, zone.notes().at(rrset.owner()).get(type), next);
  }

  /// Returns the RRset as a zone file would list it.
  @Nullable RRsetData current(TimedRRset rrset) {
    return DerivedData.authored(zone, rrset.owner(), lookup).get(rrset.type());
  }
}
