package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.ServedSnapshot.PublishedKey;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.RrType;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Whoever leads in a simulated year: looks at the zone when it is due. What comes of it goes to
/// resolvers, and is held against what people were told.
final class RolloverSimLeader {
  /// Looks in a row that change nothing, though the next is due at once: two keys may have steps in
  /// the same second.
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

  /// Keys that there were.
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
      throw new AssertionError("it looks again at once, and has done nothing");
    }
    if (!isNew
        && pause.compareTo(Duration.ofMinutes(1)) <= 0
        && announced.filter(step -> step.atMillis() > now).isEmpty()) {
      // It would look once a minute until somebody does something.
      millis = Math.clamp(world.nextMillis() - now, millis, RolloverSimWorld.HOUR);
    }
    world.nextPollMillis = now + millis;
    if (!isNew && !world.setting.getStripping() && world.setting.getKeysCount() > 0) {
      checkExpiry();
    }
  }

  /// Somebody has done something: what people were told may come otherwise.
  void interrupted() {
    announced = Optional.empty();
    observe();
  }

  /// What keys do, as others can see.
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

  /// What people were told has come true by now, and nothing else has happened.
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
            "%s, in %d s".formatted(announced.get(), (at - now) / RolloverSimWorld.SECOND));
      }
    }
    if (isNew) {
      announced = Optional.empty();
    } else if (announced.isEmpty()) {
      announced = world.cluster.report().map(AnnouncedStep::of);
    }
  }

  /// Signatures outlast what any server may still answer with, and any cache has.
  private void checkExpiry() {
    byte[] data = world.caches.at(RrType.SOA).orElseThrow().records().getFirst();
    long expire = ByteBuffer.wrap(data).getInt(data.length - 8);
    long left = served.expirySeconds() - world.now() / RolloverSimWorld.SECOND;
    if (left < expire + world.lagSeconds) {
      throw new AssertionError(
          "signatures end in %d s, EXPIRE is %d: %s"
              .formatted(left, expire, served.firstToExpire()));
    }
  }

  /// Has resolvers see what there is by now; whether that is new.
  private boolean observe() {
    var now = world.cluster.setting().orElse(SignedZone.getDefaultInstance());
    boolean isNew = !now.equals(world.setting);
    if (isNew) {
      for (var key : now.getKeysList()) {
        keys.add(PublishedKey.of(RolloverSimCluster.ZONE, ZoneKeys.dnskeyRdata(key)));
      }
      world.log(text(now));
      world.setting = now;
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
