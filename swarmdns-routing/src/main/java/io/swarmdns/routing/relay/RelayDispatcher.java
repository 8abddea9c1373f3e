package io.swarmdns.routing.relay;

import io.swarmdns.proto.RelayedAnswer;
import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.routing.pheromone.Pheromone;
import io.swarmdns.routing.pheromone.PheromoneRouter;
import io.swarmdns.routing.pheromone.RelayFailure;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Sends each query to the peer that the [PheromoneRouter] selects, and ensures that the query
/// completes with either an answer or a failure. A failed query can be retried once at another
/// peer.
///
/// A query is also relayed if this node has a copy of the zone, but that copy may be out of date.
/// Peers are then tried in turn until an up-to-date peer answers. If no peer is up to date, the
/// newest available answer is used, whether from a peer or from the local copy. Confined to the
/// relay thread.
final class RelayDispatcher {

  /// The overall timeout of a relayed query.
  static final long QUERY_TIMEOUT_NANOS = 1_500_000_000;

  /// The time added to a query's timeout if no link to a peer is open yet. The longer wait does no
  /// harm: a client that has another server to try has already done so, and any other client gains
  /// nothing from an early failure.
  static final long LINK_TIMEOUT_NANOS = 1_500_000_000;

  /// The minimum time before an answer is overdue, because even a healthy peer may pause briefly.
  static final long OVERDUE_MIN_NANOS = 50_000_000;

  /// The maximum time before an answer is overdue, regardless of the router's estimate.
  static final long OVERDUE_MAX_NANOS = 1_000_000_000;

  /// The maximum number of queries that are allowed to wait for a link to open.
  private static final int UNLINKED_MAX = 1_000;

  /// The minimum queue length assumed for a peer that reports overload.
  private static final int OVERLOADED_QUEUE = 1_000;

  private final PheromoneRouter router;
  private final RelayPeerTable peerTable;
  private final UnverifiedLimiter limiter;
  private final RelayCounters counters;
  private final SeenEdits seen;
  private final LongSupplier clock;

  /// The queries that are waiting for a link to a suitable peer, for example after startup or a
  /// network partition.
  private final Queue<PendingQuery> unlinked = new ArrayDeque<>();

  /// @param clock a monotonic clock in nanoseconds
  RelayDispatcher(
      PheromoneRouter router,
      RelayLink.Opener opener,
      UnverifiedLimiter limiter,
      RelayCounters counters,
      SeenEdits seen,
      LongSupplier clock,
      RandomGenerator random) {
    this.router = router;
    this.limiter = limiter;
    this.counters = counters;
    this.seen = seen;
    this.clock = clock;

    peerTable = new RelayPeerTable(router, opener, clock, random, this::received, this::linkLost);
  }

  /// Replaces the set of peers. If there are no peers, the waiting queries fail.
  void peers(Collection<RelayPeer> peers) {
    peerTable.set(peers);
    if (peers.isEmpty()) {
      unlinked.forEach(this::fail);
      unlinked.clear();
    }
    flush();
  }

  /// Accepts a query. The query is sent at the next [#flush], or earlier if its message becomes
  /// full.
  void relay(PendingQuery query) {
    query.setNewestSeen(seen.newest(query.group()));
    if (query.hasLocalAnswer() && seen.isLocalCopySufficient(query.group())) {
      // The local copy has just caught up. Failing the relay makes the caller answer from that
      // copy.
      query.failed();
    } else if (!dispatch(query, clock.getAsLong())) {
      awaitLink(query);
    }
  }

  /// Queues a query for which no peer is currently available. Fails the query if no link is
  /// expected or the queue is full.
  private void awaitLink(PendingQuery query) {
    if (unlinked.size() < UNLINKED_MAX && expectsLink(query, clock.getAsLong())) {
      query.extendDeadline(
          query.hasLocalAnswer()
              ? RelayPeerState.LINK_AWAITED_NANOS - QUERY_TIMEOUT_NANOS
              : LINK_TIMEOUT_NANOS);
      unlinked.add(query);
    } else {
      fail(query);
    }
  }

  private boolean expectsLink(PendingQuery query, long now) {
    return peerTable.isAwaited(query.group(), now)
        || (!query.hasLocalAnswer()
            && query.fallback() == null
            && (peerTable.isLinking(query.group()) || expectsPeers()));
  }

  /// A starting node learns its peers from the same log as its zones. If a query failed for lack of
  /// peers, the caller could find the zone a moment later, and answer from an outdated copy.
  private boolean expectsPeers() {
    return peerTable.all().isEmpty() && !seen.isNodeCurrent();
  }

