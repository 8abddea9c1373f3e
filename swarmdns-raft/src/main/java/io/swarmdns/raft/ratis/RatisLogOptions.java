package io.swarmdns.raft.ratis;

import io.swarmdns.peer.channel.PortBinder;
import io.swarmdns.peer.channel.RecoveryInterceptor;
import io.swarmdns.raft.log.LogMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// The options for opening a node's replicated log.
///
/// @param directory the log's directory, for its exclusive use
/// @param peerId this node's ID in the log; a node that lost its log must use a new ID
/// @param host the host name or address at which other members reach this node's log
/// @param binder binds the log port
/// @param port the log port, 1 to 65535; 0 for a standalone node, which does not listen
/// @param group the Raft group ID. It is derived from the cluster ID, and is the same on all
///   members
/// @param keys this node's TLS identity; queried for each connection, so that certificates can be
///   renewed
/// @param trust validates the certificates of other nodes
/// @param access determines the peer IDs that each caller may use
/// @param mayLead tests whether a peer ID can get this node's vote
public record RatisLogOptions(
    Path directory,
    String peerId,
    String host,
    PortBinder binder,
    int port,
    UUID group,
    X509ExtendedKeyManager keys,
    X509ExtendedTrustManager trust,
    PeerAccess access,
    Timing timing,
    Snapshots snapshots,
    Bounds bounds,
    DiskReserve diskReserve,
    Optional<SharedHeartbeats> heartbeats,
    Predicate<String> mayLead) {
  /// The timeouts of the Raft protocol.
  ///
  /// @param heartbeatInterval the longest time between a leader's requests to a follower. It
  ///   determines the timeouts of the [LeaderMonitor]
  /// @param electionMin the lower bound of the randomized election timeout, which applies while no
  ///   leader is known
  /// @param electionMax the upper bound of that timeout. A leader also steps down if it has had no
  ///   majority for this long
  /// @param stepDownWait the time that a former leader waits before starting an election, if it
  ///   stepped down because it could not reach a majority
  /// @param requestTimeout the timeout of one RPC to another member
  /// @param memberChangeTimeout the timeout of a membership change, including the new member's
  ///   catch-up
  /// @param startTimeout the base timeout for opening the log; time proportional to the log's size
  ///   is added
  public record Timing(
      Duration heartbeatInterval,
      Duration electionMin,
      Duration electionMax,
      Duration stepDownWait,
      Duration requestTimeout,
      Duration memberChangeTimeout,
      Duration startTimeout) {
    /// Timeouts for nodes within one region. Election timeouts of 150 to 300 ms caused spurious
    /// elections on busy machines.
    public static final Timing NEAR =
        new Timing(
            Duration.ofMillis(150),
            Duration.ofMillis(300),
            Duration.ofMillis(600),
            Duration.ofMillis(500),
            Duration.ofSeconds(3),
            Duration.ofSeconds(60),
            Duration.ofSeconds(60));

    /// Timeouts for nodes in different regions, with a round trip of up to 300 ms. Opening a TLS
    /// connection takes three round trips. Tests set a longer heartbeat interval, so that a busy
    /// machine causes no election.
    public static final Timing FAR =
        new Timing(
            Duration.ofMillis(Long.getLong("swarmdns.wan-heartbeat-millis", 200)),
            Duration.ofMillis(1200),
            Duration.ofMillis(2400),
            Duration.ofMillis(2000),
            Duration.ofSeconds(5),
            Duration.ofSeconds(120),
            Duration.ofSeconds(60));

    /// All heartbeats of a node are sent at the same moments, which saves wake-ups.
    long nextHeartbeatNanos(long nowNanos) {
      long interval = heartbeatInterval.toNanos();
      return nowNanos - Math.floorMod(nowNanos, interval) + interval;
    }

    /// @throws IllegalArgumentException unless `0 < 2 * heartbeatInterval <= electionMin <
    ///   electionMax`
    public Timing {
      if (!heartbeatInterval.isPositive()
          || electionMin.compareTo(heartbeatInterval.multipliedBy(2)) < 0) {
        throw new IllegalArgumentException(
            "heartbeatInterval "
                + heartbeatInterval
                + " must be positive, and at most half of electionMin "
                + electionMin);
      }
      if (electionMax.compareTo(electionMin) <= 0) {
        throw new IllegalArgumentException(
            "electionMax " + electionMax + " must exceed electionMin " + electionMin);
      }
    }
  }

  /// The snapshot thresholds. A snapshot is taken after this many entries or bytes of entries,
  /// whichever comes first.
  public record Snapshots(long afterEntries, long afterBytes) {
    public static final Snapshots DEFAULT = new Snapshots(20_000, 64L << 20);

    /// @throws IllegalArgumentException if a threshold is not positive
    public Snapshots {
      if (afterEntries < 1 || afterBytes < 1) {
        throw new IllegalArgumentException(
            "snapshot thresholds must be positive: "
                + afterEntries
                + " entries, "
                + afterBytes
                + " bytes");
      }
    }
  }

  /// The limits on the number and total size of the leader's proposals in flight.
  public record Bounds(int entries, int bytes) {
    public static final Bounds DEFAULT = new Bounds(1024, 32 << 20);

    /// @throws IllegalArgumentException if the limits do not allow one entry of the maximum size
    public Bounds {
      if (entries < 1 || bytes < RatisSettings.ENTRY_BYTES_MAX) {
        throw new IllegalArgumentException(
            "the in-flight limits of "
                + entries
                + " entries and "
                + bytes
                + " bytes are too small");
      }
    }
  }

  /// The free disk space below which the node rejects proposals. The threshold is the smaller of
  /// `bytes` and `percent` of the file system's size.
  ///
  /// @param percent 0 to 99
  public record DiskReserve(long bytes, int percent) {
    public static final DiskReserve DEFAULT = of(256L << 20);

    /// Creates a reserve of this many bytes, limited to 5% of the file system.
    public static DiskReserve of(long bytes) {
      return new DiskReserve(bytes, 5);
    }

    /// Returns the reserve in bytes for the file system of an existing directory.
    public long bytesOn(Path directory) {
      return Math.min(bytes, directory.toFile().getTotalSpace() / 100 * percent);
    }

    /// @throws IllegalArgumentException if a value is out of range
    public DiskReserve {
      if (bytes < 0 || percent < 0 || percent > 99) {
        throw new IllegalArgumentException(
            "invalid disk reserve: " + bytes + " bytes, " + percent + "%");
      }
    }
  }

  /// Returns whether this is a standalone node. The log of a standalone node cannot have other
  /// members.
  boolean isStandalone() {
    return port == 0;
  }

  RecoveryInterceptor interceptor() {
    return new RecoveryInterceptor(access::recovery, access::isSuspended);
  }

  /// Returns this node as a voting member.
  LogMember self() {
    return new LogMember(peerId, host, port, LogMember.Vote.VOTER);
  }

  /// Creates options with the default timing, snapshot thresholds, in-flight limits and disk
  /// reserve.
  public static RatisLogOptions of(
      Path directory,
      String peerId,
      String host,
      int port,
      UUID group,
      X509ExtendedKeyManager keys,
      X509ExtendedTrustManager trust,
      PeerAccess access) {
    return new RatisLogOptions(
        directory,
        peerId,
        host,
        new PortBinder(host),
        port,
        group,
        keys,
        trust,
        access,
        Timing.NEAR,
        Snapshots.DEFAULT,
        Bounds.DEFAULT,
        DiskReserve.DEFAULT,
        Optional.empty(),
        _ -> true);
  }

  /// Returns a copy with different timeouts.
  public RatisLogOptions with(Timing newTiming) {
    return copy(binder, newTiming, snapshots, bounds, diskReserve);
  }

  /// Returns a copy with different snapshot thresholds.
  public RatisLogOptions with(Snapshots newSnapshots) {
    return copy(binder, timing, newSnapshots, bounds, diskReserve);
  }

  /// Returns a copy with different in-flight limits.
  public RatisLogOptions with(Bounds newBounds) {
    return copy(binder, timing, snapshots, newBounds, diskReserve);
  }

  /// Returns a copy with a different disk reserve.
  public RatisLogOptions with(DiskReserve newReserve) {
    return copy(binder, timing, snapshots, bounds, newReserve);
  }

  /// Returns a copy that listens on a different address from the one advertised to other members.
  public RatisLogOptions boundTo(PortBinder newBinder) {
    return copy(newBinder, timing, snapshots, bounds, diskReserve);
  }

  /// Returns a copy that combines its heartbeats with those of other logs while it is idle.
  public RatisLogOptions sharing(Optional<SharedHeartbeats> shared) {
    return withPeers(shared, mayLead);
  }

  /// Returns a copy with a different condition for [#mayLead].
  public RatisLogOptions votingOnlyFor(Predicate<String> condition) {
    return withPeers(heartbeats, condition);
  }

  private RatisLogOptions withPeers(
      Optional<SharedHeartbeats> shared, Predicate<String> candidates) {
    return new RatisLogOptions(
        directory,
        peerId,
        host,
        binder,
        port,
        group,
        keys,
        trust,
        access,
        timing,
        snapshots,
        bounds,
        diskReserve,
        shared,
        candidates);
  }

  private RatisLogOptions copy(
      PortBinder newBinder,
      Timing newTiming,
      Snapshots newSnapshots,
      Bounds newBounds,
      DiskReserve newReserve) {
    return new RatisLogOptions(
        directory,
        peerId,
        host,
        newBinder,
        port,
        group,
        keys,
        trust,
        access,
        newTiming,
        newSnapshots,
        newBounds,
        newReserve,
        heartbeats,
        mayLead);
  }
}
