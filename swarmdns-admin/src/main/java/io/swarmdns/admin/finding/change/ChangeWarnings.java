package io.swarmdns.admin.finding.change;

import io.grpc.Deadline;
import io.swarmdns.admin.finding.CheckFinding;
import io.swarmdns.admin.finding.NewFindings;
import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.admin.lookup.PlannedReferences;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.edit.ZonemdWarnings;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.guard.TargetStates;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.timed.TimedWarnings;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneFinding;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Finds the likely mistakes of a request, for its preview, its commit and its diff. Existing
/// problems are not reported. Blocks.
///
/// @param deadline ends the calls to other nodes
public record ChangeWarnings(
    AdminContext context, NameLookups lookups, Actor actor, Optional<Deadline> deadline) {
  /// The limit on the findings about one zone.
  private static final int LISTED_MAX = 100;

  /// The form in which the author has sent the change.
  public enum Input {
    RECORDS,
    /// Records that a timed change will write, which cannot affect other timed changes until then.
    TIMED_RECORDS,
    /// Loading the file reports its own warnings, with their line numbers.
    ZONE_FILE
  }

  public ChangeWarnings(AdminContext context, NameLookups lookups, Actor actor) {
    this(context, lookups, actor, Optional.empty());
  }

  /// Returns the warnings by planned zone. The first zone also gets those about other zones.
  public Map<ZoneId, List<TextProblem>> of(PlannedZones plan, Input input)
      throws InterruptedException {
    var byZone = new LinkedHashMap<ZoneId, List<TextProblem>>();
    if (plan.zones().isEmpty()) {
      return byZone;
    }
    plan.zones().forEach(zone -> byZone.put(zone.id(), new ArrayList<>()));
    var isReadable =
        actor
            .scope()
            .readable(context.clusterSettings(), actor.apiKey())
            .and(ZoneVisibility.ofCaller(context));
    var stored = new StoredNames(context, lookups, deadline);
    var findings =
        new NewFindings(stored, plan, new PlannedReferences(stored, plan), isReadable).ofRequest();

    var ofFirst = byZone.firstEntry().getValue();
    findings
        .gained()
        .forEach((id, gained) -> {
          var shown = new ArrayList<>(gained);
          removeInherited(id, shown, findings.gained());
          if (plan.isJudgedHere(id)) {
            if (input == Input.ZONE_FILE && !inheritsChanges(plan, id)) {
              shown.removeIf(CheckFinding::isOfZoneFile);
            }
            if (!isReadable.test(id)) {
              keepChangedNames(plan.find(id).orElseThrow(), shown);
            }
          }
          byZone.getOrDefault(id, ofFirst).addAll(warnings(id, shown));
        });
    var steps = new StepWarnings(stored, plan, isReadable);
    for (var zone : plan.zones()) {
      if (zone.kind() == PlannedZone.Kind.INHERITED && !isReadable.test(zone.id())) {
        continue;
      }
      var warnings = Objects.requireNonNull(byZone.get(zone.id()));
      var doomed = Map.<String, TextProblem>of();
      if (zone.exists(Side.BEFORE) && input != Input.TIMED_RECORDS) {
        doomed = steps.ofDoomedSteps(zone);
        warnings.addAll(doomed.values());
      }
      if (zone.exists(Side.AFTER) && zone.kind() != PlannedZone.Kind.INHERITED) {
        warnings.addAll(steps.ofPendingTargets(zone));
        warnings.addAll(steps.ofOverrides(zone));
        warnings.addAll(input == Input.TIMED_RECORDS ? List.of() : steps.ofTemporaryTargets(zone));
      }
      if (input != Input.ZONE_FILE) {
        warnings.addAll(ofEdit(zone, doomed.keySet()));
      } else if (zone.kind() != PlannedZone.Kind.INHERITED) {
        warnings.addAll(steps.ofReturnedChanges(zone));
      }
    }
    findings.limits().forEach(limit -> ofFirst.add(FindingCode.NOT_CHECKED.remark(limit)));
    return byZone;
  }

  /// Returns the warnings about an imported zone, and about the overlays that follow it.
  public static List<TextProblem> withOverlays(
      PlannedZones plan, Map<ZoneId, List<TextProblem>> warnings, ZoneId zone) {
    var all = new ArrayList<>(warnings.getOrDefault(zone, List.of()));
    plan.overlaysFollowing(zone)
        .forEach(overlay -> all.addAll(warnings.getOrDefault(overlay, List.of())));
    return all;
  }

  /// The loader of an overlay's file does not see the same request's changes of the base zone.
  private static boolean inheritsChanges(PlannedZones plan, ZoneId zone) {
    var planned = plan.find(zone).orElseThrow();
    return plan.find(ZoneId.of(zone.origin())).isPresent()
        && planned.version(Side.AFTER).filter(ZoneVersion::isOverlay).isPresent();
  }

  /// An overlay has the findings of the records that it inherits.
  private static void removeInherited(
      ZoneId zone, List<CheckFinding> findings, Map<ZoneId, List<CheckFinding>> all) {
    if (!zone.isInDefaultView()) {
      var ofBase = new HashSet<ZoneFinding>();
      for (var finding : all.getOrDefault(ZoneId.of(zone.origin()), List.of())) {
        ofBase.add(finding.message().toBuilder().setZone(zone.toString()).build());
      }
      findings.removeIf(finding -> ofBase.contains(finding.message()));
    }
  }

  /// A key that is limited to some names must not learn about the other records of its zone.
  private static void keepChangedNames(PlannedZone zone, List<CheckFinding> findings) {
    var owners = new HashSet<String>();
    zone.changes().forEach(change -> owners.add(change.owner().toString()));
    findings.removeIf(finding -> !owners.contains(finding.message().getOwner()));
  }

  private static List<TextProblem> warnings(ZoneId zone, List<CheckFinding> findings) {
    var warnings = new LinkedHashSet<TextProblem>();
    findings.stream().limit(LISTED_MAX).forEach(finding -> warnings.add(warning(zone, finding)));
    if (findings.size() > LISTED_MAX) {
      var message =
          "the change adds %s; see swarmctl zone check %s"
              .formatted(
                  Plural.of(findings.size() - LISTED_MAX, "further finding"),
                  ShellCommand.word(zone));
      warnings.add(FindingCode.RECORD.about(zone, message).build());
    }
    return List.copyOf(warnings);
  }

  private static TextProblem warning(ZoneId zone, CheckFinding finding) {
    var found = finding.message();
    var place = zone.isInDefaultView() ? "" : " in view " + zone.view();
    // Released programs know the mistakes that a zone file can show by the code `record`.
    return TextProblem.newBuilder()
        .setCode(finding.isOfZoneFile() ? FindingCode.RECORD.toString() : found.getCode())
        .setZone(zone.toString())
        .setMessage(
            found.getOwner() + place + ": " + finding.ofZoneFile().orElse(found.getMessage()))
        .setAdvice(found.getAdvice())
        .setOwner(found.getOwner())
        .setType(found.getType())
        .setData(found.getData())
        .build();
  }

  /// Returns the warnings that concern an edit itself, rather than the resulting records.
  private List<TextProblem> ofEdit(PlannedZone zone, Set<String> doomed) {
    var after = zone.version(Side.AFTER).orElse(null);
    if (after == null || zone.edit().isEmpty()) {
      return List.of();
    }
    var changes =
        zone.edit().get().stream().filter(it -> !SigningPlan.isOurs(it, after.origin())).toList();
    var warnings = new ArrayList<TextProblem>();
    if (zone.kind() != PlannedZone.Kind.INHERITED) {
      changes.stream()
          .filter(ChangeWarnings::removesSpf)
          .forEach(change -> warnings.add(spfRemoved(zone.id(), change.owner())));
    }
    if (context.state().primarySource(zone.id()).isEmpty()) {
      ZonemdWarnings.ofEdit(after, zone.edit().get()).ifPresent(warnings::add);
    }
    var timed = new TimedWarnings(after, context.state().hasher());
    warnings.addAll(timed.of(changes, doomed));
    warnings.addAll(new ViewWarnings(context).ofChanges(after, changes));
    return warnings;
  }

  /// An SPF record is easily overwritten when another TXT record is set for the same name.
  private static boolean removesSpf(RRsetChange change) {
    return change.type() == RrType.TXT
        && TargetStates.hasSpf(change.before())
        && !TargetStates.hasSpf(change.after());
  }

  private static TextProblem spfRemoved(ZoneId zone, DomainName owner) {
    return FindingCode.SPF_REMOVED
        .about(zone, owner + ": this change removes the SPF record")
        .setAdvice(
            "to add a record and keep the existing ones, use swarmctl record add ZONE NAME TYPE DATA")
        .setOwner(owner.toString())
        .setType("TXT")
        .build();
  }

  /// Returns the warnings about valid operations that have left a zone unchanged.
  public static List<TextProblem> ofNoEffect(ZoneStore store, ZoneEdit edit) {
    var warnings = new LinkedHashSet<TextProblem>();
    try (var zone = store.lease(Arguments.zone(edit.getOrigin())).orElse(null)) {
      if (zone != null && !zone.get().notes().isEmpty()) {
        var timed = new TimedWarnings(zone.get(), store.hasher());
        for (var operation : edit.getOperations().getOperationsList()) {
          new OperationTarget(zone.get().origin())
              .of(operation)
              .ifPresent(key -> warnings.addAll(timed.ofUnchanged(key)));
        }
      }
    }
    return List.copyOf(warnings);
  }
}
