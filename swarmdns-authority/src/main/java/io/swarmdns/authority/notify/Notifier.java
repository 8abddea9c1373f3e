package io.swarmdns.authority.notify;

import io.swarmdns.zone.name.DomainName;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends secondaries what [Courses] decide. Wakes only when something is due. Thread-safe.
final class Notifier {
  private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);

  private final ZoneRecords records;
  private final NameServers nameServers;
  private final SecondaryLine line;
  private final ScheduledExecutorService timer;
  private final ExecutorService workers;
  private final LongSupplier millis;

  private final Courses courses = new Courses();
  private Audience audience = Audience.NONE;
  private @Nullable ScheduledFuture<?> next;
  private long nextMillis = Long.MAX_VALUE;

  private final LongAdder sent = new LongAdder();
  private final LongAdder failed = new LongAdder();

  /// @param workers run what blocks, a virtual thread each
  /// @param millis a clock that only goes forward
  Notifier(
      ZoneRecords records,
      NameServers nameServers,
      SecondaryLine line,
      ScheduledExecutorService timer,
      ExecutorService workers,
      LongSupplier millis) {
    this.records = records;
    this.nameServers = nameServers;
    this.line = line;
    this.timer = timer;
    this.workers = workers;
    this.millis = millis;
  }

  /// Sets who is told from now on.
  ///
  /// @return those that were not, or otherwise
  synchronized List<SecondaryServer> follow(Audience now) {
    audience = now;
    return courses.follow(now, millis.getAsLong());
  }

  /// Tells everybody whom it concerns. Blocks while name servers are looked up.
  void changed(List<ChangedZone> zones) {
    for (var zone : zones) {
      var told = audience(zone.name());
      synchronized (this) {
        told.forEach(server -> courses.changed(server, zone, millis.getAsLong()));
      }
    }
    round();
  }

  /// Asks one server about zones that it may not have.
  void changed(SecondaryServer server, List<ChangedZone> zones) {
    synchronized (this) {
      zones.stream()
          .filter(zone -> server.terms().concern(zone.name()))
          .forEach(zone -> courses.changed(server, zone, millis.getAsLong()));
    }
    round();
  }

  /// Who is told of a zone. Blocks while name servers are looked up.
  List<SecondaryServer> audience(DomainName zone) {
    Audience now;
    synchronized (this) {
      now = audience;
    }
    var told = new ArrayList<>(now.of(zone));
    var terms = now.nameServers().filter(it -> it.concern(zone));
    if (terms.isPresent()) {
      nameServers.of(zone).stream()
          .filter(address -> told.stream().noneMatch(each -> each.address().equals(address)))
          .map(address -> new SecondaryServer(address, terms.get()))
          .toList()
          .forEach(told::add);
    }
    return told;
  }

  /// Forgets zones that another node tells of.
  synchronized void forgetIf(Predicate<ChangedZone> gone) {
    courses.forgetIf(gone);
  }

  /// Sends what is due, and plans the next round.
  private void round() {
    List<Errand> due;
    synchronized (this) {
      due = courses.due(millis.getAsLong());
      plan();
    }
    try {
      due.forEach(errand -> workers.execute(() -> run(errand)));
    } catch (RejectedExecutionException e) {
      LOG.debug("the node is closing");
    }
  }

  private void plan() {
    long wanted = courses.nextMillis();
    if (next != null && !next.isDone() && nextMillis <= wanted) {
      return; // that round plans anew
    }
    if (next != null) {
      next.cancel(false);
    }
    next = null;
    nextMillis = wanted;
    if (wanted != Long.MAX_VALUE) {
      long pause = Math.max(1, wanted - millis.getAsLong());
      try {
        next = timer.schedule(this::wake, pause, TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException e) {
        LOG.debug("the node is closing");
      }
    }
  }

  private void wake() {
    synchronized (this) {
      next = null;
    }
    round();
  }

  private void run(Errand errand) {
    var zone = errand.zone();
    var soa = records.soa(zone.name());
    if (soa.isEmpty()) {
      synchronized (this) {
        courses.gone(errand);
      }
    } else {
      var reply = line.send(errand.server(), errand.step(), zone.name(), soa.get(), zone.serial());
      count(errand.step(), reply);
      LOG.debug("{} {} {}: {}", errand.step(), errand.server().address(), zone, reply);
      synchronized (this) {
        courses.answered(errand, reply, millis.getAsLong());
      }
    }
    round();
  }

  /// Sends one message now, whatever else is planned. Blocks.
  Reply send(SecondaryServer server, Step step, ChangedZone zone) {
    var soa = records.soa(zone.name());
    if (soa.isEmpty()) {
      return new Reply.Silent("is not asked: the zone is gone");
    }
    var reply = line.send(server, step, zone.name(), soa.get(), zone.serial());
    count(step, reply);
    return reply;
  }

  private void count(Step step, Reply reply) {
    if (step == Step.TELL) {
      sent.increment();
      if (!(reply instanceof Reply.Heard)) {
        failed.increment();
      }
    }
  }

  /// NOTIFYs that were sent.
  long sent() {
    return sent.sum();
  }

  /// Those of them that nobody has answered, or with an error.
  long failed() {
    return failed.sum();
  }

  synchronized List<SecondaryState> states() {
    return courses.states(millis.getAsLong());
  }
}