  private void relayUnlinked(long now) {
    // A query may return to the queue during this loop.
    for (int left = unlinked.size(); left > 0; left--) {
      var query = unlinked.remove();
      if (query.isTimedOut(now)) {
        fail(query);
      } else if (dispatch(query, now)) {
        query.limitDeadline(now + QUERY_TIMEOUT_NANOS); // Limit the wait for this peer.
      } else {
        awaitLink(query);
      }
    }
  }

  /// Sends a query to the best peer, excluding the one that was tried last.
  ///
  /// @return whether a peer was available
  private boolean dispatch(PendingQuery query, long now) {
    int slot =
        router.choose(query.untried(peerTable.candidates(query.group())), query.lastSlot(), now);
    if (slot == PheromoneRouter.NO_PEER) {
      // The last rank: holders that lag behind another one, or that no leader has confirmed.
      slot = router.choose(query.untried(peerTable.holders(query.group())), query.lastSlot(), now);
    }
    if (slot == PheromoneRouter.NO_PEER && query.mayHaveMoved()) {
      slot = router.choose(query.untried(peerTable.holders(0)), query.lastSlot(), now);
    }
    if (slot == PheromoneRouter.NO_PEER) {
      return false;
    }
    dispatch(query, slot, now);
    return true;
  }

  private void dispatch(PendingQuery query, int slot, long now) {
    query.sentTo(slot);
    router.sent(slot, now);

    var connection = peerTable.connectionTo(slot);
    if (!connection.hasCapacity()) {
      peerTable.countFailure(slot, RelayFailure.OVERLOAD, now);
      peerFailed(query, RelayFailure.OVERLOAD, now);
    } else if (connection.add(query)) {
      send(slot, now);
    }
  }

  /// Handles an attempt that failed because the peer is faulty or overloaded.
  private void peerFailed(PendingQuery query, RelayFailure failure, long now) {
    if (failure == RelayFailure.OVERLOAD) {
      query.markOverload();
    }
    query.attemptFailed();
    retryWithinBudget(query, now);
    failIfAbandoned(query);
  }

  /// Retries a query that reached a peer without current data. The retry budget is not charged,
  /// because no peer is slow or faulty and so the retry cannot worsen an overload.
  private void misdirected(PendingQuery query, long now) {
    query.attemptFailed();
    retry(query, now);
  }

  private void retry(PendingQuery query, long now) {
    if (query.mayRetry() && dispatch(query, now)) {
      counters.retried().increment();
    } else if (query.mayRetry() && query.isAbandoned()) {
      awaitLink(query); // All links may have closed at once and be reconnecting.
    } else {
      failIfAbandoned(query);
    }
  }

  private void retryWithinBudget(PendingQuery query, long now) {
    if (query.mayRetry() && router.mayRetry() && dispatch(query, now)) {
      counters.retried().increment();
    }
  }

  private void failIfAbandoned(PendingQuery query) {
    if (query.isAbandoned()) {
      fail(query);
    }
  }

  private void fail(PendingQuery query) {
    var older = query.fallback();
    if (query.shouldBeShed()) {
      counters.failed().increment();
      query.shed();
    } else if (older != null) {
      deliver(query, older);
    } else {
      counters.failed().increment();
      query.failed();
    }
  }

  /// Completes a query with a peer's answer, unless the local copy is preferable.
  private void deliver(PendingQuery query, PendingQuery.Reply reply) {
    if (query.hasEnded()) {
      counters.lateAnswers().increment();
      return;
    }
    counters.answered().increment();
    if (query.hasLocalAnswer() && prefersLocalCopy(query.group(), reply)) {
      query.failed();
    } else {
      seen.answered(query.group(), reply.message(), reply.slot());
      query.ended(reply.answer());
    }
  }

  /// Returns whether to answer from the local copy instead of using a peer's answer. Once the local
  /// copy has caught up, it is preferred even if the peer's answer is newer. Using that newer
  /// answer would mark the local copy as outdated again, and with a steady stream of edits the node
  /// would never stop relaying.
  private boolean prefersLocalCopy(int group, PendingQuery.Reply reply) {
    boolean comparable = reply.edit() != SeenEdits.NONE || reply.message().getBehind();
    return seen.isLocalCopySufficient(group)
        || (comparable && seen.isLocalCopyNewer(group, reply.edit()));
  }

