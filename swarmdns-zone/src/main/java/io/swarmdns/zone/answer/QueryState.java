package io.swarmdns.zone.answer;

import io.swarmdns.zone.message.Query;
import io.swarmdns.zone.message.Query.Verdict;
import io.swarmdns.zone.store.ZoneVersion;
import org.jspecify.annotations.Nullable;

/// A query between the stages of the engine. Used again for every window.
final class QueryState {
  static final int LOCAL = -1;

  final Query query;
  Verdict verdict = Verdict.DROP;

  /// The zone that the answer is taken from; null when it is not here.
  @Nullable ZoneVersion zone;

  /// The placement group whose other nodes can answer; [#LOCAL] when this one can, or nobody.
  int relayGroup = LOCAL;

  /// The placement group of the closest enclosing zone; 0 when nobody here knows one.
  int group;

  /// Whether there is room for relaying it, whoever its client is.
  boolean mayRelay;

  /// Whether the zone is not for everybody, and nobody has looked yet who asks.
  boolean isRestricted;

  /// The label of the question's name that is the zone's apex.
  int apexLabel;

  /// Whether the client is known to get what is sent to its address.
  boolean verified;

  /// Bytes of the answer written; 0 when there is none.
  int length;

  /// Of that answer, with its EDNS part.
  int rcode;

  /// Whether that answer has nothing but the TC bit.
  boolean truncated;

  /// What that answer counts as.
  final RrlAccount account = new RrlAccount();

  /// Where that is counted: see [io.swarmdns.zone.limit.RateTable#hash].
  long accountHash;

  /// Means nothing; keeps the reading ahead from being optimised away.
  long accountRead;

  QueryState(Query query) {
    this.query = query;
  }

  /// Whether rate limits hold for the answer: its client may not be who it says.
  boolean isLimited() {
    return length > 0 && !verified;
  }
}
