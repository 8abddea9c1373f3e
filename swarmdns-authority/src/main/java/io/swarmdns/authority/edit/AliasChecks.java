package io.swarmdns.authority.edit;

import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Rejects an edit that writes an ALIAS record that is part of a loop, or that exceeds the quota of
/// restricted authors. The check sees the edit's result and the committed zones on this node. Other
/// loops are detected when the ALIAS is resolved.
record AliasChecks(GroupContents state, EditRequest request, Proposal proposal) {
  /// The limit for the distinct targets that restricted authors can have in one zone. The leader
  /// queries each target periodically.
  private static final int RESTRICTED_TARGETS_MAX = 200;

  /// Longer chains fail when they are resolved.
  private static final int HOPS_MAX = 16;

  Optional<Refused> rejection() {
    if (!(request.source() instanceof EditSource.User
        || request.source() instanceof EditSource.File)) {
      return Optional.empty();
    }
    return proposal.results().stream()
        .filter(result -> mayWriteAlias(result))
        .flatMap(result -> rejection(result.zone()).stream())
        .findFirst();
  }

  private static boolean mayWriteAlias(ZoneResult result) {
    return switch (result) {
      case ZoneResult.Edited edited ->
          edited.changes().stream().anyMatch(it -> it.type() == RrType.ALIAS && it.after() != null);
      case ZoneResult.Replaced replaced -> SourceRecord.anyIn(replaced.version());
      case ZoneResult.Removed _ -> false;
    };
  }

  private Optional<Refused> rejection(ZoneId id) {
    var after = aliases(proposal.version(id));
    Set<SourceRecord> before;
    try (var zone = state.lease(id).orElse(null)) {
      before = Set.copyOf(aliases(zone == null ? null : zone.get()));
    }
    long allowed = Math.max(RESTRICTED_TARGETS_MAX, restrictedTargets(before));
    if (!request.scope().all() && restrictedTargets(after) > allowed) {
      return refusal(
          id,
          "the change would exceed the zone's quota of %d ALIAS targets for restricted credentials"
              .formatted(RESTRICTED_TARGETS_MAX),
          "delete unused ALIAS records, or use CNAME records");
    }
    for (var alias : after) {
      var zones = new LinkedHashSet<String>();
      if (!before.contains(alias) && isLoop(id, alias.target(), zones)) {
        var problem =
            "the ALIAS record forms a loop, because its target %s leads back to itself"
                .formatted(alias.target());
        var error =
            EditError.at(alias.owner(), RrType.ALIAS, problem)
                .withAdvice(
                    "choose another target, or first change the target's ALIAS or CNAME record");
        var refused = ZoneMessages.refused(Refused.Kind.INVALID, id, error).toBuilder();
        refused.getProblemsBuilder(0).addAllZones(zones);
        return Optional.of(refused.build());
      }
    }
    return Optional.empty();
  }

  private static Optional<Refused> refusal(ZoneId zone, String problem, String advice) {
    return Optional.of(
        ZoneMessages.refused(Refused.Kind.INVALID, zone.toString(), problem, advice));
  }

  private static List<SourceRecord> aliases(@Nullable ZoneVersion zone) {
    return zone == null
        ? List.of()
        : SourceRecord.ownIn(zone).stream()
            .filter(source -> source.type() == RrType.ALIAS)
            .toList();
  }

  private static long restrictedTargets(Collection<SourceRecord> aliases) {
    return aliases.stream()
        .filter(alias -> alias.reach() == Reach.PUBLIC_ONLY)
        .map(SourceRecord::target)
        .distinct()
        .count();
  }

  /// Compares with the target instead of the owner, because the owner can be a wildcard.
  ///
  /// @param passed receives the zones of the loop
  private boolean isLoop(ZoneId zone, DomainName target, Set<String> passed) {
    var name = target;
    for (int hops = 0; hops < HOPS_MAX; hops++) {
      if (!(lookUp(zone, name, passed).orElse(null) instanceof AliasStep.Redirect next)) {
        return false;
      }
      name = next.target();
      if (name.equals(target)) {
        return true;
      }
    }
    return false;
  }

  /// Returns empty if this node does not hold the zone that is authoritative for the name.
  private Optional<AliasStep> lookUp(ZoneId from, DomainName name, Set<String> passed) {
    var cluster = state.clusterSettings();
    var id =
        ViewSettings.views(cluster)
            .closest(
                from.view(),
                name,
                zone -> exists(zone) && (zone.equals(from) || !cluster.isPrivate(zone)))
            .orElse(null);
    if (id == null) {
      return Optional.empty();
    }
    passed.add(id.toString());
    var proposed = proposal.version(id);
    if (proposed != null) {
      return new ZoneTargetLookup(proposed, state.hasher()).find(name);
    }
    try (var zone = state.leaseInAnyGroup(id).orElse(null)) {
      return zone == null
          ? Optional.empty()
          : new ZoneTargetLookup(zone.get(), state.hasher()).find(name);
    }
  }

  /// Whether a zone exists after the edit, on any node.
  private boolean exists(ZoneId id) {
    if (proposal.results().stream().anyMatch(result -> result.zone().equals(id))) {
      return proposal.version(id) != null;
    }
    return state.existsInAnyGroup(id);
  }
}
