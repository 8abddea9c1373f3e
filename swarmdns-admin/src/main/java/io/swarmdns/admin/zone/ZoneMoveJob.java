package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.Feature;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.ZoneMove;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Performs each [ZoneMove] on the leader of the zone's placement group. On every node, it also
/// measures how long the current phase of a move has lasted. Thread-safe.
public final class ZoneMoveJob implements GroupEvents.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneMoveJob.class);

  private static final Duration RETRY = Duration.ofSeconds(1);

  /// Exceeds the size of the batches of bulk moves, because a waiting zone may accept no changes.
  private static final int CONCURRENT_MAX = 1_024;

  /// The time after which a phase of a small zone's move counts as stalled.
  public static final Duration PHASE_TIMEOUT = Duration.ofSeconds(30);

  /// The slowest expected rate of copying, which extends that time for large zones.
  private static final long COPIED_BYTES_PER_MILLI = 1_000;

  private static final int PROBLEMS_MAX = 10;

  private final AdminContext context;
  private final GroupEvents events;
  private final ZoneMove moves;
  private final KeyedJob<ZoneId> job;
  private final Map<ZoneId, Phase> phases = new ConcurrentHashMap<>();

  /// The groups whose marks are watched. Accessed only by [#groupsChanged], whose calls never
  /// overlap.
  private final Set<GroupState> watched = Collections.newSetFromMap(new WeakHashMap<>());

  /// @param sinceMillis the monotonic time at which this node learned of the phase
  /// @param failure the reason why this node's last attempt failed; empty if none has
  private record Phase(PlacedZone move, long sinceMillis, String failure) {}

  ZoneMoveJob(AdminContext context, GroupEvents events, ZoneMove moves) {
    this.context = context;
    this.events = events;
    this.moves = moves;
    job = events.scheduler().addKeyedJob("zone moves", CONCURRENT_MAX, RETRY, this::run);
  }

  public void start() {
    context.state().subscribeSettings((now, keys) -> forPlacements(keys, zone -> track(now, zone)));
    events.subscribe(this);
  }

  @Override
  public void groupsChanged() {
    phases.keySet().forEach(this::wake);
    for (var group : events.heldGroups().filter(group -> group.number() != 0).toList()) {
      if (watched.add(group.state())) {
        group.state().subscribeSettings((_, keys) -> forPlacements(keys, this::wake));
      }
      group.state().settings().placedZones().keySet().forEach(this::wake);
    }
  }

  @Override
  public void leadershipGained(GroupContext group) {
    // The job needs no event for each zone.
  }

  private static void forPlacements(Set<SettingKey> keys, Consumer<ZoneId> action) {
    for (var key : keys) {
      if (key.getKind() == SettingKey.Kind.PLACED_ZONE) {
        action.accept(ZoneId.parse(key.getName()));
      }
    }
  }

  private void track(Settings now, ZoneId zone) {
    if (now.isMoving(zone)) {
      var phase = new Phase(now.placedZone(zone), context.clock().monotonic().millis(), "");
      // A snapshot reports settings that have not changed.
      phases.merge(zone, phase, (old, _) -> old.move().equals(phase.move()) ? old : phase);
      wake(zone);
    } else if (phases.remove(zone) != null) {
      wake(zone);
    }
  }

  private void wake(ZoneId zone) {
    job.schedule(zone, Duration.ZERO);
  }

  /// Whether every leader performs moves. Otherwise the node that has begun a move performs it, and
  /// the job takes over only after the move has stalled.
  boolean isResponsible() {
    return context.clusterSettings().supports(Feature.DRIVEN_MOVES);
  }

  private Duration run(ZoneId zone) throws InterruptedException {
    var author = "node " + context.node();
    var led = events.heldGroups().filter(group -> events.leads(group.number())).toList();
    boolean mustRepeat = false;
    for (var group : led) {
      mustRepeat |= hasFailed(zone, moves.removeStaleMark(author, zone, group));
    }
    var cluster = context.clusterSettings();
    if (cluster.isMoving(zone) && events.leads(cluster.placedZone(zone).getGroup())) {
      boolean isDue = isResponsible() || problem(zone).isPresent();
      mustRepeat |= !isDue || hasFailed(zone, moves.advance(author, zone));
    }
    return mustRepeat ? RETRY : JobScheduler.NEVER;
  }

  private boolean hasFailed(ZoneId zone, Optional<Refused> failure) {
    if (failure.isPresent()) {
      var reason = Refusals.text(failure.get());
      LOG.debug("a step of moving zone {} failed: {}", zone, reason);
      phases.computeIfPresent(zone, (_, now) -> new Phase(now.move(), now.sinceMillis(), reason));
    }
    return failure.isPresent();
  }

  /// Returns the problems of the first few stalled moves.
  public List<Problem> problems() {
    return phases.keySet().stream()
        .sorted()
        .flatMap(zone -> problem(zone).stream())
        .limit(PROBLEMS_MAX)
        .toList();
  }

  /// Returns a problem if the zone's move has stayed in its phase for too long.
  Optional<Problem> problem(ZoneId zone) {
    var phase = phases.get(zone);
    if (phase == null) {
      return Optional.empty();
    }
    var move = phase.move();
    long copyMillis = move.getDetails().getImageBytes() / COPIED_BYTES_PER_MILLI;
    long lastedMillis = context.clock().monotonic().millis() - phase.sinceMillis();
    if (lastedMillis < PHASE_TIMEOUT.toMillis() + copyMillis) {
      return Optional.empty();
    }
    var message =
        move.hasMovesTo()
            ? "the move of zone %s from placement group %d to %d has stalled, and the zone accepts no changes"
                .formatted(zone, move.getGroup(), move.getMovesTo())
            : "zone %s is in placement group %d, but cannot be deleted or moved until its copy in group %d is removed"
                .formatted(zone, move.getGroup(), move.getMovesFrom());
    var cause = phase.failure().isEmpty() ? "" : "; the last attempt failed: " + phase.failure();
    return Optional.of(new Problem(ProblemKind.ZONE_MOVE, message + cause).inZone(zone));
  }
}
