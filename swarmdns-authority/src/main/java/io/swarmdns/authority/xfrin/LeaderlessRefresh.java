package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.TargetServer;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps secondary zones from expiring on a node that has no leader. The node cannot commit a
/// transfer, but it can query the primary servers: if one of them has the local serial, the local
/// copy is current. Such a confirmation is valid only on this node and is not stored. Thread-safe.
final class LeaderlessRefresh {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderlessRefresh.class);
  private static final int CONCURRENT_MAX = 8;

  private static final Duration ERROR_RETRY = Duration.ofSeconds(10);

  private final RefreshJob shared;
  private final Consumer<ZoneId> onConfirmed;
  private final KeyedJob<ZoneId> queries;
  private final Map<ZoneId, PrimaryContact> confirmations = new ConcurrentHashMap<>();

  LeaderlessRefresh(RefreshJob shared, Consumer<ZoneId> onConfirmed) {
    this.shared = shared;
    this.onConfirmed = onConfirmed;
    queries =
        shared
            .context()
            .scheduler()
            .addKeyedJob("refresh without leader", CONCURRENT_MAX, ERROR_RETRY, this::run);
  }

  /// Returns this node's own last confirmation of a zone, and starts an SOA query if the node has
  /// no leader and a refresh is due. Does not block.
  ///
  /// @param stored the last refresh result in the cluster's settings
  Optional<PrimaryContact> check(
      ZoneId zone, GroupContext group, SoaTimers timers, PrimaryContact stored) {
    // The stored result says nothing about the local copy if this node may have missed edits.
    var own = confirmations.get(zone);
    boolean isStoredValid = group.store().silentSeconds() == 0;
    if (own != null && isStoredValid && stored.getConfirmedMillis() > own.getConfirmedMillis()) {
      forget(zone);
      own = null;
    }
    var last = own == null ? stored : own;
    long ageMillis = Math.abs(shared.zones().clock().millis() - last.getConfirmedMillis());
    boolean isDue =
        (own == null && !isStoredValid) || ageMillis >= timers.refreshDelay(last).toMillis();
    if (isDue && isLeaderless(group)) {
      queries.schedule(zone, Duration.ZERO);
    }
    return Optional.ofNullable(own);
  }

  void forget(ZoneId zone) {
    confirmations.remove(zone);
  }

  /// A refresh needs a leader in the zone's placement group, and its result is stored in group 0.
  private boolean isLeaderless(GroupContext group) {
    return group.store().silentSeconds() > 0
        || !group.log().status().hasLeaderContact()
        || !shared.context().rootGroup().log().status().hasLeaderContact();
  }

  private Duration run(ZoneId zone) throws InterruptedException {
    var primaries = shared.context().cluster().primarySource(zone).flatMap(shared::primaries);
    var group = shared.context().heldGroup(zone).filter(this::isLeaderless);
    if (primaries.isPresent() && group.isPresent()) {
      var serial = primarySerial(zone, group.get());
      if (serial.isPresent()) {
        confirm(zone, primaries.get(), serial.getAsInt());
      }
    }
    return JobScheduler.NEVER;
  }

  /// Returns the primary server's serial for the local copy; empty if it is unknown.
  private OptionalInt primarySerial(ZoneId zone, GroupContext group) {
    var cluster = shared.context().cluster();
    var stored = cluster.primaryContact(zone).orElse(PrimaryContact.getDefaultInstance());
    if (stored.hasSerial()) {
      // The zone has its own serials. Group 0 may record a transfer that this copy has missed.
      long syncedMillis = shared.zones().clock().millis() - 1_000L * group.store().silentSeconds();
      return group.number() == 0 || stored.getConfirmedMillis() <= syncedMillis
          ? RefreshJob.primarySerial(zone, stored, group)
          : OptionalInt.empty();
    }
    var local = group.store().current().get(zone);
    return local == null || cluster.signedZone(zone).isPresent()
        ? OptionalInt.empty()
        : OptionalInt.of(local.current().serial());
  }

  private void confirm(ZoneId zone, List<TargetServer> primaries, int serial)
      throws InterruptedException {
    for (var primary : primaries) {
      if (shared.reachability().holdDownReason(primary.address()).isPresent()) {
        continue;
      }
      try {
        var answer = shared.querySoa(primary, zone.origin(), OptionalInt.of(serial)).answer();
        if (answer.serial() == serial) {
          long now = shared.zones().clock().millis();
          var contact = PrimaryContact.newBuilder().setConfirmedMillis(now);
          answer.expireSeconds().ifPresent(left -> contact.setExpiryMillis(now + 1_000 * left));
          confirmations.put(zone, contact.build());
          onConfirmed.accept(zone);
          return;
        }
      } catch (TransferFailed e) {
        LOG.debug("cannot confirm zone {} without a leader: {}", zone, e.reason());
      }
    }
  }
}
