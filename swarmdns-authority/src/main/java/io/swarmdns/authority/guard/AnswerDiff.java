package io.swarmdns.authority.guard;

import io.swarmdns.authority.guard.ZoneAnswers.Answer;
import io.swarmdns.authority.guard.ZoneAnswers.Result;
import io.swarmdns.authority.state.ZoneTargetLookup.Match;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.AnswerEffect.Outcome;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.text.RecordTypes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the answers that a change alters, by putting the affected questions to the old and the new
/// version. Aliases of an affected name are not listed, because their queries also count for that
/// name. Not thread-safe.
final class AnswerDiff {
  /// Bounds the memory and the lookups of usage.
  static final int LOSSES_MAX = 100_000;

  private final ZoneAnswers before;
  private final Optional<ZoneAnswers> after;
  private final Predicate<DomainName> isInOtherZone;
  private final int othersMax;

  final Map<RRsetKey, AnswerEffect> losses = new LinkedHashMap<>();
  final Map<RRsetKey, AnswerEffect> others = new LinkedHashMap<>();

  /// @param after empty if the zone is deleted
  /// @param othersMax the number of effects to collect that are not losses
  AnswerDiff(
      ZoneAnswers before,
      Optional<ZoneAnswers> after,
      Predicate<DomainName> isInOtherZone,
      int othersMax) {
    this.before = before;
    this.after = after;
    this.isInOtherZone = isInOtherZone;
    this.othersMax = othersMax;
  }

  /// Whether a change leaves an answer at its own name, and affects no name below it.
  static boolean isHarmless(RRsetChange change) {
    int type = change.type();
    return change.after() != null
        && type != RrType.CNAME
        && type != RrType.NS
        && type != RrType.DNAME
        && !RrType.isPseudo(type);
  }

  void add(RRsetChange change) {
    var owner = change.owner();
    var origin = before.zone.origin();
    boolean isCut = change.type() == RrType.NS && !owner.equals(origin);
    if (isCut || change.type() == RrType.DNAME) {
      addSubtree(owner);
    } else if (others.size() < othersMax || !isHarmless(change) || !before.names.exists(owner)) {
      compare(owner);
    }
    // An empty non-terminal hides a wildcard (RFC 4592 §2.2.2).
    owner
        .upwards()
        .skip(1)
        .takeWhile(name ->
            name.isAtOrBelow(origin)
                && before.names.exists(name) != after.orElseThrow().names.exists(name))
        .forEach(this::compare);
  }

  void addSubtree(DomainName top) {
    before.forEachAtOrBelow(top, this::compare);
    after
        .filter(_ -> others.size() < othersMax)
        .ifPresent(zone -> zone.forEachAtOrBelow(top, this::compare));
  }

  private void compare(DomainName name) {
    if (losses.size() > LOSSES_MAX || isInOtherZone.test(name)) {
      return;
    }
    var types = new TreeSet<>(before.types(name));
    boolean wasAlias = types.contains(RrType.CNAME);
    boolean wasHost = types.contains(RrType.A) || types.contains(RrType.AAAA);
    after.ifPresent(zone ->
        zone.types(name).stream()
            .filter(type -> !wasAlias && !(wasHost && type == RrType.CNAME))
            .forEach(types::add));
    for (int type : types) {
      effect(name, type)
          .ifPresent(effect -> {
            effect.setExempt(effect.getLost() && isExempt(effect, name, type));
            var key =
                RRsetKey.newBuilder().setOwner(effect.getName()).setType(effect.getType()).build();
            if (effect.getLost()) {
              losses.put(key, effect.build());
            } else if (others.size() < othersMax) {
              others.put(key, effect.build());
            }
          });
    }
  }

  /// The usage of a wildcard does not show which names are queried, so a name that leaves a
  /// wildcard causes only a warning.
  private static boolean isExempt(AnswerEffect.Builder effect, DomainName name, int type) {
    return (type == RrType.TXT && AcmeRecords.isChallengeName(name))
        || type == RrType.DS
        || !effect.getWildcard().isEmpty();
  }

  private Optional<AnswerEffect.Builder> effect(DomainName name, int type) {
    if (type == RrType.CNAME
        && AcmeRecords.isChallengeName(name)
        && before.rrsets(name).containsKey(type)) {
      return challengeAliasEffect(name);
    }
    var old = before.answer(name, type);
    var next =
        after
            .map(zone ->
                zone.answer(
                    name,
                    type == RrType.CNAME && old.result() == Result.DATA && losesIpv4(name, zone)
                        ? RrType.A
                        : type))
            .orElse(new Answer(Result.NO_ZONE, List.of(), name));
    boolean isReferred =
        old.result() == Result.REFERRAL && type != RrType.NS && next.result() != Result.DATA;
    if (next.result() == Result.NODATA && keepsOtherFamily(name, type)) {
      return Optional.empty();
    }
    var match = before.names.match(name);
    var outcome =
        isReferred
            ? glueOutcome(name, type)
            : outcome(name, type, old, next)
                .filter(_ -> next.result() == Result.NO_ZONE || !isAutomatic(name, type, next));
    return outcome.map(it ->
        AnswerEffect.newBuilder()
            .setName(name.toString())
            .setType(RecordTypes.name(type))
            .setOutcome(it)
            .setLost(it != Outcome.ADDED && it != Outcome.CHANGED)
            .setWildcard(
                match.kind() == Match.Kind.WILDCARD && it != Outcome.ADDED
                    ? match.owner().toString()
                    : "")
            .setTarget(
                next.result() == Result.DATA || next.end().equals(name)
                    ? ""
                    : next.end().toString())
            .setCachedSeconds(
                cachedSeconds(old, isReferred ? before.rrsets(name).get(type) : null)));
  }

