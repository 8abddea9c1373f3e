package io.swarmdns.cluster.clock;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.peer.identity.ClockSkew;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.SharedTimer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides whether this node's clock is in doubt. The last trusted reading is continued with the
/// monotonic clock, and saved across restarts. The clock is in doubt while it differs from that
/// expected time, or from a majority of the nodes. Every reading is checked, so a step cannot slip
/// between the check and the use. Thread-safe.
public final class ClockMonitor implements NodeClock, AutoCloseable {
  /// A clock is trusted again after this running time without a step or a disagreement.
  static final Duration PROBATION = Duration.ofDays(1);

  private static final Logger LOG = LoggerFactory.getLogger(ClockMonitor.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration SAVE_INTERVAL = Duration.ofMinutes(1);

  private final ClockFile file;
  private final InstantSource calendar;
  private final InstantSource monotonic;
  private final List<Runnable> stepListeners = new CopyOnWriteArrayList<>();

  private volatile MajorityClock majority;

  // Guarded by this.
  private long lastMillis;
  private long lastMonotonicMillis;
  private long expectedMillis;
  private long probationMillis;

  /// The cluster's last trusted time, as an offset from the monotonic clock.
  private OptionalLong confirmedOffsetMillis = OptionalLong.empty();

  private ClockSkew.Agreement agreement = ClockSkew.Agreement.AGREES;
  private boolean hasStepped;
  private boolean isNew;

  public ClockMonitor(ClockFile file, InstantSource calendar, LongSupplier nanoTime) {
    this.file = file;
    this.calendar = calendar;
    var start = calendar.instant();
    long startNanos = nanoTime.getAsLong();
    monotonic = () -> start.plusNanos(nanoTime.getAsLong() - startNanos);
    majority = new MajorityClock(calendar, monotonic, List::of);
    lastMonotonicMillis = start.toEpochMilli();
    var stored = file.read();
    isNew = stored.isEmpty();
    var saved = stored.orElse(new ClockFile.State(start.toEpochMilli(), start.toEpochMilli(), 0));
    lastMillis = saved.lastMillis();
    expectedMillis = saved.expectedMillis();
    probationMillis = saved.probationMillis();
  }

  public void start(SharedTimer timer) {
    timer.repeat("clock check", POLL_INTERVAL, POLL_INTERVAL, this::poll);
    timer.repeatOn(
        "clock file", Thread::startVirtualThread, Duration.ZERO, SAVE_INTERVAL, this::save);
  }

  /// Adds a listener for steps of the clock. It must not block.
  public void onStep(Runnable listener) {
    stepListeners.add(listener);
  }

  private void poll() {
    if (takeStep()) {
      stepListeners.forEach(Runnable::run);
    }
  }

  private synchronized boolean takeStep() {
    update();
    boolean result = hasStepped;
    hasStepped = false;
    return result;
  }

  /// Blocks until the state is on disk.
  void save() {
    file.write(this::state);
  }

  public synchronized ClockFile.State state() {
    update();
    return new ClockFile.State(lastMillis, expectedMillis, probationMillis);
  }

  private void update() {
    long now = calendar.millis();
    long elapsed = monotonic.millis() - lastMonotonicMillis;
    lastMonotonicMillis += elapsed;
    expectedMillis += elapsed;
    if (!isNear(now, lastMillis + elapsed)) {
      LOG.warn(
          "the time has jumped from {} to {}, by a downtime or a step of the clock",
          Instant.ofEpochMilli(lastMillis),
          Instant.ofEpochMilli(now));
      hasStepped = true;
      probationMillis = 0;
    } else if (agreement == ClockSkew.Agreement.AGREES) {
      probationMillis += elapsed;
    }
    lastMillis = now;
    if (probationMillis >= PROBATION.toMillis()) {
      confirmedOffsetMillis = OptionalLong.empty(); // A return to that time is now a step.
      trust(now);
    } else if (isNear(now, expectedMillis) || isConfirmed(now)) {
      trust(now);
    }
  }

  private void trust(long millis) {
    expectedMillis = millis;
    probationMillis = 0;
  }

  private boolean isConfirmed(long millis) {
    return confirmedOffsetMillis.isPresent()
        && isNear(millis, lastMonotonicMillis + confirmedOffsetMillis.getAsLong());
  }

  private static boolean isNear(long millis, long otherMillis) {
    return Math.abs(millis - otherMillis) <= STEP_MAX.toMillis();
  }

  synchronized void setAgreement(ClockSkew.Agreement next) {
    update();
    agreement = next;
  }

  /// Ends the doubt after a step or a downtime, if the clock agrees with a recent trusted time, now
  /// or after a later correction. A new or restored node has no saved reading, and therefore
  /// expects that time.
  public synchronized void confirm(long trustedMillis) {
    update();
    if (isNear(lastMillis, trustedMillis)) {
      expectedMillis = lastMillis;
    } else if (isNew) {
      expectedMillis = trustedMillis;
      probationMillis = 0;
    }
    isNew = false;
    // After a long time without a leader, the stored time is outdated and confirms no later step.
    confirmedOffsetMillis =
        trustedMillis < expectedMillis - STEP_MAX.toMillis()
            ? OptionalLong.empty()
            : OptionalLong.of(trustedMillis - lastMonotonicMillis);
  }

  @Override
  public Instant instant() {
    return calendar.instant();
  }

  @Override
  public long millis() {
    return calendar.millis();
  }

  @Override
  public synchronized OptionalLong checkedMillis() {
    update();
    return lastMillis == expectedMillis && agreement != ClockSkew.Agreement.OUTVOTED
        ? OptionalLong.of(lastMillis)
        : OptionalLong.empty();
  }

  /// @param offsets queries the other nodes; see [MajorityClock]
  public void setOtherClocks(Supplier<List<Long>> offsets) {
    majority = new MajorityClock(calendar, monotonic, offsets);
  }

  @Override
  public OptionalLong majorityMillis(int clocksMin) {
    return majority.millis(clocksMin);
  }

  @Override
  public InstantSource monotonic() {
    return monotonic;
  }

  @Override
  public NodeClock notBehind() {
    return new NotBehindClock();
  }

  /// Differs from its monitor only in the calendar time.
  private final class NotBehindClock implements NodeClock {
    @Override
    public Instant instant() {
      var state = state();
      return Instant.ofEpochMilli(Math.max(state.lastMillis(), state.expectedMillis()));
    }

    @Override
    public OptionalLong checkedMillis() {
      return ClockMonitor.this.checkedMillis();
    }

    @Override
    public OptionalLong majorityMillis(int clocksMin) {
      return ClockMonitor.this.majorityMillis(clocksMin);
    }

    @Override
    public InstantSource monotonic() {
      return monotonic;
    }

    @Override
    public NodeClock notBehind() {
      return this;
    }
  }

  public Optional<Problem> warning() {
    return isInDoubt()
        ? Optional.of(
            new Problem(
                ProblemKind.CLOCK_DOUBT,
                "the clock is in doubt after a step, a downtime or a disagreement, so key rollovers and automatic deletion are paused"))
        : Optional.empty();
  }

  @Override
  public void close() {
    save();
    file.close();
  }
}
