package io.swarmdns.authority.guard;

import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.canonical.AuthoredDiff;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Computes the [ChangeImpact] of one change. The caller keeps both versions alive. Not
/// thread-safe.
public final class ImpactAnalysis {
  /// A change may remove the additions of this period although they are in use, as an undo does.
  private static final Duration REVERSIBLE = Duration.ofHours(1);

  private static final Duration CHALLENGE_AGE_MAX = Duration.ofDays(1);

  private final GroupContents state;
  private final PlannedZones plan;
  private final GuardCheck check;
  private final ZoneAnswers before;
  private final Optional<ZoneAnswers> after;
  private final AnswerDiff answers;
  private final Set<String> locked = new TreeSet<>();

  private final DeletionCounter deletions;
  private final Suspects suspects = new Suspects();

  /// The zone that answers after the change, which is not another zone even if it is a new child.
  private final Optional<ZoneId> successor;

  private final boolean seeksErrors;
  private int cachedSeconds;

  /// @param plan all zones of the request
  /// @param next the zone's next version, or a new zone below it; null if the zone is deleted
  /// @param othersMax the number of added or changed answers to list
  public ImpactAnalysis(
      GroupContents state,
      PlannedZones plan,
      GuardCheck check,
      ZoneVersion current,
      @Nullable ZoneVersion next,
      int othersMax) {
    this.state = state;
    this.plan = plan;
    this.check = check;
    successor = Optional.ofNullable(next).map(ZoneVersion::id);
    before = answersOf(current, Side.BEFORE);
    after = Optional.ofNullable(next).map(zone -> answersOf(zone, Side.AFTER));
    answers = new AnswerDiff(before, after, this::isInOtherZone, othersMax);
    deletions = new DeletionCounter(state, check, current);

    seeksErrors = othersMax > 0 || check.applies(Guard.IN_USE);
  }

  /// Returns the zone that has answered for the names of a new zone so far, which can be in another
  /// view.
  public static Optional<ZoneId> parent(GroupContents state, ZoneVersion child) {
    return ViewSettings.views(state.clusterSettings())
        .closest(
            child.id().view(),
            child.origin(),
            id -> !id.equals(child.id()) && state.existsInAnyGroup(id))
        .filter(parent -> !child.isPrivate() || state.clusterSettings().isPrivate(parent));
  }

  /// Whether the changes obviously pass all guards, as most additions do.
  public static boolean isHarmless(
      Protection protection,
      ZoneVersion before,
      ZoneVersion after,
      List<RRsetChange> changes,
      OwnerLookup lookup) {
    var origin = before.origin();
    for (var change : changes) {
      if (isAuthored(change, origin)) {
        var parent = change.owner().equals(origin) ? origin : change.owner().parent().orElseThrow();
        if (!AnswerDiff.isHarmless(change)
            || protection.isLocked(change.owner(), change.type())
            || lookup.find(before, parent) == 0
            || Suspects.mayCauseError(change)
            || leavesWildcard(before, change.owner(), parent, lookup)) {
          return false;
        }
      }
    }
    return !Placeholders.isSuspended(after);
  }

  private static boolean leavesWildcard(
      ZoneVersion zone, DomainName name, DomainName parent, OwnerLookup lookup) {
    return lookup.find(zone, name) == 0
        && lookup.find(
                zone, DomainName.parse(parent.equals(DomainName.ROOT) ? "*." : "*." + parent))
            != 0;
  }

  static boolean isAuthored(RRsetChange change, DomainName origin) {
    int type = change.type();
    return type != RrType.SOA
        && (NoteKind.isNote(type) || !Objects.equals(change.before(), change.after()))
        && (!NoteKind.isNote(type) || RrType.isPseudo(type))
        && !SigningPlan.isOurs(change, origin);
  }

  private ZoneAnswers answersOf(ZoneVersion zone, Side side) {
    return new ZoneAnswers(
        zone, state.hasher(), this::isInOtherZone, name -> isMissingElsewhere(name, side));
  }

  /// Whether another public zone that this node holds would answer NXDOMAIN for the name.
  private boolean isMissingElsewhere(DomainName name, Side side) {
    var own = check.protection().zone();
    var holder =
        name.upwards()
            .flatMap(origin -> Stream.of(own.withOrigin(origin), ZoneId.of(origin)))
            .filter(id -> plan.exists(id, side))
            .findFirst()
            .filter(id -> !id.equals(own) && id.isInDefaultView() && !plan.isPrivate(id));
    if (holder.filter(plan::isJudgedHere).isPresent()) {
      var planned = holder.flatMap(plan::find).flatMap(zone -> zone.version(side));
      return planned.filter(zone -> lacks(zone, name)).isPresent();
    }
    try (var zone = holder.flatMap(state::leaseInAnyGroup).orElse(null)) {
      return zone != null && lacks(zone.get(), name);
    }
  }

