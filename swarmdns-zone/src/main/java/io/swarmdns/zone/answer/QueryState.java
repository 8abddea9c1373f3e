package io.swarmdns.zone.answer;

import io.swarmdns.zone.message.Query;
import io.swarmdns.zone.message.Query.Verdict;
import io.swarmdns.zone.select.Variants;
import io.swarmdns.zone.store.Nsec3Search;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.view.ViewZones;
import org.jspecify.annotations.Nullable;

/// The state of one query as it passes through the stages of the [Responder]. Instances are reused
/// for every window of queries.
final class QueryState {
  static final int LOCAL = -1;
  static final int NO_PROOF = -1;

  final Query query;
  Verdict verdict = Verdict.DROP;

  /// The client's view, or null if this node does not know the view that another node selected.
  @Nullable ViewZones view;

  /// The zone version that answers the query, or null if this node has none.
  @Nullable ZoneVersion zone;

  /// The zone of the query, which may be a placeholder for a remote zone.
  @Nullable Zone found;

  /// Whether the statistics include the query.
  boolean isClient;

  /// The position of the response's RRsets among the credits of the [TrafficRecorder].
  int firstCredit;

  /// The steered RRset in the response, and the number of its selected variant.
  @Nullable Variants steered;

  int variant;

  /// The placement group to which the query must be relayed, or [#LOCAL] if this node responds
  /// itself.
  int relayGroup = LOCAL;

  /// The placement group of the closest enclosing zone, or 0 if no such zone is known.
  int group;

  /// Whether the query may be relayed without a further capacity check, even if its source address
  /// is unverified.
  boolean mayRelay;

  /// Whether the zone has restricted query access and the client has not been authorized yet.
  boolean isRestricted;

  /// The index of the label in the query name at which the zone apex starts.
  int apexLabel;

  /// The label index of the query name's suffix for which [#proof] is valid, or [#NO_PROOF].
  int proofLabel = NO_PROOF;

  /// The search that [Nsec3Prefetcher] has completed.
  final Nsec3Search proof = new Nsec3Search();

  /// The value of the response's EXPIRE option, or [OptWriter#NO_EXPIRE].
  long expireSeconds;

  /// Whether the client's source address is known not to be spoofed.
  boolean verified;

  /// Whether the response would be signed, and the client's network has just exceeded a limit.
  boolean isSuspect;

  /// The decision of the rate limits, if it was made before the response was written.
  RateLimiter.@Nullable Action action;

  /// The length of the response in bytes, or 0 if there is no response.
  int length;

  /// The response code, including its EDNS extension.
  int rcode;

  /// Whether the response is empty and has the TC bit set.
  boolean truncated;

  /// The rate-limit account that the response is charged to.
  final RrlAccount account = new RrlAccount();

  /// The number of leading labels of the query name that the account's name lacks.
  int skippedLabels;

  /// The key of the account in the rate-limit table. See [io.swarmdns.zone.limit.RateTable#hash].
  long accountHash;

  /// The value that was read to prefetch the rate-limit account. It is stored only so that the JIT
  /// compiler cannot eliminate the read.
  long accountRead;

  QueryState(Query query) {
    this.query = query;
  }

  /// Returns whether the response is subject to rate limiting, which is the case if the source
  /// address may be spoofed.
  boolean isLimited() {
    return length > 0 && !verified;
  }

  /// Returns whether the response is only a placeholder, which is discarded if the query can be
  /// relayed.
  boolean awaitsRelay() {
    return truncated && relayGroup != LOCAL;
  }
}
