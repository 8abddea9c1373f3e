package io.swarmdns.authority.sim;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneDigest;
import io.swarmdns.zone.store.ZoneStore;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/// Compares the final states of the nodes with each other and with the model.
final class FinalChecks {
  private record Content(int serial, ZoneDigest digest) {}

  private FinalChecks() {}

  /// Checks that the node has exactly the given zones.
  static void checkContent(SimNode node, SortedMap<DomainName, ModelZone> zones) {
    var here = new TreeMap<DomainName, ModelZone>();
    for (var zone : node.store().current().zones()) {
      try (var lease = node.store().lease(zone.id()).orElseThrow()) {
        here.put(zone.origin(), ModelZone.read(lease.get()));
      }
    }
    if (!here.equals(zones)) {
      throw new InvariantViolation(
          node.name() + " has zones " + here + ", but should have " + zones);
    }
  }

  /// Recomputes the group digest from the node's zones, and checks that the node's digest matches.
  static void checkDigest(SimNode node) {
    byte[] sum = new byte[32];
    for (var zone : contents(node).entrySet()) {
      var serial = ByteBuffer.allocate(Integer.BYTES).putInt(zone.getValue().serial());
      byte[] hash;
      try {
        var sha256 = MessageDigest.getInstance("SHA-256");
        sha256.update(zone.getKey().origin().wire());
        sha256.update(serial.array());
        hash = sha256.digest(zone.getValue().digest().bytes());
      } catch (NoSuchAlgorithmException e) {
        throw new AssertionError("this Java runtime does not support SHA-256", e);
      }
      for (int i = 0; i < sum.length; i++) {
        sum[i] ^= hash[i];
      }
    }
    if (!node.state().position().digest().equals(ByteString.copyFrom(sum))) {
      throw new InvariantViolation(
          "the group digest of " + node.name() + " does not match its zones");
    }
  }

  /// Checks that the node has no pending edits or live waits.
  static void checkNothingPending(SimNode node) {
    if (node.pendingEdits() != 0 || node.liveWaits() != 0) {
      throw new InvariantViolation(
          node.name()
              + " has "
              + node.pendingEdits()
              + " pending edits and "
              + node.liveWaits()
              + " live waits although the cluster is quiescent");
    }
  }

  /// Checks that a node's state is empty after it was cleared.
  ///
  /// @param zones the zones that the node had before
  static void checkEmpty(
      String node,
      GroupState state,
      ZoneStore store,
      Collection<ZoneId> zones,
      Collection<ByteString> requests) {
    var position = state.position();
    boolean isEmpty =
        store.current().zones().isEmpty()
            && zones.stream().noneMatch(zone -> state.history(zone).isPresent())
            && zones.stream().noneMatch(zone -> state.lastChange(zone).isPresent())
            && requests.stream().noneMatch(request -> state.outcome(request).isPresent())
            && state.settings().all().isEmpty()
            && state.heldIndex() == -1
            && state.heldTerm() == -1
            && position.digest().isEmpty();
    if (!isEmpty) {
      throw new InvariantViolation("the state of " + node + " is not empty after it was cleared");
    }
    state
        .snapshot()
        .ifPresentOrElse(
            LogSnapshot::close,
            () -> {
              throw new InvariantViolation(node + " still has uploads after its state was cleared");
            });
  }

  /// Checks that two nodes of a quiescent cluster have identical state.
  static void checkSame(SimNode one, SimNode other, Collection<ByteString> requests) {
    equal(
        one,
        other,
        "index",
        one.log().status().appliedIndex(),
        other.log().status().appliedIndex());
    equal(one, other, "digest", one.state().position().digest(), other.state().position().digest());
    equal(one, other, "settings", one.state().settings(), other.state().settings());
    equal(one, other, "zones", contents(one), contents(other));
    for (var zone : contents(one).keySet()) {
      equal(
          one, other, "history of " + zone, one.state().history(zone), other.state().history(zone));
    }
    for (var request : requests) {
      equal(
          one,
          other,
          "outcome of " + ClusterModel.idText(request),
          one.state().outcome(request),
          other.state().outcome(request));
    }
    if (other.store().proposalCount() != 0) {
      throw new InvariantViolation(
          other.name()
              + " still has "
              + other.store().proposalCount()
              + " proposals although the cluster is quiescent");
    }
  }

  private static void equal(SimNode one, SimNode other, String what, Object a, Object b) {
    if (!Objects.equals(a, b)) {
      throw new InvariantViolation(
          what + ": " + one.name() + " has " + a + ", " + other.name() + " has " + b);
    }
  }

  private static Map<ZoneId, Content> contents(SimNode node) {
    var contents = new TreeMap<ZoneId, Content>();
    for (var zone : node.store().current().zones()) {
      try (var lease = node.store().lease(zone.id()).orElseThrow()) {
        contents.put(zone.id(), new Content(lease.get().serial(), lease.get().digest()));
      }
    }
    return contents;
  }
}
