package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.ReplacedTtl;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.DueSignatures;
import io.swarmdns.zone.sign.SignatureEnds;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.stream.Stream;

/// The overlays that share the keys of a base zone. A key rollover must wait for their signatures
/// and for their TTLs too. Holds a lease on each overlay until closed.
public final class SharedKeyOverlays implements AutoCloseable {
  private final GroupContext group;
  private final ZoneId base;
  private final List<Lease<ZoneVersion>> leases;

  public SharedKeyOverlays(GroupContext group, ZoneId base) {
    this.group = group;
    this.base = base;
    leases =
        group.store().overlays().of(base).stream()
            .flatMap(overlay -> group.store().lease(overlay).stream())
            .toList();
  }

  List<ZoneVersion> versions() {
    return leases.stream().map(Lease::get).filter(ZoneVersion::isOverlay).toList();
  }

  /// Returns whether every overlay has exactly the keys and the signatures that the plan requires.
  public boolean areSignedAs(SigningPlan plan) {
    return versions().stream()
        .allMatch(zone ->
            plan.isOf(zone)
                && plan.hasKeys(zone)
                && DueSignatures.in(zone, plan, 1).names().isEmpty());
  }

  /// Returns the largest TTL in the overlays, or 0 if there are none.
  public int ttlSeconds() {
    return versions().stream()
        .mapToInt(zone -> SignatureEnds.of(zone).ttlSeconds())
        .max()
        .orElse(0);
  }

  /// Returns the TTLs that the base zone and its overlays no longer serve.
  public List<ReplacedTtl> replacedTtls() {
    return Stream.concat(Stream.of(base), versions().stream().map(ZoneVersion::id))
        .flatMap(zone -> group.state().replacedTtls(zone).stream())
        .toList();
  }

  @Override
  public void close() {
    leases.forEach(Lease::close);
  }
}
