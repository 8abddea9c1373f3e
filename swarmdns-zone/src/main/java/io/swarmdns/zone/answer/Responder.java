package io.swarmdns.zone.answer;

import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.message.OptWriter;
import io.swarmdns.zone.message.Query;
import io.swarmdns.zone.message.Query.Verdict;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.OutdatedGroups;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneFinder;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.usage.ResponseClass;
import io.swarmdns.zone.usage.TrafficSink;
import io.swarmdns.zone.usage.UsageKeys;
import io.swarmdns.zone.view.ViewZones;
import io.swarmdns.zone.view.Views;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The query engine, which turns a batch of queries into their responses.
///
/// Most of the cost of a response is memory latency, so a batch is processed in stages. All queries
/// are parsed, the zone memory that they need is prefetched ([MemoryPrefetcher],
/// [Nsec3Prefetcher]), all responses are written, and finally rate limits are applied. In a flood,
/// the limits precede proofs and signatures ([RateLimiter#markSuspects]). The engine does not
/// allocate, does not lock, and does not throw for any input. Each instance is confined to one
/// thread.
public final class Responder implements AutoCloseable {
  /// The number of queries that pass through the stages together.
  private static final int WINDOW = 32;

  static final int CLASS_IN = 1;

  private final ServedZones served;
  private final Epochs.Reader reader;
  private final QueryCounters counters;
  private final QueryState[] window = new QueryState[WINDOW];
  private final MemoryPrefetcher readAhead = new MemoryPrefetcher(WINDOW);
  private final MessageWriter out = new MessageWriter();
  private final AddressRotation rotation = new AddressRotation(new SplittableRandom());
  private final Nsec3Prefetcher proofs;
  private final SteeredAnswer steered;
  private final ZoneAnswer zoneAnswer;
  private final ResponseWriter writer;
  private final ZoneFinder finder;
  private final TrafficRecorder traffic;
  private long nowMillis; // monotonic time at the start of the current batch
  private @Nullable Throwable defect;
  private int failedCount;
  private Freshness freshness = Freshness.CURRENT; // for the current batch
  private OutdatedGroups outdated = OutdatedGroups.NONE; // for the current batch
  private Views views = Views.NONE; // for the current batch
  private boolean knowsAllZones; // for the current batch
  private final RateLimiter limiter;
  private final RelayLimiter relayLimiter;
  private volatile ResolvedSettings resolved;
  private final QueryTap tap;

  /// The settings, together with the data precomputed from them.
  private record ResolvedSettings(ResponderSettings settings, ChaosRecords chaosRecords) {}

  /// Creates a responder with private counters and no query tap.
  public Responder(ZoneStore store, ResponderSettings settings) {
    this(store, settings, new QueryCounters(), QueryTap.NONE);
  }

  /// Creates a responder that answers from a single zone store.
  public Responder(
      ZoneStore store, ResponderSettings settings, QueryCounters counters, QueryTap tap) {
    this(new ServedZones(store), settings, counters, tap);
  }

  /// @param counters the statistics, which only this responder may write
  /// @param tap observes every answered batch
  public Responder(
      ServedZones served, ResponderSettings settings, QueryCounters counters, QueryTap tap) {
    this(served, settings, counters, tap, new TrafficSink(new UsageKeys(0)));
  }

  /// Creates a responder that also records statistics for each zone and RRset.
  public Responder(
      ServedZones served,
      ResponderSettings settings,
      QueryCounters counters,
      QueryTap tap,
      TrafficSink sink) {
    this.served = served;
    this.traffic = new TrafficRecorder(sink, served);
    this.counters = counters;
    this.tap = tap;
    this.limiter = new RateLimiter(counters);
    this.reader = served.epochs().register();
    this.steered = new SteeredAnswer(served.steering(), out);
    this.proofs = new Nsec3Prefetcher(served.hasher(), WINDOW);
    this.finder = new ZoneFinder(served);
    this.zoneAnswer = new ZoneAnswer(served.hasher(), out, steered, finder, traffic);
    this.writer = new ResponseWriter(out, counters);
    this.relayLimiter = new RelayLimiter(limiter, writer, served);
    for (int i = 0; i < WINDOW; i++) {
      window[i] = new QueryState(new Query(served.hasher()));
    }
    resolved = new ResolvedSettings(settings, new ChaosRecords(settings));
  }

