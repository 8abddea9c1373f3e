package io.swarmdns.cluster.storage;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.raft.ratis.LogLostException;
import io.swarmdns.raft.ratis.RatisLog;
import io.swarmdns.raft.ratis.RatisLogOptions;
import io.swarmdns.raft.ratis.RatisLogOptions.DiskReserve;
import io.swarmdns.raft.ratis.RatisLogOptions.Timing;
import io.swarmdns.raft.ratis.SharedHeartbeats;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens a node's copy of a replicated log. A founding node creates the log, a joining node waits
/// to be added, and a restarting node continues with its existing copy. If the copy is lost and
/// other nodes have the log, the node rejoins under a new peer ID.
///
/// Used by one thread at a time.
public final class LogOpener {
  private static final Logger LOG = LoggerFactory.getLogger(LogOpener.class);

  private final LogLocation location;
  private final ClusterOptions options;
  private final ClusterTrust trust;
  private final Admission admission;
  private final String name;
  private final LogStateMachine machine;
  private final IncarnationFile incarnation;
  private volatile String peerId = "";
  private volatile int highestUsed;
  private volatile BooleanSupplier suspended = () -> false;
  private volatile Predicate<String> mayLead = _ -> true;
  private volatile Optional<SharedHeartbeats> heartbeats = Optional.empty();

  /// @param machine the state machine to which log entries are applied
  public LogOpener(
      LogLocation location,
      ClusterOptions options,
      ClusterTrust trust,
      Admission admission,
      String name,
      LogStateMachine machine) {
    this.location = location;
    this.options = options;
    this.trust = trust;
    this.admission = admission;
    this.name = name;
    this.machine = machine;
    incarnation = location.incarnation();
  }

  /// Returns the node's peer ID in the most recently opened log.
  public String peerId() {
    return peerId;
  }

  /// Sets the condition under which the log is isolated and read-only. Call this before [#open].
  public void suspendWhile(BooleanSupplier condition) {
    suspended = condition;
  }

  /// Combines this log's heartbeats with those of the node's other logs. Call this before [#open].
  public void shareHeartbeats(SharedHeartbeats shared) {
    heartbeats = Optional.of(shared);
  }

  /// Sets the condition for the peer IDs that can get this node's vote. Call this before [#open].
  public void voteOnlyFor(Predicate<String> candidates) {
    mayLead = candidates;
  }

  /// Opens the node's existing log, or creates or joins a log if the node has none.
  public RatisLog open() throws IOException {
    int current = incarnation.read();
    if (current == 0) {
      return createOrJoin();
    }
    peerId = PeerIds.of(name, current);
    boolean exists = RatisLog.exists(logOptions());
    if (!exists && location.startMode() == LogLocation.StartMode.CREATE_IF_MISSING) {
      return createOrJoin();
    }
    if (!exists && location.peers().exist()) {
      LOG.warn(
          "this node has no copy of the replicated log, or has lost"
              + " it; waiting for the other nodes to send the log");
      return rejoin();
    }
    try {
      return RatisLog.restart(logOptions(), machine);
    } catch (LogLostException e) {
      requirePeers(e);
      LOG.error("{}", e.getMessage());
      restoreAside(moveAside());
      return rejoin();
    }
  }

  /// Determines whether the state machine's content is kept when the node rejoins under a new peer
  /// ID.
  public enum StatePolicy {
    /// The state is correct, although it may be outdated.
    KEEP,
    /// The state does not match the log, and must be discarded completely.
    DISCARD
  }

  /// Rejoins the log under a new peer ID while the node is running, because the previous log was
  /// lost or this node is no longer a member of the log. The previous log must be closed.
  ///
  /// @throws IOException if the node cannot rejoin; the message includes advice for the operator
  RatisLog openNewIncarnation(LogLostException lost, StatePolicy statePolicy) throws IOException {
    requirePeers(lost);
    LOG.error("{}", lost.getMessage());
    if (RatisLog.exists(logOptions())) {
      moveAside();
    }
    return switch (statePolicy) {
      case KEEP -> rejoin();
      case DISCARD -> join();
    };
  }

  /// Returns whether the node is standalone, in which case no other node can join its log.
  public boolean isStandalone() {
    return options.isStandalone();
  }

  /// Ensures that the next incarnation is higher than one of which the log's files have no record,
  /// for example after a disk rollback.
  public void skipPast(int usedIncarnation) {
    highestUsed = Math.max(highestUsed, usedIncarnation);
  }

  public LogLocation location() {
    return location;
  }

  /// Returns the directory of the node's log.
  public Path directory() {
    return location.directory();
  }

  private RatisLog createOrJoin() throws IOException {
    return location.startMode() == LogLocation.StartMode.JOIN ? join() : create();
  }

  /// The incarnation is stored after the log, because an incarnation without a log means that the
  /// log has been lost.
  private RatisLog create() throws IOException {
    int first = incarnation.firstUnusedAbove(incarnationFloor());
    peerId = PeerIds.of(name, first);
    RatisLog.create(logOptions());
    incarnation.write(first);
    return RatisLog.restart(logOptions(), machine);
  }

  private RatisLog join() throws IOException {
    peerId = nextPeerId();
    return RatisLog.join(logOptions(), machine);
  }

  private void requirePeers(LogLostException lost) throws IOException {
    if (!location.peers().exist()) {
      throw new IOException(
          lost.getMessage()
              + ". No other node is known to have the log; restore "
              + location.directory()
              + " from a copy, or run swarmdnsd recover"
              + " --cut-damage to continue with the readable part",
          lost);
    }
  }

  private Path moveAside() throws IOException {
    var aside = RatisLog.moveAside(logOptions());
    LOG.error(
        "moved the remains of the replicated log to {};"
            + " fetching the complete log from the other nodes",
        aside);
    return aside;
  }

  /// Loads the snapshot of a discarded log, so that the node can answer queries until its peers
  /// have sent the current state.
  private void restoreAside(Path aside) {
    try {
      var index = RatisLog.restoreAside(aside, machine);
      if (index.isPresent()) {
        LOG.info(
            "serving zones from the snapshot at index {} until the log has been fetched",
            index.getAsLong());
      } else {
        LOG.warn(
            "{} contains no usable snapshot; its zones are not served"
                + " from this node until the log has been fetched",
            aside);
      }
    } catch (IOException e) {
      LOG.warn("cannot read {}: {}", aside, ExceptionText.of(e));
    }
  }

  private RatisLog rejoin() throws IOException {
    peerId = nextPeerId();
    return RatisLog.rejoin(logOptions(), machine);
  }

  private String nextPeerId() throws IOException {
    return PeerIds.of(name, incarnation.nextAbove(incarnationFloor()));
  }

  private int incarnationFloor() {
    return Math.max(
        highestUsed, IncarnationFile.floor(admission.predecessors(), location.assignment()));
  }

  private RatisLogOptions logOptions() {
    return RatisLogOptions.of(
            location.directory(),
            peerId,
            options.host(),
            location.port(),
            location.id(),
            trust.keyManager(),
            trust.trustNodes(),
            new RaftPeerAccess(trust, suspended))
        .boundTo(options.binder())
        .sharing(heartbeats)
        .votingOnlyFor(mayLead)
        .with(options.wan() ? Timing.FAR : Timing.NEAR)
        .with(DiskReserve.of(options.freeBytesMin()));
  }
}
