package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.ServerAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers which primaries were silent, so that not each of their zones waits for them: for a
/// minute they count as silent, and then one zone finds out. Thread-safe.
final class SilentPrimaries {
  private static final long REMEMBERED_MILLIS = Duration.ofMinutes(1).toMillis();

  private record Silence(String why, long untilMillis) {}

  private final InstantSource clock;
  private final Map<ServerAddress, Silence> silent = new ConcurrentHashMap<>();

  /// Those that answered when they were asked last.
  private final Set<ServerAddress> answering = ConcurrentHashMap.newKeySet();

  private final Set<ServerAddress> returned = ConcurrentHashMap.newKeySet();

  /// Until when those are left alone that have missed a single question.
  private final Map<ServerAddress, Long> passedOver = new ConcurrentHashMap<>();

  SilentPrimaries(InstantSource clock) {
    this.clock = clock;
  }

  void silent(ServerAddress primary, String why) {
    answering.remove(primary);
    silent.put(primary, new Silence(why, clock.millis() + REMEMBERED_MILLIS));
  }

  /// One question was lost. It is still asked where no other primary answers.
  void passOver(ServerAddress primary) {
    passedOver.put(primary, clock.millis() + REMEMBERED_MILLIS);
  }

  boolean isPassedOver(ServerAddress primary) {
    return clock.millis() < passedOver.getOrDefault(primary, 0L);
  }

  void heard(ServerAddress primary) {
    answering.add(primary);
    if (silent.remove(primary) != null) {
      returned.add(primary);
    }
  }

  /// Has it asked all the same: there is reason to believe that it answers.
  void doubt(ServerAddress primary) {
    passedOver.remove(primary);
    silent.computeIfPresent(primary, (_, silence) -> new Silence(silence.why(), 0));
  }

  /// Why it need not be asked now; empty: it may answer.
  Optional<String> silence(ServerAddress primary) {
    return Optional.ofNullable(silent.get(primary))
        .filter(silence -> clock.millis() < silence.untilMillis())
        .map(Silence::why);
  }

  /// Whether asking it takes a moment at most.
  boolean isQuick(ServerAddress primary) {
    return answering.contains(primary) || silence(primary).isPresent();
  }

  /// Those that answer again, each of them once.
  Set<ServerAddress> takeReturned() {
    var some = Set.copyOf(returned);
    returned.removeAll(some);
    return some;
  }
}