  /// Sends the unsent queries on all links.
  void flush() {
    long now = clock.getAsLong();
    for (var peerState : peerTable.all()) {
      var connection = peerState.connection();
      if (connection != null && connection.hasUnsent()) {
        send(peerState.slot(), now);
      }
    }
  }

  private void send(int slot, long now) {
    peerTable.connectionTo(slot).send(now);
  }

  /// Retries overdue queries, fails timed-out queries, opens links and sends scouts. Must be called
  /// frequently.
  void poll() {
    long now = clock.getAsLong();
    for (var peerState : peerTable.all()) {
      var connection = peerState.connection();
      if (connection != null) {
        findOverdue(peerState.slot(), connection, now);
        connection.queries().stream().filter(query -> query.isTimedOut(now)).forEach(this::fail);
        connection.expire(now);
      }
    }
    peerTable.openLinks(now);
    relayUnlinked(now);
    seen.prune(peerTable::mayHave);
    sendScout(now);
    flush();
  }

  /// One scout per poll is enough: under heavy traffic, the answers also report the load.
  private void sendScout(long now) {
    int slot = router.nextScout(now);
    if (slot != PheromoneRouter.NO_PEER) {
      send(slot, now);
    }
  }

  private void findOverdue(int slot, RelayConnection connection, long now) {
    if (slot != PheromoneRouter.NO_PEER) { // A peer has no slot until its first reply.
      connection
          .newlyOverdue(sentNanos -> isOverdue(slot, sentNanos, now))
          .forEach(message -> overdue(slot, message, now));
    }
  }

  private boolean isOverdue(int slot, long sentNanos, long now) {
    long timeout = router.lateNanos(slot, sentNanos, now) - sentNanos;
    return now - sentNanos >= Math.clamp(timeout, OVERDUE_MIN_NANOS, OVERDUE_MAX_NANOS);
  }

  private void overdue(int slot, SentBatch message, long now) {
    if (message.isScout()) {
      router.scoutFailed(slot, now, RelayFailure.TIMEOUT);
    }
    for (var query : message.queries()) {
      peerTable.countFailure(slot, RelayFailure.TIMEOUT, now);
      retryWithinBudget(query, now);
    }
  }

  /// Returns whether any query is waiting for a link or an answer, or any scout can become overdue.
  /// While this is true, [#poll] must be called frequently.
  boolean awaitsAnswers() {
    return !unlinked.isEmpty()
        || peerTable.all().stream()
            .map(RelayPeerState::connection)
            .anyMatch(connection -> connection != null && connection.needsPolling());
  }

  /// Returns whether every peer has an open link and has replied on it.
  boolean isLinked() {
    return peerTable.all().stream()
        .allMatch(peerState -> peerState.slot() != PheromoneRouter.NO_PEER);
  }

  private void linkLost(List<PendingQuery> queries) {
    long now = clock.getAsLong();
    for (var query : queries) {
      query.lostLink();
      retry(query, now);
    }
  }

  private void received(RelayPeerState from, RelayedAnswers message) {
    long now = clock.getAsLong();
    if (from.updateDraining(message.getDraining())) {
      if (message.getDraining()) {
        router.drain(from.slot());
      } else {
        router.undrain(from.slot());
      }
    }
    if (message.getNumber() == 0) {
      peerTable.countUnexpected(from); // A few unsolicited load reports are allowed.
    } else {
      switch (peerTable.connectionTo(from.slot()).match(message.getNumber())) {
        case RelayConnection.Match.Awaited(SentBatch sent) -> handleReply(from, sent, message, now);
        case RelayConnection.Match.Late() -> counters.lateAnswers().increment();
        case RelayConnection.Match.Unknown() -> {
          counters.wrongAnswers().increment();
          router.scoutFailed(from.slot(), now, RelayFailure.ERROR);
          peerTable.countUnexpected(from);
        }
      }
    }
    flush();
  }

