package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.submit.GroupParts;
import io.swarmdns.authority.submit.SettingsDoor;
import io.swarmdns.authority.submit.ZonePlaces;
import io.swarmdns.authority.jobs.ZoneTurns;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.jobs.DueZones;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the zones signed that the swarm signs, and their keys on their course: for each placement
/// group its leader does, and no other node. What there is to know is in the zones and in the
/// swarm's settings, so that the next leader goes on. Thread-safe.
public final class SigningWatch {
  private static final Logger LOG = LoggerFactory.getLogger(SigningWatch.class);

  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final Duration ABSENT = Duration.ofSeconds(10);

  /// Zones that are looked at together: signing takes processors, and edits want them, too.
  private static final int TOGETHER_MAX = 2;

  private final Surroundings around;
  private final ZonePlaces places;
  private final SigningRound round;
  private final ZoneTurns turns;
  private final LateDigests digests;
  private final AtomicBoolean hasBegun = new AtomicBoolean();

  private final Renewals renewals = new Renewals();

  // Guarded by this.
  private final DueZones due = new DueZones();
  private final Set<DomainName> underWay = new HashSet<>();
  private final Set<DomainName> again = new HashSet<>();
  private Set<Integer> led = Set.of();

  /// The node that this is for.
  ///
  /// @param everywhere group 0, which has the swarm's settings
  /// @param groups the placement groups that the node holds, by number
  /// @param workers run what blocks, a virtual thread each
  /// @param timer for delays; nothing that blocks runs there
  public record Surroundings(
      GroupParts everywhere,
      IntFunction<Optional<GroupParts>> groups,
      ExecutorService workers,
      ScheduledExecutorService timer) {}

  /// @param settings changes the swarm's
  /// @param turns with others who edit zones by themselves
  public SigningWatch(
      Surroundings around,
      SettingsDoor settings,
      SwarmSigner signer,
      KeyMaker keys,
      RRsetClient parents,
      ZoneTurns turns,
      NameServerKeys servers) {
    this.around = around;
    this.turns = turns;
    places = new ZonePlaces(this::swarm, around.everywhere().store());
    digests = new LateDigests(this::swarm, around.workers(), keys.random(), new DueZones());
    signer.tellOfLateDigests(digests::later);
    round =
        new SigningRound(
            this::swarm,
            settings,
            signer,
            keys,
            parents,
            new KeySpread(servers),
            digests,
            new SignalledKeys(this::swarm, places, this::heldGroup, keys.random()),
            around.workers(),
            new ConcurrentHashMap<>(),
            renewals);
  }

  private Settings swarm() {
    return around.everywhere().state().settings();
  }

  /// Begins, and ends with the timer. Until a zone is signed no thread is woken.
  public void start() {
    around.everywhere().state().subscribeSettings((_, keys) -> hear(keys));
  }

  private void hear(Set<SettingKey> keys) {
    var signed = keys.stream().filter(key -> key.getKind() == Kind.SIGNED_ZONE).toList();
    boolean isPolicy = keys.stream().anyMatch(key -> key.getKind() == Kind.SIGNING_POLICY);
    if (!signed.isEmpty() && !hasBegun.getAndSet(true)) {
      lookFromNowOn();
    }
    if (hasBegun.get()) {
      signed.forEach(key -> at(DomainName.parse(key.getName()), 0));
      if (isPolicy) {
        allZones().forEach(zone -> at(zone, 0));
      }
    }
  }

  private List<DomainName> allZones() {
    return swarm().all(Kind.SIGNED_ZONE).stream()
        .map(setting -> DomainName.parse(setting.getKey().getName()))
        .toList();
  }

  private void lookFromNowOn() {
    long millis = LOOK.toMillis();
    try {
      var _ =
          around.timer().scheduleWithFixedDelay(this::look, millis, millis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("the node is closing");
    }
  }

  /// Has a zone looked at once so much time has passed; without any, something is new about it.
  private synchronized void at(DomainName zone, long millis) {
    if (underWay.contains(zone)) {
      again.add(zone);
    } else {
      if (millis == 0) {
        renewals.reconsider(zone);
      }
      due.put(zone, nowMillis() + millis);
    }
  }

  /// Moments of this process alone: the clock may be put right.
  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  private Optional<GroupParts> ledGroup(int number) {
    return around.groups().apply(number).filter(group -> group.log().status().leads());
  }

  private Optional<GroupParts> heldGroup(DomainName zone) {
    var number = places.groupOf(zone);
    return number.isEmpty() ? Optional.empty() : around.groups().apply(number.getAsInt());
  }

  private Optional<GroupParts> ledGroup(DomainName zone) {
    var number = places.groupOf(zone);
    return number.isEmpty() ? Optional.empty() : ledGroup(number.getAsInt());
  }

  private synchronized void look() {
    try {
      lead();
      digests.run(this::ledGroup);
      while (underWay.size() < TOGETHER_MAX) {
        var next = due.next(nowMillis());
        if (next.isEmpty()) {
          return;
        }
        var zone = next.get();
        var number = places.groupOf(zone);
        var group = ledGroup(zone);
        if (group.isPresent()) {
          underWay.add(zone);
          around.workers().execute(() -> run(zone, group.get()));
        } else if (number.isEmpty()) {
          at(zone, ABSENT.toMillis()); // it is being made, or gone with its setting soon
        } // else its leader does
      }
    } catch (RuntimeException e) {
      LOG.error("zones are not signed at this moment", e); // and again in a second
    }
  }

  /// Whoever begins to lead a group looks at all of its zones.
  private void lead() {
    var leading = new TreeSet<Integer>();
    var numbers = new ArrayList<>(swarm().groups().keySet());
    numbers.add(0);
    numbers.stream().filter(number -> ledGroup(number).isPresent()).forEach(leading::add);
    if (!leading.equals(led)) {
      led = leading;
      renewals.clear();
      allZones().forEach(zone -> at(zone, 0));
    }
  }

  /// Until the first signature ends in the zones that this node keeps signed; empty without any.
  public OptionalLong secondsValid() {
    long now = round.keys().clock().millis() / 1_000;
    return renewals.firstEndSeconds().stream().map(end -> end - now).findFirst();
  }

  private void run(DomainName zone, GroupParts group) {
    var next = LOOK;
    try {
      next = turns.during(zone, () -> round.run(zone, group));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the node is closing
    } catch (RuntimeException e) {
      LOG.error("{} is not signed at this moment: {}", zone, e.getMessage());
      next = Duration.ofMinutes(1);
    }
    end(zone, next);
  }

  private synchronized void end(DomainName zone, Duration next) {
    underWay.remove(zone);
    boolean isWanted = again.remove(zone);
    if (isWanted || next.compareTo(SigningRound.NEVER) < 0) {
      at(zone, isWanted ? 0 : next.toMillis());
    }
    if (isWanted || next.compareTo(LOOK) < 0) {
      try {
        var _ = around.timer().schedule(this::look, next.toMillis(), TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException e) {
        LOG.debug("the node is closing");
      }
    }
  }
}
