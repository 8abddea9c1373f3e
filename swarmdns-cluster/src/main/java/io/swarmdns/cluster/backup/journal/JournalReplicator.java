package io.swarmdns.cluster.backup.journal;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies the segments of a group's journal to one other vault, in order. Failed copies are retried
/// for as long as this node leads the group. Thread-safe.
final class JournalReplicator {
  private static final Logger LOG = LoggerFactory.getLogger(JournalReplicator.class);
  private static final long RETRY_MILLIS = 1_000;

  private final String name;
  private final JournalSession.Context context;
  private final boolean isComplete;

  private final Queue<JournalSegment> pending = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean sending = new AtomicBoolean();
  private final Set<ObjectName> sentKeys = new HashSet<>(); // used only by the sending thread
  private volatile long replicatedIndex;
  private volatile boolean failing;
  private volatile boolean stopped;

  /// @param name the holder of the target vault
  /// @param isComplete whether the vault has the backup and the whole journal up to
  ///   `replicatedIndex`. An incomplete vault receives new segments, but does not count towards
  ///   durability
  JournalReplicator(
      String name, JournalSession.Context context, boolean isComplete, long replicatedIndex) {
    this.name = name;
    this.context = context;
    this.isComplete = isComplete;
    this.replicatedIndex = replicatedIndex;
  }

  String name() {
    return name;
  }

  /// Returns whether the vault has the backup and all segments before the first segment that this
  /// replicator copies.
  boolean isComplete() {
    return isComplete;
  }

  /// Returns the index that the vault has reached, and whether copying currently fails.
  JournalProgress progress() {
    return new JournalProgress(name, context.regions().apply(name), replicatedIndex, failing);
  }

  /// Queues segments to be copied after the segments that are already queued.
  void add(Collection<JournalSegment> segments) {
    pending.addAll(segments);
    if (!pending.isEmpty() && sending.compareAndSet(false, true)) {
      context.workers().execute(this::sendPending);
    }
  }

  /// Queues a merged segment instead of the trailing segments that it covers.
  synchronized void replace(JournalSegment merged) {
    pending.removeIf(merged::covers);
    add(Set.of(merged));
  }

  /// Synchronized, because a partly replaced queue has a gap.
  private synchronized @Nullable JournalSegment next() {
    return pending.peek();
  }

  /// Stops copying segments.
  void stop() {
    stopped = true;
  }

  private void sendPending() {
    try {
      for (var next = next(); next != null && !stopped; next = next()) {
        if (send(next)) {
          pending.remove(next); // unless it was replaced in the meantime
          replicatedIndex = Math.max(replicatedIndex, next.last());
          context.onReplicated().run();
        } else {
          Thread.sleep(RETRY_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      sending.set(false);
    }
    if (!stopped && !Thread.currentThread().isInterrupted()) {
      add(Set.of()); // send segments that were queued just as the loop ended
    }
  }

  private boolean send(JournalSegment segment) {
    try {
      var vault = context.vaults().apply(name);
      if (vault.isEmpty()) {
        throw new IOException("the vault is unreachable");
      }
      if (!sentKeys.contains(segment.key())) {
        copy(segment.key(), vault.get());
        sentKeys.add(segment.key());
      }
      // A reverted leader can write a linked segment again. The name determines the entries, but
      // the ciphertext differs, so the vault rejects the first attempt.
      if (!failing
          || segment.name().position().getSpan() == 0
          || !vault.get().has(segment.name())) {
        copy(segment.name(), vault.get());
      }
      if (failing) {
        LOG.info("copying the backup journal to {} has resumed", name);
      }
      failing = false;
      return true;
    } catch (IOException | RuntimeException e) {
      if (!failing) {
        LOG.warn("cannot copy the backup journal to {}, retrying: {}", name, ExceptionText.of(e));
      }
      failing = true;
      context.failures().increment();
      return false;
    }
  }

  private void copy(ObjectName object, Vault vault) throws IOException {
    vault.put(object, context.vault().read(object, Integer.MAX_VALUE - 8));
  }
}
