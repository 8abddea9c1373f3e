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

/// Sends secondaries what [NotifySchedule] decide. Wakes only when something is due. Thread-safe.
final class NotifySender {
  private static final Logger LOG = LoggerFactory.getLogger(NotifySender.class);

  private final LocalRRsetLookup records;
  private final NsTargets nameServers;
  private final NotifyClient client;
  private final ScheduledExecutorService timer;
  private final ExecutorService workers;
  private final LongSupplier millis;

  private final NotifySchedule schedule = new NotifySchedule();
  private NotifySet notifySet = NotifySet.NONE;
  private @Nullable ScheduledFuture<?> next;
  private long nextMillis = Long.MAX_VALUE;

  private final LongAdder sent = new LongAdder();
  private final LongAdder failed = new LongAdder();

  /// @param workers run what blocks, a virtual thread each
  /// @param millis a clock that only goes forward
  NotifySender(
      LocalRRsetLookup records,
      NsTargets nameServers,
      NotifyClient client,
      ScheduledExecutorService timer,
      ExecutorService workers,
      LongSupplier millis) {
    this.records = records;
    this.nameServers = nameServers;
    this.client = client;
    this.timer = timer;
    this.workers = workers;
    this.millis = millis;
  }

  /// Sets who is told from now on.
  ///
  /// @return those that were not, or otherwise
  synchronized List<SecondaryServer> configure(NotifySet now) {
    notifySet = now;
    return schedule.configure(now, millis.getAsLong());
  }

  /// Tells everybody whom it concerns. Blocks while name servers are looked up.
  void changed(List<ChangedZone> zones) {
    for (var zone : zones) {
      var targets = notifySet(zone.name());
      synchronized (this) {
        targets.forEach(server -> schedule.changed(server, zone, millis.getAsLong()));
      }
    }
    sendDue();
  }

  /// Asks one server about zones that it may not have.
  void changed(SecondaryServer server, List<ChangedZone> zones) {
    synchronized (this) {
      zones.stream()
          .filter(zone -> server.options().covers(zone.name()))
          .forEach(zone -> schedule.changed(server, zone, millis.getAsLong()));
    }
    sendDue();
  }

  /// Who is told of a zone. Blocks while name servers are looked up.
  List<SecondaryServer> notifySet(DomainName zone) {
    NotifySet now;
    synchronized (this) {
      now = notifySet;
    }
    var targets = new ArrayList<>(now.of(zone));
    var terms = now.nameServers().filter(it -> it.covers(zone));
    if (terms.isPresent()) {
      nameServers.of(zone).stream()
          .filter(address -> targets.stream().noneMatch(each -> each.address().equals(address)))
          .map(address -> new SecondaryServer(address, terms.get()))
          .toList()
          .forEach(targets::add);
    }
    return targets;
  }

  /// Forgets zones that another node tells of.
  synchronized void forgetIf(Predicate<ChangedZone> gone) {
    schedule.forgetIf(gone);
  }

  /// Sends what is due, and plans the next round.
  private void sendDue() {
    List<NotifyTask> due;
    synchronized (this) {
      due = schedule.due(millis.getAsLong());
      scheduleNext();
    }
    try {
      due.forEach(task -> workers.execute(() -> run(task)));
    } catch (RejectedExecutionException e) {
      LOG.debug("the node is closing");
    }
  }

  private void scheduleNext() {
    long wanted = schedule.nextMillis();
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
    sendDue();
  }

  private void run(NotifyTask task) {
    var zone = task.zone();
    var soa = records.soa(zone.name());
    if (soa.isEmpty()) {
      synchronized (this) {
        schedule.onZoneGone(task);
      }
    } else {
      var reply = client.send(task.server(), task.type(), zone.name(), soa.get(), zone.serial());
      count(task.type(), reply);
      LOG.debug("{} {} {}: {}", task.type(), task.server().address(), zone, reply);
      synchronized (this) {
        schedule.onReply(task, reply, millis.getAsLong());
      }
    }
    sendDue();
  }

  /// Sends one message now, whatever else is planned. Blocks.
  SecondaryReply send(SecondaryServer server, NotifyAction step, ChangedZone zone) {
    var soa = records.soa(zone.name());
    if (soa.isEmpty()) {
      return new SecondaryReply.NoResponse("is not asked: the zone is gone");
    }
    var reply = client.send(server, step, zone.name(), soa.get(), zone.serial());
    count(step, reply);
    return reply;
  }

  private void count(NotifyAction step, SecondaryReply reply) {
    if (step == NotifyAction.TELL) {
      sent.increment();
      if (!(reply instanceof SecondaryReply.Acknowledged)) {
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
    return schedule.states(millis.getAsLong());
  }
}
