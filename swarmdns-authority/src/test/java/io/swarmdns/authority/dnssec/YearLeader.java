package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.Served.ShownKey;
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
final class YearLeader {
  /// Looks in a row that change nothing, though the next is due at once: two keys may have steps in
  /// the same second.
  private static final int IN_VAIN_MAX = 5;

  private final YearWorld world;
  private final Set<ShownKey> keys = new HashSet<>();
  private Served served = Served.NOTHING;
  private Optional<ToldStep> told = Optional.empty();
  private int serial;
  private int inVain;

  YearLeader(YearWorld world) {
    this.world = world;
  }

  /// Keys that there were.
  int keyCount() {
    return keys.size();
  }

  void look() throws InterruptedException {
    long now = world.now();
    var pause = world.cluster.look();
    var before = world.setting;
    boolean isNew = see();
    compareWithTold(before, isNew);
    long millis = Math.max(1, Math.min(pause.toMillis(), YearWorld.DAY));
    inVain = isNew || millis >= YearWorld.SECOND ? 0 : inVain + 1;
    if (inVain > IN_VAIN_MAX) {
      throw new AssertionError("it looks again at once, and has done nothing");
    }
    if (!isNew
        && pause.compareTo(Duration.ofMinutes(1)) <= 0
        && told.filter(step -> step.atMillis() > now).isEmpty()) {
      // It would look once a minute until somebody does something.
      millis = Math.clamp(world.nextMillis() - now, millis, YearWorld.HOUR);
    }
    world.lookMillis = now + millis;
    if (!isNew && !world.setting.getStripping() && world.setting.getKeysCount() > 0) {
      checkEnds();
    }
  }

  /// Somebody has done something: what people were told may come otherwise.
  void interrupted() {
    told = Optional.empty();
    see();
  }

  /// What keys do, as others can see.
  private static Set<String> duties(SignedZone zone) {
    return zone.getKeysList().stream()
        .map(key ->
            "%d %b %b %b %b %b"
                .formatted(
                    ZoneKeys.tag(key),
                    ZoneKeys.isShown(key),
                    ZoneKeys.signsZone(key),
                    ZoneKeys.signsKeys(key),
                    ZoneKeys.isForParent(key),
                    zone.getStripping()))
        .collect(Collectors.toSet());
  }

  /// What people were told has come true by now, and nothing else has happened.
  private void compareWithTold(SignedZone before, boolean isNew) {
    long now = world.now();
    boolean isChanged =
        !world.setting.equals(before) && !duties(world.setting).equals(duties(before));
    if (told.isPresent()) {
      long at = told.get().atMillis();
      boolean isTime = at > 0 && now >= at;
      if (isChanged
          ? !isTime && !told.get().text().isEmpty() || isTime && !told.get().isTrue(world.setting)
          : isTime && !isNew) {
        throw new AssertionError(
            "%s, in %d s".formatted(told.get(), (at - now) / YearWorld.SECOND));
      }
    }
    if (isNew) {
      told = Optional.empty();
    } else if (told.isEmpty()) {
      told = world.cluster.report().map(ToldStep::of);
    }
  }

  /// Signatures outlast what any server may still answer with, and any cache has.
  private void checkEnds() {
    byte[] data = world.caches.at(RrType.SOA).orElseThrow().records().getFirst();
    long expire = ByteBuffer.wrap(data).getInt(data.length - 8);
    long left = served.endSeconds() - world.now() / YearWorld.SECOND;
    if (left < expire + world.lagSeconds) {
      throw new AssertionError(
          "signatures end in %d s, EXPIRE is %d: %s".formatted(left, expire, served.firstToEnd()));
    }
  }

  /// Has resolvers see what there is by now; whether that is new.
  private boolean see() {
    var now = world.cluster.setting().orElse(SignedZone.getDefaultInstance());
    boolean isNew = !now.equals(world.setting);
    if (isNew) {
      for (var key : now.getKeysList()) {
        keys.add(ShownKey.of(YearCluster.ZONE, ZoneKeys.data(key)));
      }
      world.tell(text(now));
      world.setting = now;
    }
    if (serial != world.cluster.serial()) {
      serial = world.cluster.serial();
      served = world.cluster.served(served, keys);
      world.caches.zone(served, world.now());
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
