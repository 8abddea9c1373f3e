package io.swarmdns.gossip.log.ratis;

import io.swarmdns.gossip.log.LogMember;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.PeerProxyMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes Ratis connect to a peer's new address after that address has changed.
///
/// Ratis 3.3 keeps the first address that it sees for a peer ID until the process exits, and has no
/// API to change the address. This class uses reflection to replace the entry in the private
/// connection table of Ratis. `RatisMembersTest` fails if a new version of Ratis changes that
/// table. Thread-safe.
final class PeerAddresses {
  private static final Logger LOG = LoggerFactory.getLogger(PeerAddresses.class);

  private final Map<String, LogMember> addresses = new ConcurrentHashMap<>();
  private volatile @Nullable Supplier<PeerProxyMap<?>> connections;

  /// Stores this object in the parameters of a Ratis server, where [#attach] finds it.
  void putInto(Parameters parameters) {
    parameters.put(PeerAddresses.class.getName(), this, PeerAddresses.class);
  }

  /// Gives a Ratis server's connection table to the [PeerAddresses] instance that [#putInto] stored
  /// in the server's parameters.
  static void attach(Parameters parameters, Supplier<PeerProxyMap<?>> connections) {
    parameters.getNonNull(PeerAddresses.class.getName(), PeerAddresses.class).connections =
        connections;
  }

  /// Sets a peer's address. Does not block, and is cheap if the address has not changed.
  void update(String peerId, String host, int port) {
    var table = connections;
    var member = new LogMember(peerId, host, port, LogMember.Vote.VOTER);
    if (table != null && !member.equals(addresses.put(peerId, member))) {
      // Closing the old connection can take seconds.
      Thread.startVirtualThread(
          () -> redirect(table.get(), peerId).ifPresent(PeerAddresses::close));
    }
  }

  /// Returns the member with its most recently reported address.
  LogMember current(LogMember member) {
    var known = addresses.get(member.peerId());
    return known == null ? member : member.at(known.host(), known.port());
  }

  /// Returns the old connection. The caller closes it, so that other peers need not wait.
  private synchronized Optional<Closeable> redirect(PeerProxyMap<?> table, String peerId) {
    var peer = RatisPeers.peer(Objects.requireNonNull(addresses.get(peerId)));
    try {
      var entries = (Map<?, ?>) field(table, "peers");
      var entry = entries.get(peer.getId());
      if (entry != null) {
        if (((RaftPeer) field(entry, "peer")).getAddress().equals(peer.getAddress())) {
          return Optional.empty();
        }
        LOG.info("node {} has a new address for replication: {}", peerId, peer.getAddress());
      }
      var lock = field(table, "resetLock");
      synchronized (lock) {
        entry = entries.remove(peer.getId());
        table.addRaftPeers(List.of(peer));
      }
      if (entry != null && field(entry, "proxy") instanceof Closeable connection) {
        return Optional.of(connection);
      }
    } catch (ReflectiveOperationException e) {
      LOG.error("cannot connect to {} at its new address {}", peerId, peer.getAddress(), e);
    }
    return Optional.empty();
  }

  private static void close(Closeable connection) {
    try {
      connection.close();
    } catch (IOException e) {
      LOG.debug("cannot close the connection to a peer's old address", e);
    }
  }

  /// Reads a private field by reflection. Returns `owner` itself if the field is null.
  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    var field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return Objects.requireNonNullElse(field.get(owner), owner);
  }
}
