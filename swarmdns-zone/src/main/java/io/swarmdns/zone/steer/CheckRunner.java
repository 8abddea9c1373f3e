package io.swarmdns.zone.steer;

import java.util.Collection;

/// Runs the health checks that are assigned to one node, and produces a [Report] after every probe.
/// Thread-safe.
public interface CheckRunner extends AutoCloseable {
  /// One node's opinion of a target, after rise, fall and flap damping.
  enum State {
    UP,
    DOWN,
    /// The [AddressGuard] forbids the check. This says nothing about the target's health.
    REFUSED,
    /// The node has no opinion: the check is new and has not failed often enough, or the node
    /// cannot run it.
    UNKNOWN
  }

  /// A check of one target.
  ///
  /// @param id identifies the pair of check and target
  /// @param target an IP address or a host name
  /// @param initial the cluster's verdict, which is used only when the check starts on this node
  record Assignment(long id, HealthCheck check, String target, State initial) {}

  /// @param error a short description that never contains text from the target; empty if the probe
  ///   passed and the target is not held down for flapping
  record Report(long id, State state, String error) {}

  /// Replaces the set of checks. New checks start at once, and checks with a known ID keep their
  /// state and schedule. Does not block.
  void assign(Collection<Assignment> all);

  @Override
  void close();
}
