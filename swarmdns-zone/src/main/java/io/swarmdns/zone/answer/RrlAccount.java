package io.swarmdns.zone.answer;

import io.swarmdns.zone.limit.RateLimits;

/// Identifies the account that a response is charged to in response rate limiting (RRL).
///
/// A flood typically queries a single name, names below one delegation or wildcard, or random names
/// in one zone, so the responses in each of these groups share an account. [RelayLimiter] selects
/// the account of a query that is relayed. Reusable and not thread-safe.
final class RrlAccount {
  private AnswerKind kind = AnswerKind.ERROR;

  /// Differs from [#kind] only after [#predict].
  private AnswerKind chargedKind = AnswerKind.ERROR;

  private long nameHash;

  /// @param hash the hash of the name that all responses in the account have in common, or 0 for
  ///   none
  void of(AnswerKind answerKind, long hash) {
    kind = answerKind;
    chargedKind = answerKind;
    nameHash = hash;
  }

  /// Selects the account that the response of another node will probably have.
  void predict(AnswerKind expected, long hash) {
    kind = AnswerKind.ELSEWHERE;
    chargedKind = expected;
    nameHash = hash;
  }

  boolean isPredicted() {
    return chargedKind != kind;
  }

  AnswerKind kind() {
    return kind;
  }

  long hash() {
    return nameHash + classOf(chargedKind);
  }

  /// Returns the limit for this account, in responses per second per client network.
  int rate(RateLimits limits) {
    return switch (chargedKind) {
      case POSITIVE, ALIAS, WILDCARD, SERVER -> limits.positive();
      case REFERRAL -> limits.referral();
      case NODATA -> limits.nodata();
      case NXDOMAIN -> limits.nxdomain();
      case ERROR -> limits.error();
      case ELSEWHERE -> limits.positive(); // most relayed queries get positive answers
    };
  }

  private static int classOf(AnswerKind kind) {
    return switch (kind) {
      case POSITIVE, ALIAS, WILDCARD -> 1;
      case REFERRAL -> 2;
      case NODATA -> 3;
      case NXDOMAIN -> 4;
      case ERROR -> 5;
      case SERVER -> 6;
      case ELSEWHERE -> 7;
    };
  }
}
