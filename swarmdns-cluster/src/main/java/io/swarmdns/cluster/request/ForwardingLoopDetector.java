package io.swarmdns.cluster.request;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Detects an UPDATE that returns to this node while the node is forwarding it. Thread-safe.
///
/// A signed message cannot be marked with a hop count, so a loop is recognized by the content. An
/// equal message may also come from another client, and therefore waits for the first message. In a
/// loop, the first message cannot finish, and the wait times out.
final class ForwardingLoopDetector {
  /// The message ID is not compared, because BIND replaces it when forwarding.
  private static final int ID_BYTES = 2;

  private final Duration timeout;

  /// For each message that is being forwarded: whether forwarding finished within the timeout.
  private final Map<ByteString, CompletableFuture<Boolean>> inProgress = new ConcurrentHashMap<>();

  ForwardingLoopDetector(Duration timeout) {
    this.timeout = timeout;
  }

  /// Returns false if the message is in a loop. Otherwise, the caller must later call [#exit].
  boolean tryEnter(byte[] message) {
    var key = key(message);
    while (true) {
      var other = inProgress.putIfAbsent(key, new CompletableFuture<>());
      if (other == null) {
        return true;
      }
      if (!other.completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS).join()) {
        return false;
      }
    }
  }

  void exit(byte[] message) {
    var finished = inProgress.remove(key(message));
    if (finished != null) {
      finished.complete(true);
    }
  }

  private static ByteString key(byte[] message) {
    return ByteString.copyFrom(message, ID_BYTES, message.length - ID_BYTES);
  }
}
