package io.swarmdns.server.querylog;

import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.QueryTap;
import io.swarmdns.zone.memory.Memory;
import org.jspecify.annotations.Nullable;

/// Copies queries from one event loop into a [QueryLogRing], if they match the query log's filter.
///
/// When disabled, the tap costs one field read per batch. When enabled, a query from a client that
/// does not match costs a few comparisons.
final class QueryLogTap implements QueryTap {
  /// A filter, and the ring that receives the matching queries.
  record Target(QueryLogFilter filter, QueryLogRing ring) {}

  private final byte[] name = new byte[QueryLogRecord.NAME_BYTES_MAX];
  private volatile @Nullable Target target;

  /// Sets the filter and the ring; null disables the tap. May be called from any thread.
  void setTarget(@Nullable Target newTarget) {
    target = newTarget;
  }

  @Override
  public void answered(Batch batch) {
    var now = target;
    if (now != null) {
      capture(batch, now);
    }
  }

  private void capture(Batch batch, Target now) {
    long timeMillis = 0;
    for (int slot = 0; slot < batch.size(); slot++) {
      if (!now.filter.matchesClient(batch.clientHigh(slot), batch.clientLow(slot))) {
        continue;
      }
      int nameLength =
          QueryLogRecord.questionNameLength(batch.queryAddress(slot), batch.queryLength(slot));
      if (!matchesName(now.filter, batch.queryAddress(slot), nameLength)) {
        continue;
      }
      long record = now.ring.claim();
      if (record == 0) {
        continue;
      }
      if (timeMillis == 0) {
        timeMillis = System.currentTimeMillis();
      }
      QueryLogRecord.write(record, batch, slot, nameLength, timeMillis);
      now.ring.publish();
    }
  }

  private boolean matchesName(QueryLogFilter filter, long query, int length) {
    if (filter.matchesAllNames()) {
      return true;
    }
    if (length == 0) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      int c = Memory.getByte(query + QueryLogRecord.HEADER_BYTES + i);
      name[i] = (byte) (c >= 'A' && c <= 'Z' ? c + 32 : c);
    }
    return filter.matchesName(name, length);
  }
}
