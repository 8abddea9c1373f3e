package io.swarmdns.zone.sign;

import io.swarmdns.zone.name.DomainName;
import java.time.Duration;
import java.time.Instant;

/// From when to when signatures hold, and when new ones are due.
///
/// @param now moments as signatures have them, in seconds; so are the others
/// @param renewal what ends before is signed anew
/// @param end of new signatures, less what spreads them
/// @param spread so much earlier some of them end, so that not all are due at once
public record SignatureTimes(int now, int renewal, int end, int spread) {
  /// Clocks of resolvers may be late.
  private static final int INCEPTION_OFFSET_SECONDS = 3_600;

  /// What a signature holds for beside what it has to: the time in which it is renewed.
  private static final Duration RENEWAL = Duration.ofDays(7);

  /// Between two moments at which signatures of a zone end.
  private static final int ROUND_SECONDS = 12 * 3_600;

  /// Nobody signs while nobody leads, and the zone is answered for until its EXPIRE has passed: so
  /// long a signature has to hold at any moment, and no less than is usual.
  ///
  /// @param least that signatures hold, whatever the zone says
  public static SignatureTimes at(Instant now, Duration least, long expireSeconds) {
    long kept = Math.max(least.toSeconds(), expireSeconds + Duration.ofDays(1).toSeconds());
    int seconds = (int) now.getEpochSecond();
    return new SignatureTimes(
        seconds,
        (int) (seconds + kept),
        (int) (seconds + kept + RENEWAL.toSeconds()),
        (int) RENEWAL.toSeconds() / 2);
  }

  int inception() {
    return now - INCEPTION_OFFSET_SECONDS;
  }

  /// A name's signatures end together, and a zone's at few moments: each renewal is an edit, with a
  /// serial, a step in the history and a transfer to every secondary. Other zones have other
  /// moments.
  int end(DomainName zone, DomainName owner) {
    long latest = Integer.toUnsignedLong(end) - Math.floorMod(owner.hashCode(), spread);
    return (int) (latest - Math.floorMod(latest - zone.hashCode(), ROUND_SECONDS));
  }

  /// Whether a signature that ends then need not be renewed yet.
  boolean isGood(int signatureEnd) {
    return signatureEnd - renewal > 0; // serial arithmetic (RFC 4034 §3.1.5)
  }
}
