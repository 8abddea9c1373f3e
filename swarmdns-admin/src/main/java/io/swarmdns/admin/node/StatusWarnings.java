package io.swarmdns.admin.node;

import io.swarmdns.admin.acme.CertificateSetting;
import io.swarmdns.admin.dnssec.HsmReport;
import io.swarmdns.admin.finding.change.ViewWarnings;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.steer.SteeringWarnings;
import io.swarmdns.authority.catalog.CatalogWarnings;
import io.swarmdns.authority.delegation.DelegationRules;
import io.swarmdns.authority.dnssec.operator.SigningReport;
import io.swarmdns.authority.guard.GuardWarnings;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.settings.ZoneReservations;
import io.swarmdns.peer.identity.ClockSkew;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.SwarmStatus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Collects the warnings of `swarmctl status`, most urgent first.
record StatusWarnings(
    AdminContext context,
    Supplier<ClockSkew> clocks,
    IssuerHandler issuer,
    Supplier<List<Problem>> stalledMoves) {
  private static final int COUNT_MAX = 100;

  /// @param status the report so far, without warnings
  List<Problem> of(SwarmStatus status, List<GroupQuorum> quorums) {
    var settings = context.clusterSettings();
    var now = context.clock().instant();
    boolean isStandalone = context.nodes().isStandalone(context.node());
    var members = new MemberWarnings(context, status, clocks.get());
    var warnings = new ArrayList<Problem>();

    members.ofClocks().ifPresent(warnings::add);
    if (isFenced(status)) {
      // The usual advice for a missing leader would lead to a competing recovery.
      warnings.addAll(members.gossiped());
      warnings.addAll(members.ofLocalNode());
      return warnings;
    }
    members.ofLeader().ifPresent(warnings::add);
    warnings.addAll(members.ofLocalNode());
    warnings.addAll(members.ofAllNodes());
    members.ofSockets().ifPresent(warnings::add);
    members.ofFeatureLevel().ifPresent(warnings::add);
    warnings.addAll(members.gossiped());
    warnings.addAll(new VoterWarnings(context, status, quorums).all());
    MemberWarnings.ofGeoDatabases(status).ifPresent(warnings::add);
    // A standalone node presents no certificates, and `swarmdnsd init` renews its issuer.
    if (!isStandalone) {
      warnings.addAll(new CertificateWarnings(context, issuer, now).all());
    }
    CertificateSetting.warning(settings, now).ifPresent(warnings::add);
    warnings.addAll(BackupWarnings.of(settings, isStandalone, now));
    quorums.forEach(quorum -> quorum.warning().ifPresent(warnings::add));
    warnings.addAll(stalledMoves.get());
    warnings.addAll(new HsmReport(context).warnings());
    new ZoneReservations(settings)
        .warnings(now.toEpochMilli())
        .limit(COUNT_MAX / 4)
        .forEach(warnings::add);
    new GuardWarnings(settings, now.toEpochMilli())
        .all()
        .limit(COUNT_MAX / 2)
        .forEach(warnings::add);
    warnings.addAll(CatalogWarnings.problems(settings));
    warnings.addAll(new SigningReport(settings).problems(now));
    new DelegationRules(context.parents()).problems().limit(COUNT_MAX).forEach(warnings::add);
    context.parents().missingDelegations().limit(COUNT_MAX).forEach(warnings::add);
    new ViewWarnings(context).all().limit(COUNT_MAX).forEach(warnings::add);
    return Stream.concat(limited(warnings).stream(), new SteeringWarnings(context).all()).toList();
  }

  private static boolean isFenced(SwarmStatus status) {
    return status.getNodesList().stream()
        .map(NodeStatus::getMetadata)
        .anyMatch(node -> node.getFenced() && node.getName().equals(status.getAskedNode()));
  }

  /// Keeps the first warning of each kind beyond the limit, so that one kind cannot hide another.
  private static List<Problem> limited(List<Problem> warnings) {
    var codes = new HashSet<String>();
    var kept = new ArrayList<Problem>();
    for (var warning : warnings) {
      if (codes.add(warning.code()) || kept.size() < COUNT_MAX) {
        kept.add(warning);
      }
    }
    return kept;
  }
}
