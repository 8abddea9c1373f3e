package io.swarmdns.zone.answer;

import io.swarmdns.zone.limit.FloodedZones;
import io.swarmdns.zone.limit.NameList;
import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.limit.RatePolicy;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.message.Query;
import io.swarmdns.zone.message.Query.Verdict;
import io.swarmdns.zone.store.ServedZones;
import org.jspecify.annotations.Nullable;

/// Applies the rate limits to relayed queries. Does not allocate per query. Confined to one thread.
///
/// Only the holder can classify a response, so the response is charged when it returns, to the same
/// account as a local one. To keep a flood away from the holder, each query also takes a token
/// before it is relayed, and gets the token back if its response is within the limits.
///
/// At first, only questions that have had a positive answer have their own tokens, and all others
/// share the tokens of their zone. Once these run out, the zone's [NameList] is fetched. From then
/// on, each query takes its token from the account that the list predicts.
final class RelayLimiter {
  /// The relayed queries per second of one account whose responses may turn out to be above the
  /// limits.
  static final int WASTED_PER_SECOND = 1_000;

  /// Tokens arrive in portions, so that the relayed part of a flood fills a few large messages. One
  /// message per query took a fifth of a core on each node.
  private static final int REFILL_MILLIS = 100;

  /// Separates the tokens for relaying from those for responses.
  private static final long RELAY_TOKENS = 1;

  private final RateLimiter limiter;
  private final ResponseWriter writer;
  private final FloodedZones floods;
  private final QueryState returned;

  RelayLimiter(RateLimiter limiter, ResponseWriter writer, ServedZones served) {
    this.limiter = limiter;
    this.writer = writer;
    floods = served.floodedZones();
    returned = new QueryState(new Query(served.hasher()));
  }

  /// Selects the account of a query that is about to be relayed.
  void selectAccount(Batch batch, int slot, QueryState pending, @Nullable RateLimiting limiting) {
    pending.account.of(AnswerKind.ELSEWHERE, pending.query.name().hash(pending.apexLabel));
    if (limiting == null) {
      return;
    }
    long key = nameKey(batch.view(slot), pending, limiting);
    batch.nameKey(slot, key);
    if (limiting.table().knownNames().contains(key)) {
      pending.account.predict(AnswerKind.POSITIVE, questionHash(pending.query));
      return;
    }
    var names = pending.found == null ? null : floods.names(pending.found.id());
    if (names != null) {
      predictAccount(pending, names);
    }
  }

  /// Selects the account in the same way as [ZoneAnswer#commonLabel].
  private static void predictAccount(QueryState pending, NameList names) {
    var name = pending.query.name();
    int encloser = names.closestEncloser(name, pending.apexLabel);
    var account = pending.account;
    switch (names.predict(name, encloser, pending.query.type())) {
      case POSITIVE -> account.predict(AnswerKind.POSITIVE, name.hash(encloser));
      case REFERRAL -> account.predict(AnswerKind.REFERRAL, name.hash(encloser));
      case NODATA -> account.predict(AnswerKind.NODATA, name.hash(pending.apexLabel));
      case NXDOMAIN -> account.predict(AnswerKind.NXDOMAIN, name.hash(pending.apexLabel));
    }
  }

  /// Includes the zone, or the limits would reveal the names of a private zone to the clients of
  /// its public parent.
  private static long nameKey(String view, QueryState pending, RateLimiting limiting) {
    long zone = pending.found == null ? 0 : pending.found.id().hashCode();
    return limiting
        .table()
        .hash((zone << Integer.SIZE) + view.hashCode(), questionHash(pending.query));
  }

  /// Includes the type, because a holder does not charge NODATA responses to the name either.
  private static long questionHash(Query query) {
    return query.name().hash(0) + ((long) query.type() << Integer.SIZE);
  }

  /// Takes the token for relaying a query from an unverified address, and returns whether the query
  /// may be relayed.
  boolean admit(Batch batch, int slot, QueryState pending, RateLimiting limiting, long nowMillis) {
    var table = limiting.table();
    long account = table.hash(pending.accountHash, RELAY_TOKENS);
    batch.relayAccount(slot, account);
    boolean isAdmitted =
        table.take(account, WASTED_PER_SECOND, nowMillis - Math.floorMod(nowMillis, REFILL_MILLIS))
            || limiting.limits().isExempt(batch.clientHigh(slot), batch.clientLow(slot))
            || limiting.policy().mode() == RatePolicy.Mode.COUNT_ONLY;
    if (!isAdmitted && pending.found != null) {
      floods.report(pending.found.id());
    }
    return isAdmitted;
  }

  /// Returns the token of a query that has not wasted the work of a holder.
  static void refund(long account, @Nullable RateLimiting limiting) {
    if (limiting != null && account != Batch.NO_ACCOUNT) {
      limiting.table().refund(account, WASTED_PER_SECOND);
    }
  }

  /// See [Responder#admitRelayed].
  boolean charge(Batch batch, AnswerKind kind, int skippedLabels, ResponderSettings settings) {
    var limiting = settings.limiting();
    returned.verdict = returned.query.parse(batch.queryAddress(0), batch.queryLength(0));
    if (limiting == null || returned.verdict != Verdict.WELL_FORMED) {
      return true;
    }
    if (kind == AnswerKind.POSITIVE && skippedLabels == 0) {
      limiting.table().knownNames().add(batch.nameKey(0));
    }
    if (batch.relayAccount(0) == Batch.NO_ACCOUNT) {
      return true;
    }
    var name = returned.query.name();
    int label = Math.clamp(skippedLabels, 0, name.labelCount());
    returned.account.of(kind, kind == AnswerKind.ERROR ? 0 : name.hash(label));
    RateLimiter.findAccount(batch, 0, returned, limiting);
    var action = limiter.charge(batch, 0, returned, limiting, System.nanoTime() / 1_000_000);
    switch (action) {
      case SEND -> refund(batch.relayAccount(0), limiting);
      case SLIP -> batch.answerLength(0, slip(batch, settings));
      case DROP -> batch.answerLength(0, 0);
    }
    return action == RateLimiter.Action.SEND;
  }

  private int slip(Batch batch, ResponderSettings settings) {
    Memory.copyWords(
        returned.query.address(), batch.answerAddress(0), returned.query.questionEnd());
    return writer.slip(batch, 0, returned, settings);
  }
}
