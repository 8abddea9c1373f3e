package io.swarmdns.zone.answer;

import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.limit.RatePolicy;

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

  private final QueryCounters counters;
  private int limitedCount;

  RateLimiter(QueryCounters counters) {
    this.counters = counters;
  }

  /// Computes the account of each response and prefetches its table entry.
  static void findAccounts(
      Batch batch, int from, QueryState[] window, int count, RateLimiting limiting) {
    for (int i = 0; i < count; i++) {
      var pending = window[i];
      if (pending.isLimited()) {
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
    // A query that finds no relay capacity has already taken a token from the RelayLimiter.
    int rate = pending.awaitsRelay() ? 0 : pending.account.rate(limiting.limits());
    boolean isWithinAccount =
        rate == 0
            || limiting.table().take(pending.accountHash, rate, nowMillis)
            || limiting.limits().isExempt(high, low);
    if ((isWithinAccount && limiting.takeResponse(high, low, nowMillis))
        || isOnlyCounted(limiting)) {
      return Action.SEND;
    }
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
    if (limiting.table().policy().mode() == RatePolicy.Mode.ENFORCE) {
      return false;
    }
    counters.happened(QueryEvent.WOULD_BE_RATE_LIMITED);
    return true;
  }
}
