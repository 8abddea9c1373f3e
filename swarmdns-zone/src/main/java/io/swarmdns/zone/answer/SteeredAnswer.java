package io.swarmdns.zone.answer;

import io.swarmdns.zone.select.Selector;
import io.swarmdns.zone.select.Steering;
import io.swarmdns.zone.select.Variants;

/// Writes the steered RRsets of a response, and computes the response's ECS scope. Reusable,
/// allocation-free and not thread-safe.
final class SteeredAnswer {
  private final MessageWriter out;
  private final Selector selector;
  private Batch batch;
  private int slot;
  private QueryState pending;
  private int scopeBits;
  private boolean isWritten;

  @SuppressWarnings("UnusedVariable") // prevents the JIT compiler from eliminating the prefetching
  private long read;

  @SuppressWarnings("NullAway.Init") // beginBatch() sets batch, and beginQuery() sets pending
  SteeredAnswer(Steering steering, MessageWriter out) {
    this.out = out;
    selector = new Selector(steering);
  }

  void beginBatch(Batch next) {
    batch = next;
    selector.begin(next.region());
  }

  /// Prefetches the steering tables for a window of queries, in the manner of [MemoryPrefetcher].
  ///
  /// @param from the batch slot of the window's first query
  void prefetch(QueryState[] window, int from, int count) {
    for (int i = 0; i < count; i++) {
      var zone = window[i].zone;
      var index = zone == null ? null : zone.steered();
      var query = window[i].query;
      var variants = index == null ? null : index.get(query.name().hash(0), query.type());
      if (variants != null) {
        var network = query.subnet();
        read ^=
            network.hasNetwork()
                ? variants.touch(network.high(), network.low())
                : variants.touch(batch.clientHigh(from + i), batch.clientLow(from + i));
      }
    }
  }

  void beginQuery(int querySlot, QueryState query) {
    slot = querySlot;
    pending = query;
    scopeBits = 0;
    isWritten = false;
  }

  /// Writes the client's variant under the current owner name. Returns false if it does not fit.
  boolean write(Variants variants, boolean dnssec) {
    var subnet = pending.query.subnet();
    int variant =
        subnet.hasNetwork()
            ? selector.select(
                variants,
                subnet.high(),
                subnet.low(),
                batch.clientHigh(slot),
                batch.clientLow(slot))
            : selector.select(variants, batch.clientHigh(slot), batch.clientLow(slot));
    scopeBits = Math.max(scopeBits, selector.scopeBits());
    isWritten = true;
    pending.steered = variants;
    pending.variant = variant;
    batch.dependsOnClient(true);
    return out.records(variants.records(variant))
        && (!dnssec || out.records(variants.signatures(variant)));
  }

  /// Returns whether the response contains a steered RRset.
  boolean isWritten() {
    return isWritten;
  }

  /// Returns the longest scope of the steered RRsets in the response, or 0 if there are none.
  int scopeBits() {
    return scopeBits;
  }
}
