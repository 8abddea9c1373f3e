package io.swarmdns.authority.health;

import io.swarmdns.proto.HealthUpdate;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// The [HealthTracker]'s access to the other nodes. No method may block.
public interface HealthNetwork {
  /// Returns this node's name.
  String self();

  /// Returns the enrolled primary nodes, dead or alive. They include this node if it is one.
  Set<String> primaries();

  /// Opens the stream of another node's results. The callbacks may run on any thread.
  ///
  /// @return an action that closes the stream, or empty if the node cannot be called now
  Optional<Runnable> watch(String node, Consumer<HealthUpdate> onUpdate, Runnable onEnd);

  /// The sending end of a stream that another node has opened.
  interface Watcher {
    /// Returns whether the stream is open and flow control allows another message.
    boolean isReady();

    void send(HealthUpdate update);
  }

  /// A network without other nodes.
  record Isolated(String self, Set<String> primaries) implements HealthNetwork {
    @Override
    public Optional<Runnable> watch(String node, Consumer<HealthUpdate> onUpdate, Runnable onEnd) {
      return Optional.empty();
    }
  }
}