  /// Replaces the settings, starting with the next batch. May be called from any thread.
  public void settings(ResponderSettings settings) {
    resolved = new ResolvedSettings(settings, new ChaosRecords(settings));
  }

  public ResponderSettings settings() {
    return resolved.settings();
  }

  /// Returns this node's region, which steering rules match unless [Batch#receivedIn] is called.
  public String region() {
    return served.steering().region();
  }

  /// Closes this responder. No call to [#answer] may be in progress.
  @Override
  public void close() {
    reader.close();
  }

  /// Answers every query in the batch and sets each slot's response length, which is 0 if there is
  /// no response. A query that only other nodes can answer is marked for relaying if [Batch#offer]
  /// was called, and fails otherwise.
  ///
  /// @throws QueriesFailedException after the other queries have been answered
  public void answer(Batch batch) {
    answer(batch, resolved);
  }

  /// Answers the queries that another node has received, with settings that suit that node.
  public void answer(Batch batch, ResponderSettings settings) {
    answer(batch, new ResolvedSettings(settings, resolved.chaosRecords()));
  }

  private void answer(Batch batch, ResolvedSettings rules) {
    long start = System.nanoTime();
    nowMillis = start / 1_000_000;
    long timeMillis = System.currentTimeMillis();
    writer.setTime((int) (timeMillis / 1000));

    out.rotation(rules.settings().rotatesAddresses() ? rotation : null);
    steered.beginBatch(batch);
    reader.enter();
    try {
      readServedZones(batch);
      traffic.beginBatch(timeMillis);
      for (int from = 0; from < batch.size(); from += WINDOW) {
        answerWindow(batch, from, Math.min(WINDOW, batch.size() - from), rules);
      }
    } finally {
      reader.exit();
    }
    if (!batch.isReturned()) {
      counters.batchTook(batch.transport(), System.nanoTime() - start, batch.size());
    }
    tap.answered(batch);
    if (defect != null) {
      var failure = new QueriesFailedException(failedCount, defect);
      defect = null;
      failedCount = 0;
      throw failure;
    }
  }

  private void answerWindow(Batch batch, int from, int count, ResolvedSettings rules) {
    try {
      locate(batch, from, count);
      limiter.markSuspects(batch, from, window, count, rules.settings().limiting(), nowMillis);
      readAhead.touch(window, count);
      proofs.prefetch(window, count);
      steered.prefetch(window, from, count);
    } catch (RuntimeException | AssertionError e) {
      answerSeparately(batch, from, count, rules, e);
      return;
    }
    for (int i = 0; i < count; i++) {
      try {
        traffic.beginQuery(batch, from + i, window[i]);
        respond(batch, from + i, window[i], rules);
      } catch (RuntimeException | AssertionError | StackOverflowError e) {
        drop(window[i], e);
      }
    }
    var limiting = rules.settings().limiting();
    if (limiting != null) {
      RateLimiter.findAccounts(batch, from, window, count, limiting);
    }
    for (int i = 0; i < count; i++) {
      try {
        applyRateLimit(batch, from + i, window[i], rules.settings());
      } catch (RuntimeException | AssertionError e) {
        drop(window[i], e);
      }
    }
    try {
      traffic.endWindow(batch, from, window, count);
    } catch (RuntimeException | AssertionError e) {
      traffic.discardWindow();
      defect = e;
    }
  }

  /// Finds the query that has failed in a step that a whole window shares. Those steps can be
  /// repeated.
  private void answerSeparately(
      Batch batch, int from, int count, ResolvedSettings rules, Throwable failure) {
    if (count == 1) {
      drop(window[0], failure);
      return;
    }
    defect = failure;
    for (int i = 0; i < count; i++) {
      answerWindow(batch, from + i, 1, rules);
    }
  }

  private void drop(QueryState pending, Throwable failure) {
    pending.verdict = Verdict.DROP;
    pending.length = 0;
    pending.truncated = false;
    defect = failure;
    failedCount++;
  }

  /// Returns the action that counts a query of the last batch once another node has answered it.
  /// The action must not run if the query is given back.
  public Consumer<ResponseClass> relayCounter(Batch batch, int slot) {
    return traffic.relayCounter(batch, slot);
  }

