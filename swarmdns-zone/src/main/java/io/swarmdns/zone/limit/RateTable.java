package io.swarmdns.zone.limit;

import io.swarmdns.zone.memory.HugePages;
import io.swarmdns.zone.memory.Memory;
import java.lang.foreign.MemorySegment;
import java.security.SecureRandom;

/// A fixed-size table of token buckets for response rate limiting. There is one bucket, called an
/// account, for each combination of client network, name and kind of response. An account refills
/// at the configured rate and holds at most one second's worth of tokens.
///
/// An account is one 64-bit word that contains part of its hash, the time of its last refill and
/// its token count. Eight accounts share a cache line. A new account evicts the longest-idle
/// account in the same cache line. The evicted account has normally refilled completely, so no
/// information is lost. The hash is keyed, so an attacker cannot target another client's account.
///
/// All event loops share one table, because a flood reaches all of them. The table has no locks.
/// Each word is read and written whole, but a race between two loops can lose a token or grant it
/// twice. Each loop reads the clock only once per batch, so a loop can find a timestamp that is
/// later than its own clock reading.
public final class RateTable {
  /// The minimum size of the table.
  public static final int BYTES_MIN = 4096;

  private static final int LINE_BYTES = 64;
  private static final int LINE_ACCOUNTS = 8;

  // The fields of an account, from the highest bits: hash tag, last refill time in milliseconds,
  // token count.
  private static final int TOKEN_BITS = 20;
  private static final int TIME_BITS = 24;
  private static final long TOKEN_MASK = (1L << TOKEN_BITS) - 1;
  private static final long TIME_MASK = (1L << TIME_BITS) - 1;
  private static final int TAG_SHIFT = TOKEN_BITS + TIME_BITS;

  private static final int SECOND_MILLIS = 1000;

  /// The largest tolerated difference between the clock readings of two event loops, each of which
  /// reads the clock once per batch. The value is one sixteenth of the range of an account's
  /// timestamp.
  private static final long BEHIND_MILLIS_MAX = 1L << TIME_BITS - 4;

  private final MemorySegment memory; // keeps the memory at `lines` allocated
  private final long lines;
  private final long lineMask;
  private final long key;
  private final KnownNames knownNames = new KnownNames();

  /// @param bytes the table size, which is rounded down to a power of two and raised to at least
  ///   [#BYTES_MIN]
  public RateTable(int bytes) {
    long size = Long.highestOneBit(Math.max(BYTES_MIN, bytes));
    memory = HugePages.allocate(size);
    lines = memory.address();
    lineMask = size / LINE_BYTES - 1;
    key = new SecureRandom().nextLong() | 1;
  }

  public KnownNames knownNames() {
    return knownNames;
  }

  /// Returns the hash that identifies a token bucket.
  ///
  /// @param network the number that identifies the client's network
  /// @param account distinguishes the buckets of one network; derived from a name's hash and the
  ///   kind of response
  public long hash(long network, long account) {
    return mix(mix(network ^ key) ^ account);
  }

  /// Prefetches the cache line of an account. The table is larger than the CPU cache, so
  /// prefetching the accounts of a whole batch avoids waiting for each one in turn. The return
  /// value is meaningless.
  public long touch(long hash) {
    return Memory.getLong(line(hash));
  }

  private long line(long hash) {
    return lines + LINE_BYTES * (hash & lineMask);
  }

  /// Consumes one token for a response. Returns false if the account has no tokens left.
  ///
  /// @param hash the account's hash from [#hash]
  /// @param rate tokens per second, 1 to [RateLimits#RATE_MAX]
  /// @param nowMillis the current time of a monotonic clock
  public boolean take(long hash, int rate, long nowMillis) {
    long line = line(hash);
    long tag = hash >>> TAG_SHIFT;
    long victim = line;
    long longestRest = -1;
    for (long at = line; at < line + LINE_ACCOUNTS * 8; at += 8) {
      long word = Memory.getLong(at);
      if (word != 0 && word >>> TAG_SHIFT == tag) {
        return takeFrom(at, word, rate, nowMillis);
      }
      long rest = word == 0 ? Long.MAX_VALUE : rest(word, nowMillis);
      if (rest > longestRest) {
        longestRest = rest;
        victim = at;
      }
    }
    Memory.putLong(victim, word(tag, nowMillis, rate - 1));
    return true;
  }

  /// Returns a token that [#take] has consumed.
  public void refund(long hash, int rate) {
    long line = line(hash);
    for (long at = line; at < line + LINE_ACCOUNTS * 8; at += 8) {
      long word = Memory.getLong(at);
      if (word != 0 && word >>> TAG_SHIFT == hash >>> TAG_SHIFT && (word & TOKEN_MASK) < rate) {
        Memory.putLong(at, word + 1);
        return;
      }
    }
  }

  private static boolean takeFrom(long at, long word, int rate, long nowMillis) {
    long rest = rest(word, nowMillis);
    long gained = Math.min(rest * rate / SECOND_MILLIS, rate);
    long tokens = Math.min((word & TOKEN_MASK) + gained, rate);
    // Advance the refill time only by the time that the whole tokens gained account for. Otherwise,
    // each of many frequent queries would discard a fraction of a token, and the account would
    // never refill.
    long left = gained == rate ? 0 : rest - gained * SECOND_MILLIS / rate;
    boolean granted = tokens > 0;
    long refilled = (word >>> TOKEN_BITS) + rest - left;
    Memory.putLong(at, word(word >>> TAG_SHIFT, refilled, granted ? tokens - 1 : 0));
    return granted;
  }

  /// Returns the milliseconds since the account's last refill, modulo 2^24 (about 4.7 hours).
  /// Returns 0 if another event loop, with a later clock reading, did the refill.
  private static long rest(long word, long nowMillis) {
    long rest = nowMillis - (word >>> TOKEN_BITS) & TIME_MASK;
    return rest > TIME_MASK - BEHIND_MILLIS_MAX ? 0 : rest;
  }

  private static long word(long tag, long millis, long tokens) {
    return tag << TAG_SHIFT | (millis & TIME_MASK) << TOKEN_BITS | tokens;
  }

  private long mix(long x) {
    long high = Math.unsignedMultiplyHigh(x, key);
    return x * key ^ high ^ Long.rotateLeft(x, 29);
  }
}
