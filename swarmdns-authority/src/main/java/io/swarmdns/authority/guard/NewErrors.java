package io.swarmdns.authority.guard;

import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.GuardServices.OtherRecords;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.proto.NameLookupReply.TargetState;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.check.MissingDots;
import io.swarmdns.zone.check.StoredZoneChecks;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the errors that a change gives to existing answers. The first pass keeps the states of the
/// names in both versions of the zone, so that a worker can finish the checks with other zones
/// after the proposal is gone.
public final class NewErrors {

  private final DomainName origin;
  private final MissingDots missingDots;
  private final List<RRsetChange> suspects = new ArrayList<>();
  private final Map<DomainName, TargetState> namesBefore = new HashMap<>();
  private final Map<DomainName, TargetState> namesAfter = new HashMap<>();
  private final Map<RRsetChange, List<RecordTarget>> newPoolHosts = new HashMap<>();
  private final Set<AnswerEffect> hiddenHosts = new LinkedHashSet<>();
  private int foreignLookups;

  NewErrors(DomainName origin) {
    this.origin = origin;
    missingDots = new MissingDots(origin);
  }

  /// Whether a change could break an existing answer. A new DS RRset affects the delegation, and a
  /// new alias may replace addresses.
  static boolean arePossible(RRsetChange change) {
    int type = change.type();
    return change.after() != null
        && (type == RrType.DS
            || type == RrType.CNAME
            || RrType.isPseudo(type)
            || (change.before() != null && RecordTarget.hasTargets(type)));
  }

  /// Keeps a change for [#find], unless the zone alone shows that it causes no error.
  void add(GroupContents state, RRsetChange change, ZoneAnswers before, ZoneAnswers after) {
    if (!arePossible(change) || !before.names.exists(change.owner()) || isFull()) {
      return;
    }
    if (RrType.isPseudo(change.type())) {
      addPoolHosts(change, before.zone, after.zone);
    }
    int earlier = foreignLookups;
    var old = new RRsetErrors(name -> read(state, before, name, namesBefore));
    var next = new RRsetErrors(name -> read(state, after, name, namesAfter));
    boolean changesSpf = changesSpf(change, old, next);
    if (newError(change, old, next).isPresent() || changesSpf || foreignLookups > earlier) {
      suspects.add(change);
    }
  }

  private void addPoolHosts(RRsetChange change, ZoneVersion before, ZoneVersion after) {
    var old = poolHosts(before, change.owner()).map(RecordTarget::target).toList();
    newPoolHosts.put(
        change,
        poolHosts(after, change.owner()).filter(host -> !old.contains(host.target())).toList());
  }

  private static Stream<RecordTarget> poolHosts(ZoneVersion zone, DomainName owner) {
    return SourceRecord.at(zone, owner).stream()
        .flatMap(source -> RecordTarget.inPools(zone, source).stream());
  }

  /// Keeps a name that loses the addresses of a wildcard. The wildcard's usage does not show
  /// whether the name is queried, but another record may need the name.
  void addHiddenHost(AnswerEffect loss) {
    hiddenHosts.add(
        loss.toBuilder()
            .clearExempt()
            .clearWildcard()
            .setError("it no longer matches " + loss.getWildcard())
            .build());
  }

  private boolean isFull() {
    return suspects.size() >= AnswerDiff.LOSSES_MAX;
  }

  /// Returns the reasons why errors may be missed.
  List<String> limits() {
    return isFull()
        ? List.of(
            "only the first "
                + AnswerDiff.LOSSES_MAX
                + " changed RRsets with targets were checked for new errors")
        : List.of();
  }

  private TargetState read(
      GroupContents state,
      ZoneAnswers version,
      DomainName name,
      Map<DomainName, TargetState> known) {
    var holder = ZoneNeighbours.closest(state, version.zone.id(), name);
    if (holder.equals(Optional.of(version.zone.id()))) {
      return known.computeIfAbsent(name, _ -> TargetStates.of(version.names, name));
    }
    foreignLookups += holder.isPresent() ? 1 : 0;
    return TargetState.getDefaultInstance();
  }

  /// Returns the RRsets for which [#find] may report an error.
  Stream<RRsetKey> candidates() {
    return Stream.concat(
            suspects.stream().map(change -> AnswerDiff.broken(change, "")), hiddenHosts.stream())
        .map(ChangeImpact::usageKey);
  }

  /// Returns the broken answers. Blocks.
  List<AnswerEffect> find(OtherRecords others) {
    var before = withFallback(namesBefore, others);
    var after = withFallback(namesAfter, others);
    var broken = new ArrayList<>(hiddenHosts);
    suspects.forEach(change ->
        newError(change, before, after)
            .ifPresent(error -> broken.add(AnswerDiff.broken(change, error))));
    var policies =
        suspects.stream()
            .filter(change -> changesSpf(change, before, after))
            .map(RRsetChange::owner)
            .toList();
    for (var includer : includers(policies, others)) {
      var name = DomainName.parse(includer.getOwner());
      var error = after.ofSpf(name, spf(after, name));
      if (error.isPresent() && before.ofSpf(name, spf(before, name)).isEmpty()) {
        // The owner of another zone must not be able to block a change.
        boolean isForeign = !ZoneId.parse(includer.getZone()).origin().equals(origin);
        broken.add(
            AnswerDiff.broken(new RRsetChange(name, RrType.TXT, null, null), error.get())
                .toBuilder()
                .setExempt(isForeign)
                .build());
      }
    }
    return broken;
  }

