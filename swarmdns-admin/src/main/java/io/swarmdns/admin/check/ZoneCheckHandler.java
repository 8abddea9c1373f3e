package io.swarmdns.admin.check;

import io.grpc.Status;
import io.swarmdns.admin.finding.FindingList;
import io.swarmdns.admin.finding.OutsideHosts;
import io.swarmdns.admin.finding.ZoneChecker;
import io.swarmdns.admin.finding.change.ViewWarnings;
import io.swarmdns.admin.lookup.ClusterView;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.admin.stats.AnswerUsage;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.authority.guard.EffectText;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.CheckZoneRequest;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.ZoneFinding;
import io.swarmdns.proto.ZoneFinding.Severity;
import io.swarmdns.proto.ZoneFindings;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Handles `swarmctl zone check` for one zone. Blocks.
public record ZoneCheckHandler(AdminContext context, GroupHandlerRegistry groups) {
  /// The limit for each severity.
  private static final int FINDINGS_MAX = 1_000;

  private static final Comparator<ZoneFinding> ORDER =
      Comparator.comparing(ZoneFinding::getUsage, EffectText.BUSIEST_FIRST)
          .thenComparing(ZoneFinding::getSeverity)
          .thenComparing(ZoneFinding::getOwner)
          .thenComparing(ZoneFinding::getMessage);

  public ZoneFindings check(Actor actor, CheckZoneRequest request) throws InterruptedException {
    var id = Arguments.zone(request.getOrigin());
    if (request.getExternal()) {
      actor.require(Level.EDITOR).requireZone(id);
    }
    if (!context.locator().isKnown(id)) {
      throw ZoneNotFound.failure(context.locator(), id);
    }
    var findings = new FindingList(id, FINDINGS_MAX);
    try (var zone = groups.current().group().store().lease(id).orElse(null)) {
      if (zone == null) {
        findings
            .about("no-data", id.origin(), 0)
            .error(
                "the zone has no records yet", "see swarmctl zone show " + ShellCommand.word(id));
      } else {
        var outside =
            request.getExternal() ? outside(actor, id, findings) : Optional.<OutsideQueries>empty();
        outside.ifPresent(
            queries -> new DelegationCheck(context, zone.get(), queries, findings).run());
        checkRecords(zone.get(), outside.isPresent() ? outside.get() : OutsideHosts.NONE, findings);
        checkSettings(id, findings);
      }
    }
    var reply = findings.toMessage();

    if (!request.getWithoutUsage()) {
      addUsage(actor, id, reply);
    }
    var sorted = reply.getFindingsList().stream().sorted(ORDER).toList();
    return reply.clearFindings().addAllFindings(sorted).build();
  }

  private Optional<OutsideQueries> outside(Actor actor, ZoneId zone, FindingList findings) {
    if (!zone.isInDefaultView() || OutsideQueries.isInternal(context, zone.origin())) {
      findings
          .about("private", zone.origin(), 0)
          .unknown(
              "the external checks were skipped, because the names of private zones and views never leave the cluster");
      return Optional.empty();
    }
    var resolver =
        context
            .steering()
            .aliases()
            .get()
            .orElseThrow(() -> GrpcError.of(Status.UNAVAILABLE, "this node is starting"))
            .lookups()
            .resolver();
    return Optional.of(
        new OutsideQueries(context, resolver, actor.scope().all() ? Reach.ANY : Reach.PUBLIC_ONLY));
  }

  private void checkRecords(ZoneVersion zone, OutsideHosts outside, FindingList findings) {
    try (var pinned = new PlannedZones(context.state())) {
      // The targets inside the zone are looked up in the version that is being checked.
      pinned.addVersions(zone.id(), PlannedZone.Kind.CHANGED, zone, zone);
      var stored = new StoredNames(context, groups.lookups(), Optional.empty());
      var view =
          new ClusterView(stored, pinned, PlannedZone.Side.AFTER, ZoneVisibility.ofCaller(context));
      new ZoneChecker(view, context.state().hasher(), outside, findings)
          .checkAll(zone, context.clock().instant());
    }
  }

  private void checkSettings(ZoneId id, FindingList findings) {
    var visibility = ZoneVisibility.ofCaller(context);
    new ViewWarnings(context)
        .about(id)
        .forEach(
            warning -> findings.about(warning.code(), id.origin(), 0).warning(warning.text(), ""));
    context
        .parents()
        .missingDelegation(id)
        .map(problem -> problem.text())
        .filter(text -> !visibility.mentionsHiddenZone(text))
        .ifPresent(text -> findings.about("missing-delegation", id.origin(), 0).warning(text, ""));
    context
        .clusterSettings()
        .primaryContact(id)
        .map(PrimaryContact::getFailure)
        .filter(text -> !text.isEmpty())
        .ifPresent(text ->
            findings
                .about("refresh", id.origin(), 0)
                .warning("the last refresh failed: " + text, ""));
  }

  private void addUsage(Actor actor, ZoneId zone, ZoneFindings.Builder reply)
      throws InterruptedException {
    var dangling =
        reply.getFindingsBuilderList().stream()
            .filter(each ->
                each.getSeverity() != Severity.UNKNOWN
                    && (each.getCode().equals(FindingList.DANGLING)
                        || (each.getCode().equals(FindingList.LAME)
                            && !each.getOwner().equals(zone.origin().toString()))))
            .collect(
                Collectors.groupingBy(each ->
                    RRsetKey.newBuilder()
                        .setOwner(each.getOwner())
                        .setType(each.getType())
                        .build()));
    var statistics = new AnswerUsage(context, zone);
    var usage = statistics.visibleTo(actor, statistics.read(dangling.keySet()));
    var gap =
        usage.missingNodes().isEmpty()
            ? ""
            : ", without statistics from " + String.join(", ", usage.missingNodes());
    usage
        .byRRset()
        .forEach((rrset, known) ->
            dangling
                .getOrDefault(rrset, List.of())
                .forEach(each ->
                    each.setUsage(known)
                        .setMessage(
                            each.getMessage()
                                + "; "
                                + EffectText.usage(known, context.clock().millis())
                                + gap)));
  }
}