  /// Applies the rate limits to another node's response. If the result is false, the response in
  /// the batch replaces it.
  ///
  /// @param batch contains only the query, after [Batch#resume]
  /// @param kind the other node's [Batch#accountKind], or [AnswerKind#ELSEWHERE] if it is unknown
  public boolean admitRelayed(Batch batch, AnswerKind kind, int skippedLabels) {
    return relayLimiter.charge(batch, kind, skippedLabels, settings());
  }

  /// Returns whether the rate limits allow a TLS or QUIC handshake with a verified address.
  public boolean admitHandshake(long addressHigh, long addressLow) {
    var limiting = resolved.settings().limiting();
    return limiting == null
        || limiter.admitHandshake(addressHigh, addressLow, limiting, System.nanoTime() / 1_000_000);
  }

  private void readServedZones(Batch batch) {
    freshness = served.freshness();
    outdated = served.outdated();
    knowsAllZones = served.knowsAllZones();
    views = served.views();
    finder.begin(batch.key());
    batch.hasCurrentViews(knowsAllZones && freshness == Freshness.CURRENT && !outdated.affects(0));
    // This is the same for all names, so that it does not reveal where the private zones are.
    batch.dependsOnClient(!views.isEmpty() || !served.queryGrants().isEmpty());
  }

  /// Parses the queries and finds their views and zones.
  private void locate(Batch batch, int from, int count) {
    boolean proven =
        batch.transport() != Transport.UDP
            || (batch.isReturned() && batch.relayAccount(from) == Batch.NO_ACCOUNT);
    for (int i = 0; i < count; i++) {
      var pending = window[i];
      var query = pending.query;
      pending.verdict = query.parse(batch.queryAddress(from + i), batch.queryLength(from + i));
      pending.zone = null;
      pending.found = null;
      pending.isRestricted = false;
      pending.relayGroup = QueryState.LOCAL;
      pending.group = 0;
      pending.mayRelay = false;
      pending.expireSeconds = OptWriter.NO_EXPIRE;
      pending.verified = proven;
      pending.isSuspect = false;
      pending.action = null;
      pending.view = viewOf(batch, from + i);
      batch.view(from + i, pending.view == null ? ZoneId.DEFAULT_VIEW : pending.view.name());
      if (pending.verdict == Verdict.WELL_FORMED && query.qclass() == CLASS_IN) {
        pending.zone = zoneFor(batch, from + i, pending);
      }
    }
  }

  /// Selects a view by the real source address. Any client can claim any EDNS Client Subnet.
  private @Nullable ViewZones viewOf(Batch batch, int slot) {
    var given = batch.givenView();
    return given != null
        ? views.named(given)
        : views
            .selector(batch.key())
            .select(
                batch.clientHigh(slot),
                batch.clientLow(slot),
                batch.localHigh(slot),
                batch.localLow(slot));
  }

  /// Finds the zone of a query, and returns its local version if there is one.
  private @Nullable ZoneVersion zoneFor(Batch batch, int slot, QueryState pending) {
    var query = pending.query;
    var view = pending.view;
    pending.apexLabel = query.name().labelCount();
    if (view == null || !(knowsAllZones || view.isDefault())) {
      pending.relayGroup = 0; // the view may have zones that this node does not know yet
      return null;
    }
    finder.setRequester(view, batch.clientHigh(slot), batch.clientLow(slot));
    var zone = finder.find(query.name(), query.type());
    pending.isRestricted = zone != null && !batch.isPermitted() && finder.isRestricted(zone);
    if (zone == null || pending.isRestricted) {
      return null;
    }
    pending.apexLabel = finder.apexLabel();
    pending.group = zone.group();
    pending.found = zone;
    var version = finder.version();
    if (version == null || !finder.isAvailable(zone)) {
      pending.relayGroup = pending.group;
    } else if (query.type() == RrType.SOA && pending.apexLabel == 0 && query.asksExpire()) {
      pending.expireSeconds = zone.secondsUntilExpiry(version, System.currentTimeMillis());
    }
    return version;
  }

