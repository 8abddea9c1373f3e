package io.swarmdns.cluster.recovery;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.swarmdns.cluster.replica.Peers;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.gossip.membership.SwimMembership;
import io.swarmdns.peer.channel.HostResolver;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.proto.IdentifyReply;
import io.swarmdns.proto.IdentifyRequest;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects a second process with this node's identity, such as a cloned virtual machine.
///
/// Each process has a random ID. The only proof of a duplicate is a process that authenticates with
/// this node's certificate and reports another ID. Peers only supply the addresses to check.
///
/// The check runs before the logs are opened if the node's address has changed or does not belong
/// to this machine, and again every few seconds while the node has no leader. Until a duplicate
/// process detects the original and stops, the peers' gossip ignores the duplicate. Thread-safe.
public final class DuplicateNodeMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(DuplicateNodeMonitor.class);

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  /// How long the warning about a duplicate lasts. A supervisor may keep restarting the clone, so
  /// the warning must outlast a single attempt.
  private static final Duration WARNING_DURATION = Duration.ofMinutes(10);

  private static final int PROCESS_ID_BYTES = 16;
  private static final int ADDRESSES_MAX = 16;

  /// The number of peers in a repeated check. A call can need a TLS handshake, and all nodes lose
  /// their leader together, so calls to all peers could overload a large cluster.
  private static final int SAMPLE_SIZE = 3;

  private final ClusterFiles files;
  private final ClusterTrust trust;
  private final PeerPoller poller;
  private final String name;
  private final HostPort address;
  private final Set<HostPort> peerAddresses = new LinkedHashSet<>();
  private final ByteString processId;
  private final long startNanos = System.nanoTime();
  private final AtomicBoolean checking = new AtomicBoolean();
  private volatile long nextCheckNanos = startNanos + CHECK_INTERVAL.toNanos();
  private volatile boolean hasLeaderContact;
  private volatile boolean isDuplicate;
  private volatile Optional<Peers> peers = Optional.empty();
  private volatile Optional<Sighting> sighting = Optional.empty();

  private record Sighting(String address, long nanos) {}

  /// @param address this node's advertised host and peer port
  /// @param seeds the hosts and peer ports of other nodes
  public DuplicateNodeMonitor(
      ClusterFiles files,
      ClusterTrust trust,
      HostPort address,
      List<HostPort> seeds,
      PeerPoller poller,
      SecureRandom random) {
    this.poller = poller;
    this.files = files;
    this.trust = trust;
    this.address = address;
    name = trust.identity().subject().name();
    peerAddresses.addAll(SwimMembership.lastKnown(files.members()));
    peerAddresses.addAll(seeds);
    byte[] id = new byte[PROCESS_ID_BYTES];
    random.nextBytes(id);
    processId = ByteString.copyFrom(id);
  }

  /// Checks for a duplicate at startup. The check does not block if the node starts at its previous
  /// address and that address belongs to this machine.
  ///
  /// @throws DuplicateNodeException if another process runs as this node
  public void checkAtStart() throws IOException {
    var last = lastAddress();
    var candidates = new LinkedHashSet<HostPort>();
    boolean moved = Files.exists(files.members()) && !last.equals(Optional.of(address));
    if (moved) {
      last.ifPresent(candidates::add);
      candidates.addAll(peerAddresses);
    }
    if (!isLocal(address.host())) {
      candidates.add(address);
    }
    var original = findOriginal(candidates);
    if (original.isPresent()) {
      throw new DuplicateNodeException(errorMessage(original.get()));
    }
    if (!moved) {
      Thread.ofPlatform().daemon().name("tls-warm-up").start(this::warmUp);
    }
    if (!last.equals(Optional.of(address))) {
      try {
        PrivateFiles.write(files.lastAddress(), address + "\n");
      } catch (IOException e) {
        LOG.warn("cannot write {}: {}", files.lastAddress(), ExceptionText.of(e));
      }
    }
  }

  /// Calls some peers while the logs are being opened, to warm up TLS. The first TLS handshake of a
  /// JVM takes seconds on a busy machine, and queries wait only 2 seconds for a relay link before
  /// they get stale answers.
  private void warmUp() {
    try (var channels = new PeerChannels(trust)) {
      var _ = identifyAll(samplePeers(), channels);
    } catch (IOException e) {
      LOG.debug("cannot connect to the peers to warm up TLS", e);
    }
  }

  private List<HostPort> samplePeers() {
    var shuffled = new ArrayList<>(peerAddresses);
    Collections.shuffle(shuffled);
    return shuffled.stream().limit(SAMPLE_SIZE).toList();
  }

  private Optional<HostPort> lastAddress() {
    try {
      return HostPort.parse(PrivateFiles.read(files.lastAddress()).strip());
    } catch (IOException e) {
      return Optional.empty(); // the first start, or the first start after an upgrade
    }
  }

  private static boolean isLocal(String host) {
    var addresses = HostResolver.SYSTEM.resolve(host).addresses();
    if (addresses.isEmpty()) {
      return true; // no other process is reachable at an unresolvable address
    }
    var resolved = addresses.getFirst();
    try {
      return resolved.isLoopbackAddress() || NetworkInterface.getByInetAddress(resolved) != null;
    } catch (IOException e) {
      return true; // the check is repeated if the node finds no leader
    }
  }

  /// Checks for a duplicate while the node has no leader. One thread calls this a few times a
  /// second.
  ///
  /// @param exit runs once if this process must stop
  public void tick(Peers now, LogStatus log, Executor workers, Runnable exit) {
    peers = Optional.of(now);
    checkIfDue(log.hasLeaderContact(), System.nanoTime(), workers, exit);
  }

  void checkIfDue(boolean hasLeader, long nowNanos, Executor workers, Runnable exit) {
    hasLeaderContact = hasLeader;
    if (hasLeader) {
      nextCheckNanos = nowNanos + CHECK_INTERVAL.toNanos(); // A normal election needs no check.
      return;
    }
    if (isDuplicate || nowNanos - nextCheckNanos < 0 || !checking.compareAndSet(false, true)) {
      return;
    }
    workers.execute(() -> {
      try {
        findOriginal(samplePeers())
            .ifPresent(original -> {
              LOG.error("{}", errorMessage(original));
              isDuplicate = true;
              exit.run();
            });
      } catch (IOException e) {
        LOG.debug("cannot check for a duplicate of this node", e);
      } finally {
        nextCheckNanos = System.nanoTime() + CHECK_INTERVAL.toNanos();
        checking.set(false);
      }
    });
  }

  public boolean isDuplicate() {
    return isDuplicate;
  }

  private String errorMessage(HostPort original) {
    return "node "
        + name
        + " is already running at "
        + original
        + ", so "
        + files.dataDirectory()
        + " is a copy of its data directory. To add this machine to the cluster, empty that directory and join under another name."
        + " To move the node here, stop the other process first";
  }

  /// Searches for another process that runs as this node and takes precedence over this process.
  /// First queries each candidate for this node's address as known to the candidate, and then calls
  /// the returned addresses.
  private Optional<HostPort> findOriginal(Collection<HostPort> candidates) throws IOException {
    if (candidates.isEmpty()) {
      return Optional.empty();
    }
    // Use separate channels: a failed attempt on a shared channel would delay gossip's next
    // attempt.
    try (var channels = new PeerChannels(trust)) {
      var suspects = new LinkedHashSet<HostPort>();
      identifyAll(candidates, channels)
          .forEach(reply -> HostPort.parse(reply.getMemberAddress()).ifPresent(suspects::add));
      return PeerPoller.callAll(
              suspects,
              at -> connect(channels.toNode(name, at)).filter(this::takesPrecedence).map(_ -> at))
          .stream()
          .findFirst();
    }
  }

  /// Returns whether this process must stop in favour of the other process. The process that has
  /// contact with a leader keeps running; if neither has contact, the older process keeps running.
  private boolean takesPrecedence(IdentifyReply other) {
    return !other.getProcessId().equals(processId)
        && !hasLeaderContact
        && (other.getHearsLeader() || other.getUptimeMillis() > uptimeMillis());
  }

  /// Queries any node, on an existing connection if there is one.
  private List<IdentifyReply> identifyAll(Collection<HostPort> addresses, PeerChannels separate) {
    return PeerPoller.callAll(
        addresses.stream().limit(ADDRESSES_MAX).toList(),
        at ->
            poller
                .identify(at, request())
                .map(PeerPoller.Reply::message)
                .or(() -> connect(separate.toAnyNode(at))));
  }

  private Optional<IdentifyReply> connect(Channel node) {
    return poller.connect(() -> PeerPoller.identify(node, request()));
  }

  private IdentifyRequest request() {
    return IdentifyRequest.newBuilder()
        .setProcessId(processId)
        .setAddress(address.toString())
        .build();
  }

  private long uptimeMillis() {
    return Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
  }

  /// Handles an identity check from an authenticated node.
  IdentifyReply identify(String caller, IdentifyRequest request) {
    if (caller.equals(name) && !request.getProcessId().equals(processId)) {
      var at =
          HostPort.parse(request.getAddress()).map(HostPort::toString).orElse("an unknown address");
      sighting = Optional.of(new Sighting(at, System.nanoTime()));
    }
    var member =
        caller.equals(name) ? Optional.of(address) : peers.flatMap(known -> known.address(caller));
    return IdentifyReply.newBuilder()
        .setProcessId(processId)
        .setUptimeMillis(uptimeMillis())
        .setTimeMillis(System.currentTimeMillis())
        .setHearsLeader(hasLeaderContact)
        .setMemberAddress(member.map(HostPort::toString).orElse(""))
        .build();
  }

  /// The address of a second process that has authenticated as this node recently.
  public Optional<String> recentDuplicate() {
    return sighting
        .filter(seen -> System.nanoTime() - seen.nanos < WARNING_DURATION.toNanos())
        .map(Sighting::address);
  }
}
