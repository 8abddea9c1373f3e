package io.swarmdns.cluster.backup;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings a group's journal to one other vault, in order. What that cannot take now is kept for
/// later, for as long as this node leads. Thread-safe.
final class JournalCopy {
  private static final Logger LOG = LoggerFactory.getLogger(JournalCopy.class);
  private static final long RETRY_MILLIS = 1_000;

  private final String name;
  private final JournalCourse.Surroundings around;
  private final boolean isWhole;
  private final String region;
  private final Queue<SavedSegment> left = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean bringing = new AtomicBoolean();
  private final Set<ObjectName> keys = new HashSet<>(); // for the one who brings
  private volatile long reached;
  private volatile boolean failing;
  private volatile boolean ended;

  /// @param name whose vault it is
  /// @param isWhole whether the vault has the backup and all behind it, up to the index reached;
  ///   else it gets what comes now, but does not count
  JournalCopy(String name, JournalCourse.Surroundings around, boolean isWhole, long reached) {
    this.name = name;
    this.around = around;
    this.isWhole = isWhole;
    this.reached = reached;
    region = around.regions().apply(name);
  }

  String name() {
    return name;
  }

  /// Whether nothing is missing before what this brings.
  boolean isWhole() {
    return isWhole;
  }

  /// How far the vault is, and whether more can be expected soon.
  JournalReach reach() {
    return new JournalReach(name, region, reached, failing);
  }

  /// Brings these after what was to be brought before.
  void add(Collection<SavedSegment> segments) {
    left.addAll(segments);
    if (!left.isEmpty() && bringing.compareAndSet(false, true)) {
      around.workers().execute(this::bring);
    }
  }

  /// Brings no more.
  void end() {
    ended = true;
  }

  private void bring() {
    try {
      for (var next = left.peek(); next != null && !ended; next = left.peek()) {
        if (give(next)) {
          left.remove();
          reached = Math.max(reached, next.last());
          around.arrived().run();
        } else {
          Thread.sleep(RETRY_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      bringing.set(false);
    }
    if (!ended && !Thread.currentThread().isInterrupted()) {
      add(Set.of()); // what came at the last moment
    }
  }

  private boolean give(SavedSegment segment) {
    try {
      var vault = around.vaults().apply(name);
      if (vault.isEmpty()) {
        throw new IOException("it cannot be reached");
      }
      if (!keys.contains(segment.key())) {
        copy(segment.key(), vault.get());
        keys.add(segment.key());
      }
      copy(segment.name(), vault.get());
      if (failing) {
        LOG.info("{} keeps the newest edits again", name);
      }
      failing = false;
      return true;
    } catch (IOException | RuntimeException e) {
      if (!failing) {
        LOG.warn("{} cannot keep the newest edits now: {}", name, e.getMessage());
      }
      failing = true;
      around.failures().increment();
      return false;
    }
  }

  private void copy(ObjectName object, Vault vault) throws IOException {
    vault.put(object, around.vault().read(object, Integer.MAX_VALUE - 8));
  }
}
