package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.AddressText;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The recent senders of refused NOTIFY messages for secondary zones. The nodes exchange these
/// refusals, but keep them only in memory, because any client can cause one. Thread-safe.
public final class RefusedNotifies {
  static final int ZONES_MAX = 10_000;
  static final int SENDERS_PER_ZONE_MAX = 4;
  static final Duration RETENTION = Duration.ofDays(7);

  /// A sender retransmits its NOTIFY, so further refusals within this time are not recorded.
  static final Duration REPEAT_INTERVAL = Duration.ofMinutes(1);

  private final InstantSource clock;

  // Guarded by this. All maps have their oldest entry first.
  private final LinkedHashMap<ZoneId, LinkedHashMap<Requester, Instant>> byZone =
      new LinkedHashMap<>();
  private final Set<Refusal> unsent = new LinkedHashSet<>();

  record Refusal(ZoneId zone, Requester sender) {}

  RefusedNotifies(InstantSource clock) {
    this.clock = clock;
  }

  /// Explains why a NOTIFY for a secondary zone is refused, and how to allow the sender.
  public static String reason(ZoneId zone, Requester sender) {
    var grant =
        ShellCommand.of("swarmctl grant notify", zone, "--from", AddressText.of(sender.address()))
            .withOption("--key", sender.key().stream().toList());
    return "the sender is not a primary server of the zone, and no grant allows it."
        + " If you trust the sender, run: "
        + grant;
  }

  /// Records a refusal by this node, for [#takeUnsent].
  synchronized void addLocal(Refusal refusal) {
    if (add(refusal) && unsent.size() < NotifyForwarder.ZONES_MAX) {
      unsent.add(refusal);
    }
  }

  /// @return false if the refusal only repeats a recent one
  synchronized boolean add(Refusal refusal) {
    var now = clock.instant();
    var senders = byZone.getOrDefault(refusal.zone, new LinkedHashMap<>());
    var last = senders.get(refusal.sender);
    if (last != null && Duration.between(last, now).abs().compareTo(REPEAT_INTERVAL) < 0) {
      return false;
    }
    senders.putLast(refusal.sender, now);
    if (senders.size() > SENDERS_PER_ZONE_MAX) {
      senders.pollFirstEntry();
    }
    byZone.putLast(refusal.zone, senders);
    if (byZone.size() > ZONES_MAX) {
      byZone.pollFirstEntry();
    }
    return true;
  }

  synchronized boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  /// Returns and clears the refusals that the other nodes have not received yet.
  synchronized List<Refusal> takeUnsent() {
    var taken = List.copyOf(unsent);
    unsent.clear();
    return taken;
  }

  /// Returns the time of the last refusal of each recent sender.
  synchronized Map<Requester, Instant> senders(ZoneId zone) {
    var recent = new LinkedHashMap<>(byZone.getOrDefault(zone, new LinkedHashMap<>()));
    recent.values().removeIf(clock.instant().minus(RETENTION)::isAfter);
    return recent;
  }

  /// Returns a warning for each recent sender that the settings would still refuse.
  List<Problem> warnings(Settings settings, ZoneId zone) {
    var warnings = new ArrayList<Problem>();
    for (var refusal : senders(zone).entrySet()) {
      var sender = refusal.getKey();
      if (settings.primarySource(zone).isPresent()
          && !RefreshScheduler.isPrimary(settings, zone, sender.address())
          && !new Acl(settings).decide(Verb.NOTIFY, zone, sender).allowed()) {
        var time = refusal.getValue().truncatedTo(ChronoUnit.SECONDS);
        var message = "a NOTIFY for %s from %s was refused at %s".formatted(zone, sender, time);
        warnings.add(
            Problem.unlisted("notify-refused", message + ": " + reason(zone, sender), Remedy.NONE)
                .inZone(zone));
      }
    }
    return warnings;
  }
}