  private boolean lacks(ZoneVersion zone, DomainName name) {
    return !zone.isPrivate()
        && !Placeholders.isSuspended(zone)
        && new ZoneTargetLookup(zone, state.hasher()).match(name).kind()
            == ZoneTargetLookup.Match.Kind.MISSING;
  }

  /// A child zone that the request creates or deletes is judged separately.
  private boolean isInOtherZone(DomainName name) {
    return isInChild(name, id -> plan.exists(id, Side.BEFORE) || plan.exists(id, Side.AFTER));
  }

  private boolean isInChild(DomainName name, Predicate<ZoneId> exists) {
    var zone = check.protection().zone();
    return name.upwards()
        .takeWhile(each -> !each.equals(zone.origin()))
        .map(zone::withOrigin)
        .filter(child -> exists.test(child) && !successor.equals(Optional.of(child)))
        .anyMatch(child -> plan.isPrivate(zone) || !plan.isPrivate(child));
  }

  /// Takes time in proportion to the change.
  public ChangeImpact ofEdit(List<RRsetChange> changes) {
    DerivedData.authored(changes).forEach(this::add);
    return finish();
  }

  /// Reads both versions completely.
  public ChangeImpact ofWholeZone() {
    if (after.isEmpty()) {
      deletions.addWholeZone();
    } else if (after.get().zone.id().equals(before.zone.id())) {
      AuthoredDiff.each(
          before.zone,
          after.get().zone,
          state.hasher(),
          change -> {
            add(change);
            return true;
          });
    } else {
      compareSubtree(after.get().zone.origin());
      addMovedRecords(after.get().zone);
    }
    return finish();
  }

  /// A new zone that changes the records that it takes from its parent can give them new errors.
  private void addMovedRecords(ZoneVersion child) {
    var lookup = new OwnerLookup(state.hasher());
    var planned = plan.find(child.id()).filter(_ -> seeksErrors);
    for (var added : planned.map(PlannedZone::changes).orElse(List.of())) {
      var owner = added.owner();
      var old = DerivedData.authored(before.zone, owner, lookup).get(added.type());
      suspects.add(new RRsetChange(owner, added.type(), old, added.after()), before);
    }
  }

  private void add(RRsetChange change) {
    if (!isAuthored(change, before.zone.origin())) {
      return;
    }
    var old = change.before();
    cachedSeconds = Math.max(cachedSeconds, old == null ? 0 : old.ttlSeconds());
    deletions.add(change, after.orElseThrow());
    if (check.author().channel() == GuardedAuthor.Channel.TRANSFER) {
      return;
    }
    answers.add(change);
    if (seeksErrors) {
      addErrors(change);
    }
    if (check.protection().isLocked(change.owner(), change.type())) {
      locked.add(Protection.lock(change.owner(), change.type()));
    }
    if (old == null && (change.type() == RrType.NS || change.type() == RrType.DNAME)) {
      addLocksBelow(
          change.owner(), (owner, _) -> !after.orElseThrow().names.match(owner).answers());
    }
  }

  private void addErrors(RRsetChange change) {
    var owner = change.owner();
    suspects.add(change, before);
    if (!AcmeRecords.isChallengeName(owner)) {
      owner.upwards().takeWhile(name -> !before.names.exists(name)).forEach(this::addHiddenHost);
    }
    // The answers of this cluster stay the same, because they come from the child zone.
    if (change.type() == RrType.NS
        && change.after() == null
        && isInChild(owner, id -> plan.exists(id, Side.AFTER))) {
      var loss = ChangeImpact.broken(change, "the child zone is no longer delegated");
      answers.losses.put(ChangeImpact.usageKey(loss), loss);
    }
  }

  private void addHiddenHost(DomainName newName) {
    for (var type : List.of("A", "AAAA", "CNAME")) {
      var loss =
          answers.losses.get(
              RRsetKey.newBuilder().setOwner(newName.toString()).setType(type).build());
      if (loss != null
          && !loss.getWildcard().isEmpty()
          && before.isHost(newName)
          && !after.orElseThrow().isHost(newName)) {
        suspects.addHiddenHost(loss);
      }
    }
  }