  private void respond(Batch batch, int slot, QueryState pending, ResolvedSettings rules) {
    pending.truncated = false;
    if (pending.verdict == Verdict.DROP) {
      counters.happened(QueryEvent.DROPPED_MALFORMED);
      pending.length = 0;
      return;
    }
    if (batch.isTakingRequests() && isRequest(pending)) {
      batch.deferToOwner(slot);
      pending.length = 0;
      return;
    }
    Memory.putShort(batch.answerAddress(slot), pending.query.id());
    pending.length =
        switch (pending.verdict) {
          case WELL_FORMED, BADVERS, SIGNED -> answerQuestion(batch, slot, pending, rules);
          case FORMERR, COOKIE_ONLY, NOTIMP, DROP ->
              writer.answerWithoutQuestion(batch, slot, pending, rules.settings());
        };
  }

  /// Returns whether the message needs the request handler: a zone transfer, NOTIFY, UPDATE, a
  /// TSIG-signed message, or a query for a restricted zone.
  private static boolean isRequest(QueryState pending) {
    var query = pending.query;
    return switch (pending.verdict) {
      case WELL_FORMED ->
          pending.isRestricted || isTransfer(query.type()) && query.qclass() == CLASS_IN;
      case SIGNED -> true;
      case NOTIMP -> query.isNews();
      case DROP, FORMERR, COOKIE_ONLY, BADVERS -> false;
    };
  }

  /// Completes a response: marks the query for relaying or applies the rate limit, and sets the
  /// final response length.
  private void applyRateLimit(
      Batch batch, int slot, QueryState pending, ResponderSettings settings) {
    var limiting = pending.isLimited() ? settings.limiting() : null;
    RateLimiter.Action action;
    boolean wantsRelay = pending.awaitsRelay() && !batch.isShed();
    if (wantsRelay
        && limiting != null
        && !relayLimiter.admit(batch, slot, pending, limiting, nowMillis)) {
      action = limiter.slipOrDrop(limiting.limits().slip());
    } else if (wantsRelay && (pending.verified || pending.mayRelay || batch.tryReserveRelay())) {
      batch.relay(slot, pending);
      counters.happened(QueryEvent.RELAYED);
      batch.answerLength(slot, 0);
      return;
    } else if (limiting == null) {
      action = RateLimiter.Action.SEND;
    } else {
      action =
          pending.action != null
              ? pending.action
              : limiter.charge(batch, slot, pending, limiting, nowMillis);
    }
    int length =
        switch (action) {
          case SEND -> send(batch, slot, pending, limiting);
          case SLIP -> writer.slip(batch, slot, pending, settings);
          case DROP -> 0;
        };
    if (length > 0) {
      countAnswer(batch, pending);
    }
    batch.answerLength(slot, length);
  }

  /// Records a response that is within the rate limits, and returns its length.
  private int send(Batch batch, int slot, QueryState pending, @Nullable RateLimiting limiting) {
    if (pending.truncated) {
      counters.happened(pending.awaitsRelay() ? QueryEvent.SENT_TO_TCP : QueryEvent.TRUNCATED);
    }
    if (batch.isReturned() && !batch.isShed()) {
      RelayLimiter.refund(batch.relayAccount(slot), limiting);
    } else if (batch.isCountedBySender()) {
      batch.account(slot, pending.account.kind(), pending.skippedLabels);
    }
    return pending.length;
  }

