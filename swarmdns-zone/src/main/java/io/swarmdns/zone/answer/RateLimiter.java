package io.swarmdns.zone.answer;

import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.limit.RatePolicy;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Applies the rate limits to the responses and handshakes of one [Responder]. Does not allocate.
/// Confined to one thread.
final class RateLimiter {
  /// The treatment of a response.
  enum Action {
    SEND,
    /// Sends a minimal response that lets a legitimate client retry over TCP or with a cookie (RFC
    /// 7873 §5.2.3).
    SLIP,
    DROP
  }

  private static final int SUSPECT_BITS = 10;
  private static final int SUSPECT_MILLIS = 1_000;

  /// The multiplier of Fibonacci hashing.
  private static final long GOLDEN_RATIO = 0x9e37_79b9_7f4a_7c15L;

  private final QueryCounters counters;

  /// For each hash of a network, the time until which it is suspect. A collision only costs time.
  private final long[] suspectUntilMillis = new long[1 << SUSPECT_BITS];

  private long anySuspectUntilMillis = Long.MIN_VALUE;
  private int limitedCount;

  RateLimiter(QueryCounters counters) {
    this.counters = counters;
    Arrays.fill(suspectUntilMillis, Long.MIN_VALUE);
  }

  /// Marks the queries for signed answers from networks that have just exceeded a limit. Their
  /// accounts are charged first, so that a flood causes no proofs that are then discarded.
  void markSuspects(
      Batch batch,
      int from,
      QueryState[] window,
      int count,
      @Nullable RateLimiting limiting,
      long nowMillis) {
    if (limiting == null || nowMillis >= anySuspectUntilMillis) {
      return;
    }
    for (int i = 0; i < count; i++) {
      var pending = window[i];
      var zone = pending.zone;
      pending.isSuspect =
          zone != null
              && !pending.verified
              && pending.query.isDnssecOk()
              && zone.isSigned()
              && nowMillis < suspectUntilMillis[suspectIndex(batch, from + i, limiting)];
    }
  }

  private static int suspectIndex(Batch batch, int slot, RateLimiting limiting) {
    long network = limiting.network(batch.clientHigh(slot), batch.clientLow(slot));
    return (int) ((network * GOLDEN_RATIO) >>> (Long.SIZE - SUSPECT_BITS));
  }

  /// Computes the account of each response and prefetches its table entry.
  static void findAccounts(
      Batch batch, int from, QueryState[] window, int count, RateLimiting limiting) {
    for (int i = 0; i < count; i++) {
      var pending = window[i];
      if (pending.isLimited() && pending.action == null) {
        findAccount(batch, from + i, pending, limiting);
      }
    }
  }

  static void findAccount(Batch batch, int slot, QueryState pending, RateLimiting limiting) {
    long network = limiting.network(batch.clientHigh(slot), batch.clientLow(slot));
    // Clients of one network can be in different views, and then get different responses.
    long account = pending.account.hash() ^ batch.view(slot).hashCode();
    pending.accountHash = limiting.table().hash(network, account);
    pending.accountRead = limiting.table().touch(pending.accountHash);
  }

  /// Charges a response to its account, and then to the total of its network. In this order, a
  /// flood of one account cannot use up the total.
  Action charge(Batch batch, int slot, QueryState pending, RateLimiting limiting, long nowMillis) {
    long high = batch.clientHigh(slot);
    long low = batch.clientLow(slot);
    // A query that finds no relay capacity has already taken a token from the RelayLimiter. Without
    // a prediction, its account covers unrelated names, and so must not limit the truncated
    // response.
    boolean isUnpredicted = pending.awaitsRelay() && !pending.account.isPredicted();
    int rate = isUnpredicted ? 0 : pending.account.rate(limiting.limits());
    boolean isWithinAccount =
        rate == 0
            || limiting.table().take(pending.accountHash, rate, nowMillis)
            || limiting.limits().isExempt(high, low);
    if ((isWithinAccount && limiting.takeResponse(high, low, nowMillis))
        || isOnlyCounted(limiting)) {
      return Action.SEND;
    }
    anySuspectUntilMillis = nowMillis + SUSPECT_MILLIS;
    suspectUntilMillis[suspectIndex(batch, slot, limiting)] = anySuspectUntilMillis;
    // The total covers flooded and other names alike, so every client must be able to retry.
    int slip = limiting.limits().slip();
    return slipOrDrop(isWithinAccount ? Math.min(slip, 1) : slip);
  }

  /// Selects the treatment of a response above a limit.
  Action slipOrDrop(int slip) {
    if (slip == 0 || (slip > 1 && ++limitedCount % slip != 0)) {
      counters.happened(QueryEvent.DROPPED_RATE_LIMITED);
      return Action.DROP;
    }
    counters.happened(QueryEvent.SLIPPED_RATE_LIMITED);
    return Action.SLIP;
  }

  boolean admitHandshake(long high, long low, RateLimiting limiting, long nowMillis) {
    if (limiting.takeHandshake(high, low, nowMillis) || isOnlyCounted(limiting)) {
      return true;
    }
    counters.happened(QueryEvent.HANDSHAKE_RATE_LIMITED);
    return false;
  }

  private boolean isOnlyCounted(RateLimiting limiting) {
    if (limiting.policy().mode() == RatePolicy.Mode.ENFORCE) {
      return false;
    }
    counters.happened(QueryEvent.WOULD_BE_RATE_LIMITED);
    return true;
  }
}