  /// Selects the losses whose RRsets, or the source records behind them, were added within a
  /// period.
  private Set<RRsetKey> addedWithin(Duration period, Predicate<RRsetKey> isCandidate) {
    var candidates = answers.losses.keySet().stream().filter(isCandidate).toList();
    if (candidates.isEmpty() || !seeksErrors) {
      return Set.of();
    }
    var recent = new RecentChanges(state, before.zone.id(), check.nowMillis() - period.toMillis());
    var added = new HashSet<RRsetKey>();
    for (var rrset : candidates) {
      var owner = DomainName.parse(rrset.getOwner());
      int type = RecordTypes.parse(rrset.getType()).orElseThrow();
      var source = SourceRecord.at(before.zone, owner).filter(it -> it.covers(type));
      if (recent.wasAdded(owner, source.map(SourceRecord::type).orElse(type))) {
        added.add(rrset);
      }
    }
    return added;
  }

  private Set<RRsetKey> recentAdditions() {
    var added = new HashSet<>(addedWithin(REVERSIBLE, _ -> true));
    if (!added.isEmpty()) {
      var recent =
          new RecentChanges(state, before.zone.id(), check.nowMillis() - REVERSIBLE.toMillis());
      added.removeIf(rrset -> losesWildcardAnswer(rrset, recent));
    }
    return added;
  }

  /// Whether a wildcard gave the answer before the name was added, and will not give it again.
  private boolean losesWildcardAnswer(RRsetKey rrset, RecentChanges recent) {
    var owner = DomainName.parse(rrset.getOwner());
    int type = RecordTypes.parse(rrset.getType()).orElseThrow();
    var types = DerivedData.authored(before.zone, owner, new OwnerLookup(state.hasher())).keySet();
    boolean isOldName =
        types.stream()
            .anyMatch(each ->
                !SigningPlan.isOurs(each, /* atApex= */ false) && !recent.wasAdded(owner, each));
    if (isOldName || after.filter(zone -> zone.names.exists(owner)).isEmpty()) {
      return false;
    }
    return owner
        .upwards()
        .skip(1)
        .takeWhile(above -> above.isAtOrBelow(before.zone.origin()))
        .flatMap(above -> Dependencies.below(above).stream())
        .map(before::rrsets)
        .anyMatch(wildcard -> wildcard.containsKey(type) || wildcard.containsKey(RrType.CNAME));
  }

  private void compareSubtree(DomainName top) {
    answers.addSubtree(top);
    if (after
        .filter(next -> next.zone.isOverlay() && !next.zone.id().equals(before.zone.id()))
        .isPresent()) {
      return; // An overlay exists to override records, and has its own locks.
    }
    var lookup = new OwnerLookup(state.hasher());
    var served = after.map(it -> it.zone).filter(zone -> !Placeholders.isSuspended(zone));
    addLocksBelow(
        top,
        (owner, lock) ->
            DerivedData.authored(before.zone, owner, lookup).entrySet().stream()
                .filter(rrset -> Protection.lock(owner, rrset.getKey()).equals(lock))
                .anyMatch(rrset ->
                    served.isEmpty()
                        || !DerivedData.authored(served.get(), owner, lookup)
                            .entrySet()
                            .contains(rrset)));
  }

  private void addLocksBelow(DomainName top, BiPredicate<DomainName, String> isAffected) {
    for (var lock : check.protection().own().getLocksList()) {
      var owner = DomainName.parse(lock.substring(0, lock.lastIndexOf(' ')));
      if (owner.isAtOrBelow(top) && isAffected.test(owner, lock)) {
        locked.add(lock);
      }
    }
  }

  private ChangeImpact finish() {
    if (after.isEmpty()
        || Placeholders.isSuspended(before.zone) != Placeholders.isSuspended(after.get().zone)) {
      compareSubtree(after.orElse(before).zone.origin());
    }
    var recentAdditions = recentAdditions();
    var youngTexts =
        addedWithin(
            CHALLENGE_AGE_MAX,
            rrset ->
                rrset.getType().equals("TXT")
                    && !AcmeRecords.isChallengeName(DomainName.parse(rrset.getOwner())));
    for (var rrset : youngTexts) {
      var texts = before.names.records(DomainName.parse(rrset.getOwner()), RrType.TXT);
      // The CNAME record of a delegated challenge can be outside the cluster.
      if (AcmeRecords.hasOnlyDigests(texts)) {
        answers.losses.computeIfPresent(
            rrset, (_, loss) -> loss.toBuilder().setExempt(true).build());
      }
    }
    return new ChangeImpact(
        List.copyOf(answers.losses.values()),
        List.copyOf(answers.others.values()),
        List.copyOf(locked),
        deletions.result(),
        suspects.changes,
        List.copyOf(suspects.hiddenHosts),
        youngTexts,
        recentAdditions,
        cachedSeconds,
        suspects.limits());
  }
}
