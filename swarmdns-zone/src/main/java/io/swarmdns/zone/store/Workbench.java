package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/// Reusable objects and buffers for building zones. They are reused because allocating them costs
/// more than building a small zone, and a server might load hundreds of thousands of small zones.
///
/// Not thread-safe, and usable for only one zone at a time.
public final class Workbench {
  /// The instances that [#recycle] has returned.
  private static final Queue<Workbench> SPARES = new ArrayBlockingQueue<>(4);

  private final NameHash hasher;
  private final ParsedName name;
  private final CanonicalOrder order = new CanonicalOrder();
  private final OwnerSource source = new OwnerSource();
  private final NodeWriter writer = new NodeWriter(DomainName.ROOT);
  private final Ancestors ancestors = new Ancestors();

  /// @param hasher the name hash function of the store that will serve the zones
  public Workbench(NameHash hasher) {
    this.hasher = hasher;
    name = new ParsedName(hasher);
  }

  /// Returns a recycled instance if possible. This is for callers that build one zone per thread.
  public static Workbench obtain(NameHash hasher) {
    var spare = SPARES.poll();
    return spare != null && spare.hasher.equals(hasher) ? spare : new Workbench(hasher);
  }

  /// Offers this instance to [#obtain]. The caller must not use the instance afterwards.
  public void recycle() {
    var _ = SPARES.offer(this);
  }

  NameHash hasher() {
    return hasher;
  }

  /// Returns a shared scratch object for name lookups. Every use overwrites its content.
  public ParsedName name() {
    return name;
  }

  CanonicalOrder order() {
    return order;
  }

  OwnerSource source() {
    return source;
  }

  NodeWriter writer() {
    return writer;
  }

  Ancestors ancestors() {
    return ancestors;
  }
}