  private void handleReply(RelayPeerState from, SentBatch sent, RelayedAnswers message, long now) {
    var queries = sent.queries();
    if (message.getAnswersCount() != queries.size()) {
      counters.wrongAnswers().increment();
      peerTable.disconnect(
          from, "the number of answers in its reply differs from the number of queries");
      linkLost(queries);
      return;
    }
    if (sent.isScout()) {
      seen.scouted(message, from.slot());
    }
    var report = PeerLoad.of(message.getLoad(), now - sent.sentNanos());
    boolean overloaded = false;
    for (int i = 0; i < queries.size(); i++) {
      var answer = message.getAnswers(i);
      var failure = failureIn(answer, queries.get(i));
      overloaded |= failure == RelayFailure.OVERLOAD;
      if (!sent.isOverdue()) { // Overdue queries were already counted as failures.
        peerTable.countOutcome(from, failure, report, now);
      }
      if (failure == null) {
        handleReply(from, queries.get(i), answer, message, now);
      } else {
        peerFailed(queries.get(i), failure, now);
      }
    }
    if (overloaded) {
      limiter.overloaded(now);
    }
    if (overloaded || sent.isScout() || sent.isOverdue()) {
      int queue = overloaded ? Math.max(OVERLOADED_QUEUE, report.queue()) : report.queue();
      router.scouted(from.slot(), now, report.networkNanos(), report.serviceNanos(), queue);
    }
  }

  /// Classifies a peer's answer as a failure, or returns null if the peer worked correctly.
  private @Nullable RelayFailure failureIn(RelayedAnswer answer, PendingQuery query) {
    return switch (answer.getOutcome()) {
      case ANSWERED -> {
        if (RelayMessages.isAnswerTo(answer.getMessage(), query.query())) {
          yield null;
        }
        counters.wrongAnswers().increment();
        yield RelayFailure.ERROR;
      }
      case NONE_DUE, NOT_HERE -> null;
      case OVERLOADED -> RelayFailure.OVERLOAD;
      case FAILED, UNRECOGNIZED -> RelayFailure.ERROR;
    };
  }

  /// Retries a query at a peer that is known to have newer zone data than the peer that just
  /// answered. The retry budget is bypassed, because no peer is failing and each query causes at
  /// most one such retry.
  private void retryForNewer(PendingQuery query, int slot, long now) {
    query.attemptFailed();
    boolean isThere = IntStream.of(peerTable.candidates(query.group())).anyMatch(it -> it == slot);
    if (isThere && slot != query.lastSlot()) {
      counters.retried().increment();
      dispatch(query, slot, now);
    } else {
      retryWithinBudget(query, now);
    }
    failIfAbandoned(query);
  }

  private void handleReply(
      RelayPeerState from,
      PendingQuery query,
      RelayedAnswer answer,
      RelayedAnswers message,
      long now) {
    long edit = message.getEditsOrDefault(query.group(), SeenEdits.NONE);
    var reply = new PendingQuery.Reply(answer, message, from.slot(), edit);
    boolean notHere = answer.getOutcome() == RelayedAnswer.Outcome.NOT_HERE;
    if (notHere && seen.hasNewerPlacements(message)) {
      query.markMoved();
    }
    int newer = edit == SeenEdits.NONE ? PheromoneRouter.NO_PEER : query.slotWithNewerEdit(edit);
    if (query.hasLocalAnswer()
        && (notHere || message.getBehind() || query.hasSeenLaterThan(edit))) {
      if (!notHere) {
        query.keepFallback(reply);
      }
      query.markBehind(from.slot());
      misdirected(query, now);
    } else if (notHere || message.getBehind()) {
      // The peer would give this answer to its own clients. It is usable if the peer has loaded the
      // group.
      if (!notHere
          && edit != SeenEdits.NONE
          && from.isListedHolder(query.group())
          && !query.hasSeenLaterThan(edit)) {
        query.keepFallback(reply);
      }
      query.markBehind(from.slot());
      misdirected(query, now);
    } else if (newer != PheromoneRouter.NO_PEER) {
      query.keepFallback(reply);
      retryForNewer(query, newer, now);
    } else if (query.hasSeenLaterThan(edit)) {
      query.keepFallback(reply); // No peer is known to have the edit, so each holder is tried.
      query.markBehind(from.slot());
      misdirected(query, now);
    } else if (peerTable.isOutranked(from, query.group())) {
      query.keepFallback(reply); // A current holder may only be slow.
      query.attemptFailed();
      failIfAbandoned(query);
    } else {
      deliver(query, reply);
    }
  }

  /// Returns the routing statistics of all peers, for display.
  List<PeerPheromone> pheromones() {
    long now = clock.getAsLong();
    var bySlot = new HashMap<Integer, Pheromone>();
    router.pheromones(now).forEach(pheromone -> bySlot.put(pheromone.peer(), pheromone));
    return peerTable.all().stream()
        .map(peerState ->
            peerState.pheromone(
                bySlot.get(peerState.slot()), peerTable.laggingGroups(peerState), now))
        .toList();
  }

  RelayPeerTable peerTable() {
    return peerTable;
  }
}