  /// Answers a query with a successfully parsed question, and returns the length of the response.
  private int answerQuestion(Batch batch, int slot, QueryState pending, ResolvedSettings rules) {
    var query = pending.query;
    long answer = batch.answerAddress(slot);
    boolean stream = batch.transport() != Transport.UDP;
    Memory.copyWords(
        query.address() + Query.HEADER_BYTES,
        answer + Query.HEADER_BYTES,
        query.questionEnd() - Query.HEADER_BYTES);
    int limit = ResponseWriter.limit(batch, slot, query, rules.settings());
    int optBytes = query.hasEdns() ? writer.beginOpt(batch, slot, pending, rules.settings()) : 0;
    out.begin(answer, query.name().length(), limit - optBytes);
    boolean mayBeOld = freshness != Freshness.CURRENT || outdated.affects(pending.group);
    if (mayBeOld && relaysFirst(batch, pending)) {
      pending.relayGroup = pending.group;
      batch.markLocalAnswer(slot);
    }
    if (pending.relayGroup != QueryState.LOCAL && !isTransfer(query.type())) {
      relayLimiter.selectAccount(batch, slot, pending, rules.settings().limiting());
      return finishRemote(batch, answer, pending, limit);
    }
    var zone = pending.zone;
    var view = pending.view;
    if (zone == null
        || view == null
        || pending.verdict != Verdict.WELL_FORMED
        || isTransfer(query.type())) {
      return writer.finishError(answer, pending, rules.chaosRecords(), limit);
    }
    boolean all = stream || rules.settings().anyInFull();
    finder.setRequester(view, batch.clientHigh(slot), batch.clientLow(slot));
    zoneAnswer.allowOtherZones(rules.settings().leavesZone());
    steered.beginQuery(slot, pending);
    var limiting = rules.settings().limiting();
    if (pending.isSuspect && !pending.verified && limiting != null) {
      // Proofs and signatures are most of the work, but do not affect the account.
      zoneAnswer.writeUnsigned(zone, pending, all);
      selectAccount(pending);
      RateLimiter.findAccount(batch, slot, pending, limiting);
      pending.action = limiter.charge(batch, slot, pending, limiting, nowMillis);
      if (pending.action != RateLimiter.Action.SEND) {
        return query.questionEnd(); // applyRateLimit replaces or drops the response.
      }
      out.begin(answer, query.name().length(), limit - optBytes);
      steered.beginQuery(slot, pending);
      traffic.restartQuery(pending);
    }
    boolean fits = zoneAnswer.write(zone, pending, all);
    int flags = zoneAnswer.isAuthoritative() ? ResponseWriter.FLAG_AUTHORITATIVE : 0;
    selectAccount(pending);
    if (!fits) {
      return writer.finishTruncated(answer, pending, flags, limit);
    }
    writer.setScope(steered.scopeBits());
    ResponseWriter.finishCounts(
        answer,
        zoneAnswer.answerCount(),
        zoneAnswer.authorityCount(),
        zoneAnswer.additionalCount());
    return writer.finish(answer, pending, flags, limit);
  }

  private void selectAccount(QueryState pending) {
    pending.rcode = zoneAnswer.rcode();
    pending.skippedLabels = zoneAnswer.commonLabel();
    pending.account.of(zoneAnswer.kind(), pending.query.name().hash(pending.skippedLabels));
  }

  /// Returns whether to relay a query that this node could answer, because other nodes may have a
  /// newer version of the zone. If no relay capacity is left, the query is answered locally, since
  /// a stale answer is better than none.
  private static boolean relaysFirst(Batch batch, QueryState pending) {
    if (pending.relayGroup != QueryState.LOCAL
        || !batch.isOffering()
        || batch.prefersLocalAnswers()
        || pending.verdict != Verdict.WELL_FORMED
        || pending.query.qclass() != CLASS_IN
        || isTransfer(pending.query.type())) {
      return false;
    }
    pending.mayRelay = pending.verified || batch.tryReserveRelay();
    return pending.mayRelay;
  }

  private static boolean isTransfer(int type) {
    return type == RrType.AXFR || type == RrType.IXFR;
  }

  /// Handles a query that this node must not answer from its own data. Either only other nodes hold
  /// the zone, or the local copy may be outdated, or the local copy has expired because it was not
  /// confirmed as current within its SOA EXPIRE (RFC 1034 §4.3.5).
  ///
  /// The query is relayed if possible, and otherwise gets SERVFAIL (RFC 8914 §4.23 and §4.25). A
  /// starting node drops the query instead of sending SERVFAIL, because the zone might be loaded
  /// soon.
  private int finishRemote(Batch batch, long answer, QueryState pending, int limit) {
    if (batch.isOffering() || batch.isShed()) {
      pending.rcode = Rcode.NOERROR;
      return writer.finishTruncated(answer, pending, 0, limit);
    }
    if (freshness == Freshness.STARTING) {
      counters.happened(QueryEvent.DROPPED_STARTING);
      return 0;
    }
    return writer.finishServfail(answer, pending, limit);
  }

  private void countAnswer(Batch batch, QueryState pending) {
    var zone = pending.zone;
    var zoneClass =
        zone == null ? ZoneClass.NONE : zone.isSigned() ? ZoneClass.SIGNED : ZoneClass.UNSIGNED;
    counters.answered(
        batch.transport(), pending.query.type(), pending.rcode, pending.account.kind(), zoneClass);
  }
}