  /// A longer chain of includes has already exceeded the limit on lookups.
  private static Set<NameReference> includers(List<DomainName> policies, OtherRecords others) {
    var all = new LinkedHashSet<NameReference>();
    var open = policies;
    for (int depth = 0; depth < RRsetErrors.HOPS_MAX && !open.isEmpty(); depth++) {
      var found =
          others.spfReferrers().apply(open).stream().filter(each -> !all.contains(each)).toList();
      all.addAll(found);
      open = found.stream().map(each -> DomainName.parse(each.getOwner())).distinct().toList();
    }
    return all;
  }

  private static RRsetErrors withFallback(Map<DomainName, TargetState> known, OtherRecords others) {
    return new RRsetErrors(
        name -> Objects.requireNonNullElseGet(known.get(name), () -> others.names().apply(name)));
  }

  private static List<String> spf(RRsetErrors version, DomainName name) {
    return version.names().apply(name).getSpfList();
  }

  private static boolean changesSpf(RRsetChange change, RRsetErrors before, RRsetErrors after) {
    return change.type() == RrType.TXT
        && !spf(before, change.owner()).equals(spf(after, change.owner()));
  }

  private Optional<String> newError(RRsetChange change, RRsetErrors before, RRsetErrors after) {
    var errors = errors(change, change.after(), after);
    errors.keySet().removeAll(errors(change, change.before(), before).keySet());
    for (var host : newPoolHosts.getOrDefault(change, List.of())) {
      after.ofTarget(host).ifPresent(error -> errors.putIfAbsent("", error));
    }
    return errors.values().stream().findFirst().or(() -> lostPurpose(change, before, after));
  }

  /// Finds an answer that stays valid, but loses its address, service or mail policy.
  private static Optional<String> lostPurpose(
      RRsetChange change, RRsetErrors before, RRsetErrors after) {
    var owner = change.owner();
    int type = change.type();
    if (type == RrType.MX || type == RrType.SRV) {
      return Optional.of("the target '.' declares that the service does not exist")
          .filter(_ -> hasTarget(change, change.before()) && !hasTarget(change, change.after()));
    }
    if (changesSpf(change, before, after) && spf(after, owner).isEmpty()) {
      return Optional.of("the name loses its SPF record");
    }
    if (type != RrType.TXT && type != RrType.CNAME) {
      return Optional.empty();
    }
    var old = before.end(owner);
    var next = after.end(owner);
    boolean isAnswered = next.getKind() == Kind.ADDRESS || next.getKind() == Kind.NO_ADDRESS;
    boolean isDmarcName = owner.toString().startsWith("_dmarc.");
    if (old.getDmarc()
        && (type == RrType.TXT || isDmarcName)
        && isAnswered
        && next.getDetailed()
        && !next.getDmarc()) {
      return Optional.of("the name loses its DMARC record");
    }
    if (type == RrType.TXT || ZoneAnswers.isUnderscored(owner) || old.getKind() != Kind.ADDRESS) {
      return Optional.empty();
    }
    if (next.getKind() == Kind.NO_ADDRESS) {
      return Optional.of("the new target has no A or AAAA record");
    }
    return Optional.of("the new target has no A record")
        .filter(_ -> next.getIpv6Only() && !old.getIpv6Only());
  }

  private static boolean hasTarget(RRsetChange change, @Nullable RRsetData data) {
    return data != null
        && !RecordTarget.all(change.owner(), change.type(), data.records()).isEmpty();
  }

  /// Returns the errors by their subject, so that an existing error is recognized even if its text
  /// changes.
  private Map<String, String> errors(
      RRsetChange change, @Nullable RRsetData data, RRsetErrors checks) {
    var errors = new LinkedHashMap<String, String>();
    if (data == null) {
      return errors;
    }
    var owner = change.owner();
    int type = change.type();
    var records = data.records();
    for (var record : RecordTarget.all(owner, type, records)) {
      var target = record.target();
      // A wildcard can answer for such a name.
      var doubled =
          Optional.of("the target " + target + " ends in the zone's name twice")
              .filter(_ -> missingDots.isIn(target));
      checks
          .ofTarget(record)
          .or(() -> doubled)
          .ifPresent(error -> errors.put(target.toString(), error));
    }
    var ofRRset =
        switch (type) {
          case RrType.DS -> checks.ofDs(owner, records);
          case RrType.MX -> StoredZoneChecks.mailError(origin, owner, type, records);
          case RrType.TXT ->
              StoredZoneChecks.mailError(origin, owner, type, records)
                  .or(() -> checks.ofIncludes(owner, records));
          default -> Optional.<String>empty();
        };
    ofRRset.ifPresent(error -> errors.put("", error));
    return errors;
  }
}
