package io.swarmdns.admin.finding.change;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.dnssec.DsLookup;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.Delegations;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Predicts whether validating resolvers reject a zone because of a signed zone in this cluster.
/// Resolvers follow the public chain of trust even to a private zone or to a zone in a view.
public record ValidationWarnings(AdminContext context) {
  private static final String EXEMPTION = "or exempt it on the resolvers (RFC 7646)";

  /// Returns a warning with a remedy if resolvers reject the zone. May query another node.
  public Optional<Problem> of(ZoneId zone) {
    if (zone.isInDefaultView() && !context.served().isPrivate(zone)) {
      return context.parents().missingDelegation(zone);
    }
    // An overlay is signed with the keys of its base.
    return isOverlay(zone) ? Optional.empty() : ofInternal(context.parents(), zone, keys(zone));
  }

  /// Returns the warning that [#of] will report once the zone is stored.
  Optional<Problem> ofProposed(ZoneVersion zone) {
    var id = zone.id();
    var parents = context.parents().assuming(id, zone.isPrivate());
    if (id.isInDefaultView() && !zone.isPrivate()) {
      return parents.missingDelegation(id);
    }
    // A preview does not sign the zone.
    boolean isSignedHere = context.clusterSettings().signedZone(id).isPresent();
    return zone.isOverlay()
        ? Optional.empty()
        : ofInternal(parents, id, isSignedHere ? keys(id) : keys(zone));
  }

  private Optional<Problem> ofInternal(ParentZones parents, ZoneId zone, List<byte[]> keys) {
    var lookup = parents.ds(zone, List.of());
    var warning = parents.missingDelegation(zone).or(() -> unmatchedDs(zone, keys, lookup));
    // If the parent's DS records are known, they decide.
    return lookup.answers().isEmpty() ? warning.or(() -> signedPublicZone(zone, keys)) : warning;
  }

  /// Returns a warning if a view's zone lacks the signatures of its public twin. Does not block.
  Optional<Problem> ofTwin(ZoneId zone) {
    if (zone.isInDefaultView() || isOverlay(zone)) {
      return Optional.empty();
    }
    var keys = keys(zone);
    // A zone with its own keys is valid if the parent has a DS record for them too.
    return signedPublicZone(zone, keys)
        .filter(_ ->
            keys.isEmpty()
                || context.parents().heldDs(zone).answers().stream()
                    .flatMap(ds -> ds.records().stream())
                    .noneMatch(ds ->
                        keys.stream()
                            .anyMatch(key -> Delegations.leadsTo(ds, zone.origin(), key))));
  }

  private static Optional<Problem> unmatchedDs(ZoneId zone, List<byte[]> keys, DsLookup lookup) {
    var usable = lookup.agreed().map(ds -> Delegations.usable(ds.records())).orElse(List.of());
    boolean matches =
        usable.stream()
            .anyMatch(
                ds -> keys.stream().anyMatch(key -> Delegations.leadsTo(ds, zone.origin(), key)));
    return Optional.of(
            new Problem(
                    ProblemKind.DNSSEC,
                    "validating resolvers reject %s, because the parent zone's DS records match none of its keys"
                        .formatted(zone),
                    Remedy.of(
                        "Sign it with ",
                        ShellCommand.of("swarmctl zone sign", zone),
                        " and add its DS record, ",
                        EXEMPTION))
                .inZones(zone))
        .filter(_ -> !usable.isEmpty() && !matches);
  }

  private Optional<Problem> signedPublicZone(ZoneId zone, List<byte[]> keys) {
    var twin = ZoneId.of(zone.origin());
    var twinKeys = keys(twin);
    boolean isSigned =
        !twinKeys.isEmpty() || context.clusterSettings().signedZone(twin).isPresent();
    boolean sharesKey =
        keys.stream().anyMatch(key -> twinKeys.stream().anyMatch(it -> Arrays.equals(it, key)));
    var createOverlay =
        ShellCommand.of("swarmctl zone create", twin, "--view", zone.view(), "--overlay");
    return Optional.of(
            new Problem(
                    ProblemKind.UNSIGNED_TWIN,
                    "validating resolvers reject %s, because they expect the signatures of the public zone %s"
                        .formatted(zone, twin),
                    Remedy.of("Replace it with an overlay (", createOverlay, "), ", EXEMPTION))
                .inZones(zone, twin))
        .filter(_ -> isSigned && !sharesKey && !context.served().isPrivate(twin));
  }

  private boolean isOverlay(ZoneId id) {
    try (var zone = context.state().leaseInAnyGroup(id).orElse(null)) {
      return zone != null && zone.get().isOverlay();
    }
  }

  /// Returns the RDATA of a zone's DNSKEY records; empty if this node does not hold the zone.
  private List<byte[]> keys(ZoneId id) {
    try (var zone = context.state().leaseInAnyGroup(id).orElse(null)) {
      return zone == null ? List.of() : keys(zone.get());
    }
  }

  private List<byte[]> keys(ZoneVersion zone) {
    if (!zone.isSigned()) {
      return List.of();
    }
    var lookup = new OwnerLookup(context.state().hasher());
    var keys = DerivedData.authored(zone, zone.origin(), lookup).get(RrType.DNSKEY);
    return keys == null ? List.of() : keys.records();
  }
}
