package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ParentLag;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the DS records in the signing state of each zone up to date with the parent zone.
/// Thread-safe.
public final class ParentDsMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(ParentDsMonitor.class);

  /// The time between lookups for a zone that does not wait for a DS change. It is shorter than the
  /// hourly maintenance of a zone, so that each such run includes a lookup.
  private static final Duration INTERVAL = Duration.ofMinutes(50);

  private final Supplier<Settings> cluster;
  private final ParentZones parents;
  private final NodeClock clock;
  private final Map<ZoneId, LastLookup> lastLookups = new ConcurrentHashMap<>();

  /// @param inputs a hash of the keys and the servers; new keys, as after a restore, need a new
  ///   lookup
  /// @param failures the failures of the lookup, so that each is logged only once
  private record LastLookup(Instant time, int inputs, List<String> failures) {}

  public ParentDsMonitor(Supplier<Settings> cluster, ParentZones parents, NodeClock clock) {
    this.cluster = cluster;
    this.parents = parents;
    this.clock = clock;
  }

  /// Returns the signing state with the parent's current DS records. Returns `setting` itself if no
  /// lookup is due, or if the parent's servers fail or disagree. Blocks.
  public SignedZone update(ZoneId zone, SignedZone setting, SigningPolicy policy)
      throws InterruptedException {
    boolean waits = KeyRollover.waitsForParent(setting) || !setting.getRefusal().isEmpty();
    var last = lastLookups.get(zone);
    int inputs = Objects.hash(setting.getKeysList(), policy.getParentsList());
    if (!waits
        && last != null
        && last.inputs() == inputs
        && last.time().plus(INTERVAL).isAfter(clock.monotonic().instant())) {
      return setting;
    }
    var known = new KnownDs(zone, setting);
    var lookup = parents.changedDs(known, policy.getParentsList());
    // A lagging server must not delay the warning that the committed records break the zone.
    var broken =
        lookup.lag().map(DsLookup.Lag::committed).filter(it -> known.with(it.records()).isBroken());
    var ds = lookup.agreed().or(() -> broken);
    var updated =
        ds.filter(found -> waits || isNews(setting, found))
            .map(found -> withDs(zone, setting, found, clock.millis()))
            .orElse(setting);
    var next = withLag(new KnownDs(zone, updated), lookup);
    if (waits && ds.isEmpty() && !lookup.failures().isEmpty()) {
      TaskMonitor.failRun(
          "cannot query the parent zone for DS records: " + lookup.failures().getFirst());
    }
    var before = known.warnings();
    new KnownDs(zone, next)
        .warnings().stream()
            .filter(each -> !before.contains(each))
            .forEach(each -> LOG.error("{}", each.text()));
    if (!lookup.failures().isEmpty()
        && (last == null || !last.failures().equals(lookup.failures()))) {
      LOG.warn(
          "cannot query the parent zone for the DS records of {}: {}",
          zone,
          String.join("; ", lookup.failures()));
    }
    // A change still has to be committed, so the next run must not skip the lookup.
    var time = next.equals(setting) ? clock.monotonic().instant() : Instant.MIN;
    lastLookups.put(zone, new LastLookup(time, inputs, lookup.failures()));
    if (cluster.get().zoneKeys(zone).isEmpty()) {
      forget(zone); // The zone was deleted during the lookup.
    }
    return next;
  }

  /// Records the lagging servers of the parent zone, if nothing else delays the next step.
  private SignedZone withLag(KnownDs known, DsLookup lookup) {
    var zone = known.zone();
    var lag =
        lookup
            .lag()
            .filter(_ -> KeyRollover.waitsForParent(zone))
            .filter(it -> known.contradiction(it.committed().records()).isEmpty());
    if (lag.isEmpty()) {
      return lookup.failures().isEmpty() ? zone.toBuilder().clearParentLag().build() : zone;
    }
    return zone.toBuilder()
        .setParentLag(
            ParentLag.newBuilder()
                .setParent(lag.get().parent().toString())
                .addAllServers(lag.get().servers())
                .setSinceMillis(
                    zone.hasParentLag() ? zone.getParentLag().getSinceMillis() : clock.millis()))
        .build();
  }

  /// Forgets a zone that this node no longer signs.
  public void forget(ZoneId zone) {
    lastLookups.remove(zone);
  }

  /// The absence of a DS record that was never expected is not recorded, because the time of a
  /// recorded DS change delays the zone's first DS record.
  public static boolean isNews(SignedZone setting, RRsetClient.Result ds) {
    return !ds.records().isEmpty()
        || setting.getParentMillis() > 0
        || setting.getParentDsCount() > 0;
  }

  /// Returns the signing state with the result of a lookup.
  public static SignedZone withDs(
      ZoneId zone, SignedZone setting, RRsetClient.Result ds, long nowMillis) {
    var known = new KnownDs(zone, setting);
    return KeyRollover.withParentDs(setting, known.tags(ds.records()), ds.ttlSeconds(), nowMillis)
        .toBuilder()
        .clearParentDs()
        .addAllParentDs(
            ds.records().stream()
                .sorted(Arrays::compareUnsigned)
                .map(ByteString::copyFrom)
                .toList())
        .build();
  }
}
