package io.swarmdns.admin.finding.guard;

import io.swarmdns.admin.finding.CheckFinding;
import io.swarmdns.admin.finding.NewFindings;
import io.swarmdns.admin.lookup.ClusterView;
import io.swarmdns.admin.lookup.PlannedReferences;
import io.swarmdns.admin.lookup.RemoteZoneReader;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.guard.GuardCheck;
import io.swarmdns.authority.guard.HarmRules;
import io.swarmdns.authority.guard.ImpactAnalysis;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The checks of a zone's change whose findings refuse it. The preview and the leader both run
/// them. Blocks; not thread-safe.
public final class HarmChecks {

  private static final int NAMED_MAX = 5;

  private final StoredNames stored;
  private final PlannedZones plan;
  private final GuardedAuthor author;
  private final Predicate<ZoneId> isReadable;
  private final HarmRules rules;

  /// @param isReadable selects the zones whose records the author may read
  public HarmChecks(
      StoredNames stored, PlannedZones plan, GuardedAuthor author, Predicate<ZoneId> isReadable) {
    this.stored = stored;
    this.plan = plan;
    this.author = author;
    this.isReadable = isReadable;
    rules = new HarmRules(plan.state(), author);
  }

  public List<TextProblem> of(PlannedZone zone) {
    if (!rules.apply()) {
      return List.of();
    }
    // The intermediate states of a plan that has passed as a whole are no outage.
    boolean isAlone = author.judgedSerial().isEmpty();
    var findings = new ArrayList<TextProblem>();
    if (zone.kind() == PlannedZone.Kind.CREATED) {
      var child = zone.version(Side.AFTER).orElseThrow();
      publicBelowPrivate(child).ifPresent(findings::add);
      if (isAlone) {
        hiddenParent(child).ifPresent(findings::add);
      }
    } else if (zone.kind() == PlannedZone.Kind.CHANGED) {
      rules.restoredPrivateRecords(zone.id()).ifPresent(findings::add);
      if (isAlone) {
        findings.addAll(bogusChildren(zone));
      }
    }
    return findings;
  }

  private Optional<TextProblem> publicBelowPrivate(ZoneVersion child) {
    return child.isPrivate() || rules.statesPublic(child.id())
        ? Optional.empty()
        : HarmRules.publicBelowPrivate(
            child.id(), id -> plan.exists(id, Side.AFTER), isReadable.and(plan::isPrivate));
  }

  /// The nodes answer from a child zone as soon as it exists.
  private Optional<TextProblem> hiddenParent(ZoneVersion child) {
    var id =
        HarmRules.parentOfPublic(child, zone -> plan.exists(zone, Side.BEFORE))
            .filter(parent -> !plan.isPrivate(parent) || isReadable.test(parent))
            .orElse(null);
    if (id == null) {
      return Optional.empty();
    }
    // The records that the same request deletes from the parent zone are not hidden.
    var planned = plan.find(id);
    if (planned.isPresent()) {
      return planned.get().version(Side.AFTER).flatMap(parent -> lostAnswers(parent, child));
    }
    try (var parent = plan.state().leaseInAnyGroup(id).orElse(null)) {
      return (parent == null ? copyIfNeeded(id, child) : Optional.of(parent.get()))
          .flatMap(version -> lostAnswers(version, child));
    }
  }

  private Optional<ZoneVersion> copyIfNeeded(ZoneId parent, ZoneVersion child) {
    var view = new ClusterView(stored, plan, Side.BEFORE, _ -> true);
    var kind = view.lookUp(parent, child.origin()).state().getKind();
    boolean isHarmless =
        kind == NameLookupReply.Kind.NXDOMAIN
            || (kind == NameLookupReply.Kind.DELEGATED && !HarmRules.mayBeEmpty(child));
    return isHarmless
        ? Optional.empty()
        : new RemoteZoneReader(stored.context()).read(parent).map(plan::adopt);
  }

  private Optional<TextProblem> lostAnswers(ZoneVersion parent, ZoneVersion child) {
    if (!rules.mayHide(parent, child)) {
      return Optional.empty();
    }
    var referral = rules.hiddenReferral(parent, child);
    if (referral.isPresent()) {
      return Optional.of(
          hidden(
              parent.id(),
              child,
              referral.get(),
              RrType.NS,
              "its delegation to other servers at " + referral.get()));
    }
    var state = plan.state();
    var check =
        new GuardCheck(
            Protection.of(state.clusterSettings(), parent.id()),
            author,
            state.recentDeletions(parent.id()),
            stored.context().clock().millis());
    var losses =
        new ImpactAnalysis(state, plan, check, parent, child, 0)
            .ofWholeZone().losses().stream().filter(loss -> !loss.getExempt()).toList();
    if (losses.isEmpty()) {
      return Optional.empty();
    }
    var names = losses.stream().limit(NAMED_MAX).map(loss -> loss.getName() + " " + loss.getType());
    var more = losses.size() > NAMED_MAX ? " and " + (losses.size() - NAMED_MAX) + " more" : "";
    var first = losses.getFirst();
    return Optional.of(
        hidden(
            parent.id(),
            child,
            DomainName.parse(first.getName()),
            Arguments.type(first.getType()),
            String.join(", ", names.toList()) + more));
  }

  private TextProblem hidden(
      ZoneId parent, ZoneVersion child, DomainName owner, int type, String answers) {
    var message = "the new zone %s would hide answers of its parent zone".formatted(child.id());
    var finding =
        isReadable.test(parent)
            ? FindingCode.HIDES_PARENT.about(owner, type, message + " " + parent + ": " + answers)
            : FindingCode.HIDES_PARENT.about(child.id(), message);
    return finding.setAdvice("create the zone from a file that has these records").build();
  }

  /// The DS records of an unsigned zone have no effect.
  private List<TextProblem> bogusChildren(PlannedZone zone) {
    var id = zone.id();
    boolean isSigned =
        plan.state().isSignedHere(id)
            || zone.version(Side.AFTER).filter(ZoneVersion::isSigned).isPresent();
    var changes = isSigned ? rules.dsChangesOfChildren(id, zone.changes()) : List.<RRsetChange>of();
    if (changes.isEmpty()) {
      return List.of();
    }
    var checks = new NewFindings(stored, plan, new PlannedReferences(stored, plan), isReadable);
    return checks.ofRRsets(zone, changes).newErrors().stream()
        .map(CheckFinding::message)
        .filter(error -> error.getCode().equals(FindingCode.DS_MISMATCH.toString()))
        .map(error ->
            FindingCode.BOGUS_CHILD
                .about(DomainName.parse(error.getOwner()), RrType.DS, error.getMessage())
                .setAdvice(error.getAdvice())
                .build())
        .toList();
  }
}
