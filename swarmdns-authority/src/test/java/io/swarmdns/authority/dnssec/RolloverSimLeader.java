package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.ServedSnapshot.PublishedKey;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.RrType;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The leader in the rollover simulation. Runs the signing job when it is due, passes each new zone
/// version to [ResolverCaches], and checks that rollover steps happen as announced.
final class RolloverSimLeader {
  /// The maximum number of consecutive runs that change nothing and request an immediate rerun. A
  /// few are legitimate, because two keys can have steps in the same second.
  private static final int IDLE_RUNS_MAX = 5;

  private final RolloverSimWorld world;
  private final Set<PublishedKey> keys = new HashSet<>();
  private ServedSnapshot served = ServedSnapshot.NOTHING;
  private Optional<AnnouncedStep> announced = Optional.empty();
  private int serial;
  private int idleRuns;

  RolloverSimLeader(RolloverSimWorld world) {
    this.world = world;
  }

  /// The number of keys that the zone has had so far.
  int keyCount() {
    return keys.size();
  }

  void poll() throws InterruptedException {
    long now = world.now();
    var pause = world.cluster.runSigningJob();
    var before = world.setting;
    boolean isNew = observe();
    checkAnnouncement(before, isNew);
    long millis = Math.max(1, Math.min(pause.toMillis(), RolloverSimWorld.DAY));
    idleRuns = isNew || millis >= RolloverSimWorld.SECOND ? 0 : idleRuns + 1;
    if (idleRuns > IDLE_RUNS_MAX) {
      throw new AssertionError(
          "the signing job keeps requesting an immediate rerun without making progress");
    }
    if (!isNew
        && pause.compareTo(Duration.ofMinutes(1)) <= 0
        && announced.filter(step -> step.atMillis() > now).isEmpty()) {
      // While it waits for an external event, the job would run every minute. Skip those runs.
      millis = Math.clamp(world.nextMillis() - now, millis, RolloverSimWorld.HOUR);
    }
    world.nextPollMillis = now + millis;
    if (!isNew && !world.setting.getStripping() && world.setting.getKeysCount() > 0) {
      checkExpiry();
    }
  }

  /// Discards the announced step after an external event, which may have changed the schedule.
  void interrupted() {
    announced = Optional.empty();
    observe();
  }

  /// Returns the externally visible roles of each key.
  private static Set<String> keyRoles(SignedZone zone) {
    return zone.getKeysList().stream()
        .map(key ->
            "%d %b %b %b %b %b"
                .formatted(
                    ZoneKeys.tag(key),
                    ZoneKeys.isPublished(key),
                    ZoneKeys.signsZone(key),
                    ZoneKeys.signsKeys(key),
                    ZoneKeys.needsDs(key),
                    zone.getStripping()))
        .collect(Collectors.toSet());
  }

  /// Checks that the announced step happened if it was due, and that no key role changed earlier.
  private void checkAnnouncement(SignedZone before, boolean isNew) {
    long now = world.now();
    boolean isChanged =
        !world.setting.equals(before) && !keyRoles(world.setting).equals(keyRoles(before));
    if (announced.isPresent()) {
      long at = announced.get().atMillis();
      boolean isTime = at > 0 && now >= at;
      if (isChanged
          ? !isTime && !announced.get().text().isEmpty()
              || isTime && !announced.get().hasHappened(world.setting)
          : isTime && !isNew) {
        throw new AssertionError(
            "the rollover differs from the announcement %s, due in %d s"
                .formatted(announced.get(), (at - now) / RolloverSimWorld.SECOND));
      }
    }
    if (isNew) {
      announced = Optional.empty();
    } else if (announced.isEmpty()) {
      announced = world.cluster.report().map(AnnouncedStep::of);
    }
  }

  /// Checks that all signatures remain valid for the SOA EXPIRE time plus the maximum lag of a name
  /// server.
  private void checkExpiry() {
    byte[] data = world.caches.at(RrType.SOA).orElseThrow().records().getFirst();
    long expire = ByteBuffer.wrap(data).getInt(data.length - 8);
    long left = served.expirySeconds() - world.now() / RolloverSimWorld.SECOND;
    if (left < expire + world.lagSeconds) {
      throw new AssertionError(
          "signatures expire in %d s, but SOA EXPIRE is %d s: %s"
              .formatted(left, expire, served.firstToExpire()));
    }
  }

  /// Passes the current zone version to the resolver caches. Returns whether the zone or its
  /// signing state has changed.
  private boolean observe() {
    var now = world.cluster.setting().orElse(SignedZone.getDefaultInstance());
    boolean isNew = !now.equals(world.setting);
    if (isNew) {
      for (var key : now.getKeysList()) {
        keys.add(PublishedKey.of(RolloverSimCluster.ZONE.origin(), ZoneKeys.dnskeyRdata(key)));
      }
      world.log(text(now));
      world.setting = now;
      if (!now.getRefusal().isEmpty()) {
        throw new AssertionError("the safety check refused a step: " + now.getRefusal());
      }
    }
    if (serial != world.cluster.serial()) {
      serial = world.cluster.serial();
      served = world.cluster.served(served, keys);
      world.caches.onZoneChanged(served, world.now());
      return true;
    }
    return isNew;
  }

  private static String text(SignedZone zone) {
    return (zone.getStripping() ? "stripping " : zone.getEnding() ? "ending " : "")
        + zone.getKeysList().stream()
            .map(key ->
                ZoneKeys.tag(key)
                    + "/"
                    + key.getAlgorithm()
                    + (key.hasZone()
                        ? " Z:" + key.getZone().getStage() + (key.getZone().getSettled() ? "!" : "")
                        : "")
                    + (key.hasEntry() ? " E:" + key.getEntry().getStage() : ""))
            .collect(Collectors.joining(", "))
        + " parent "
        + zone.getParentKeysList();
  }
}
