package io.swarmdns.admin.finding.guard;

import io.swarmdns.admin.finding.CheckFinding;
import io.swarmdns.admin.finding.FindingList;
import io.swarmdns.admin.finding.NewFindings;
import io.swarmdns.authority.guard.ChangeImpact;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.authority.guard.TargetStates;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.proto.NameLookupReply.TargetState;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.ZoneFinding;
import io.swarmdns.zone.check.MissingDots;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the existing answers of one zone that a request breaks: those with a new error, and those
/// that stay valid but lose their purpose. Blocks.
///
/// @param limits receives the reasons why errors may have been missed
record BrokenAnswers(NewFindings findings, PlannedZone zone, Collection<String> limits) {
  /// @param suspects the changes that may cause an error
  List<AnswerEffect> find(List<RRsetChange> suspects) {
    var result = findings.ofRRsets(zone, suspects);
    limits.addAll(result.limits());
    var errors = new LinkedHashMap<RRsetKey, ZoneFinding>();
    var includers = new ArrayList<ZoneFinding>();
    for (var error : result.newErrors()) {
      var message = error.message();
      boolean isOwn = message.getZone().equals(zone.id().toString());
      if (isOwn && !endsInHiddenZone(error)) {
        errors.putIfAbsent(key(message.getOwner(), message.getType()), message);
      } else if (!isOwn && !ZoneId.parse(message.getZone()).origin().equals(zone.id().origin())) {
        includers.add(message);
      }
    }
    var broken = new ArrayList<AnswerEffect>();
    for (var change : suspects) {
      Optional.ofNullable(
              errors.remove(key(change.owner().toString(), RecordTypes.name(change.type()))))
          .map(ZoneFinding::getMessage)
          .or(() -> doubledTarget(change))
          .or(() -> lostPurpose(change))
          .ifPresent(error -> broken.add(ChangeImpact.broken(change, error)));
    }
    errors.values().forEach(error -> ofIncluder(error).ifPresent(broken::add));
    // The owner of another zone must not be able to block a change.
    for (var error : includers) {
      ofIncluder(error).ifPresent(it -> broken.add(it.toBuilder().setExempt(true).build()));
    }
    return broken;
  }

  private static RRsetKey key(String owner, String type) {
    return RRsetKey.newBuilder().setOwner(owner).setType(type).build();
  }

  /// The checks ignore hidden zones, so such a target may exist after all.
  private boolean endsInHiddenZone(CheckFinding error) {
    return error
        .end()
        .filter(name -> findings.view(Side.AFTER).isInHiddenZone(zone.id(), name))
        .isPresent();
  }

  /// The other errors of unchanged RRsets follow from lost answers, which are judged themselves.
  private static Optional<AnswerEffect> ofIncluder(ZoneFinding error) {
    var rrset = new RRsetChange(DomainName.parse(error.getOwner()), RrType.TXT, null, null);
    return error.getCode().equals(FindingList.MAIL_POLICY)
        ? Optional.of(ChangeImpact.broken(rrset, error.getMessage()))
        : Optional.empty();
  }

  /// A wildcard can answer for such a name, so that it causes no error.
  private Optional<String> doubledTarget(RRsetChange change) {
    var missingDots = new MissingDots(zone.id().origin());
    var old = targets(change, change.before());
    return targets(change, change.after()).stream()
        .filter(target -> missingDots.isIn(target) && !old.contains(target))
        .findFirst()
        .map(target -> "the target " + target + " ends in the zone's name twice");
  }

  private static List<DomainName> targets(RRsetChange change, @Nullable RRsetData data) {
    return data == null
        ? List.of()
        : RecordTarget.all(change.owner(), change.type(), data.records()).stream()
            .map(RecordTarget::target)
            .toList();
  }

  /// Finds an answer that loses its address, service or mail policy.
  private Optional<String> lostPurpose(RRsetChange change) {
    int type = change.type();
    if (type == RrType.MX || type == RrType.SRV) {
      boolean isDisabled =
          !targets(change, change.before()).isEmpty() && targets(change, change.after()).isEmpty();
      return Optional.of("the target '.' declares that the service does not exist")
          .filter(_ -> isDisabled);
    }
    if (type != RrType.TXT && type != RrType.CNAME) {
      return Optional.empty();
    }
    if (type == RrType.TXT
        && TargetStates.hasSpf(change.before())
        && !TargetStates.hasSpf(change.after())) {
      return Optional.of("the name loses its SPF record");
    }
    var owner = change.owner();
    var old = end(Side.BEFORE, owner);
    var next = end(Side.AFTER, owner);
    boolean isAnswered = next.getKind() == Kind.ADDRESS || next.getKind() == Kind.NO_ADDRESS;
    boolean losesDmarc = old.getDmarc() && isAnswered && next.getDetailed() && !next.getDmarc();
    if (losesDmarc && (type == RrType.TXT || owner.toString().startsWith("_dmarc."))) {
      return Optional.of("the name loses its DMARC record");
    }
    boolean isServiceName = ("." + owner).contains("._");
    if (type == RrType.TXT || isServiceName || old.getKind() != Kind.ADDRESS) {
      return Optional.empty();
    }
    if (next.getKind() == Kind.NO_ADDRESS) {
      return Optional.of("the new target has no A or AAAA record");
    }
    return Optional.of("the new target has no A record")
        .filter(_ -> next.getIpv6Only() && !old.getIpv6Only());
  }

  private TargetState end(Side side, DomainName name) {
    return findings.view(side).follow(zone.id(), name, Set.of(Kind.CNAME, Kind.ALIAS));
  }
}