  /// A stand-in claims both address families, although its source record may have only one.
  private boolean keepsOtherFamily(DomainName name, int type) {
    int other = type == RrType.A ? RrType.AAAA : RrType.A;
    return AliasFamilies.TYPES.contains(type)
        && before.isStandIn(name, type)
        && before.isStandIn(name, other)
        && after.orElseThrow().answer(name, other).result() == Result.DATA;
  }

  /// Whether a host's alias no longer leads to addresses, or only to IPv6 addresses.
  private boolean losesIpv4(DomainName name, ZoneAnswers next) {
    if (!before.isHost(name)) {
      return false;
    }
    return !next.isHost(name)
        || (before.answer(name, RrType.A).result() == Result.DATA
            && next.answer(name, RrType.AAAA).result() == Result.DATA
            && next.answer(name, RrType.A).result() != Result.DATA);
  }

  /// The target of such a record exists only during a challenge, so only the record itself can be
  /// lost.
  private Optional<AnswerEffect.Builder> challengeAliasEffect(DomainName name) {
    var old = Objects.requireNonNull(before.rrsets(name).get(RrType.CNAME));
    var next =
        after
            .filter(zone -> zone.names.match(name).answers())
            .map(zone -> zone.rrsets(name).get(RrType.CNAME));
    var loss =
        after
            .map(zone -> zone.names.exists(name) ? Outcome.NODATA : Outcome.NXDOMAIN)
            .orElse(Outcome.NO_ZONE);
    var effect =
        AnswerEffect.newBuilder()
            .setName(name.toString())
            .setType("CNAME")
            .setOutcome(next.isEmpty() ? loss : Outcome.CHANGED)
            .setLost(next.isEmpty())
            .setCachedSeconds(old.ttlSeconds());
    return Optional.of(effect).filter(_ -> !next.equals(Optional.of(old)));
  }

  private int cachedSeconds(Answer old, @Nullable RRsetData glue) {
    boolean isNegative = old.result() == Result.NXDOMAIN || old.result() == Result.NODATA;
    return Stream.concat(old.chain().stream(), Stream.ofNullable(glue))
        .mapToInt(RRsetData::ttlSeconds)
        .reduce(isNegative ? before.zone.negativeTtlSeconds() : 0, Math::max);
  }

  /// Whether only the serial or derived data differs. The preview of an import lacks derived data.
  private boolean isAutomatic(DomainName name, int type, Answer next) {
    var zone = after.orElseThrow().zone;
    return type == RrType.SOA
        || (next.result() == Result.DATA
            && SourceRecord.isDerived(before.zone, name, type)
            && SourceRecord.isDerived(zone, name, type)
            && keepsSource(name));
  }

  /// An unchanged source record keeps its restriction, which the preview of an import also lacks.
  private boolean keepsSource(DomainName name) {
    var old = SourceRecord.at(before.zone, name);
    var next = SourceRecord.at(after.orElseThrow().zone, name);
    return old.equals(next)
        || old.equals(
            next.map(it -> new SourceRecord(name, it.type(), it.data(), Reach.PUBLIC_ONLY)));
  }

  private Optional<Outcome> outcome(DomainName name, int type, Answer old, Answer next) {
    if (old.isSame(next)) {
      return Optional.empty();
    }
    if (!isAnswered(old, type)) {
      return Optional.of(Outcome.ADDED).filter(_ -> isAnswered(next, type));
    }
    return Optional.of(
        switch (next.result()) {
          case DATA ->
              fallsToWildcard(name) && !old.data().equals(next.data())
                  ? Outcome.WILDCARD
                  : Outcome.CHANGED;
          case REFERRAL -> old.result() == Result.REFERRAL ? Outcome.CHANGED : Outcome.REFERRAL;
          case NODATA -> Outcome.NODATA;
          case NXDOMAIN -> Outcome.NXDOMAIN;
          case NO_ZONE -> Outcome.NO_ZONE;
        });
  }

  private static boolean isAnswered(Answer answer, int type) {
    return answer.result() == Result.DATA
        || (answer.result() == Result.REFERRAL && type == RrType.NS);
  }

  private boolean fallsToWildcard(DomainName name) {
    return before.names.exists(name)
        && after.orElseThrow().names.match(name).kind() == Match.Kind.WILDCARD;
  }

  private Optional<Outcome> glueOutcome(DomainName name, int type) {
    var old = before.rrsets(name).get(type);
    if (old == null
        || !AliasFamilies.TYPES.contains(type)
        || after.filter(zone -> zone.needsGlue(name)).isEmpty()) {
      return Optional.empty();
    }
    var next = after.orElseThrow().rrsets(name).get(type);
    return old.equals(next)
        ? Optional.empty()
        : Optional.of(next == null ? Outcome.NO_GLUE : Outcome.CHANGED);
  }
}
