package io.swarmdns.zone.answer;

import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.cookie.CookieSecrets;
import io.swarmdns.zone.cookie.ServerCookies;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.message.OptWriter;
import io.swarmdns.zone.message.Query;
import io.swarmdns.zone.message.Query.Verdict;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;

/// Writes the header and the OPT record of a response, and the responses that contain no zone data:
/// errors, truncated responses and answers in class CH.
///
/// Methods that complete a response return its length. Reusable and allocation-free; belongs to the
/// thread of its [Responder].
final class ResponseWriter {
  static final int FLAG_AUTHORITATIVE = 0x0400;
  private static final int FLAG_TRUNCATED = 0x0200;
  private static final int FLAG_RECURSION_DESIRED = 0x0100;
  private static final int FLAG_RESPONSE = 0x8000;
  private static final int OPCODE_MASK = 0x7800;
  private static final int CLASS_CH = 3;

  // Extended DNS errors (RFC 8914 §4)
  private static final int PROHIBITED = 18;
  private static final int NOT_AUTHORITATIVE = 20;
  private static final int NOT_SUPPORTED = 21;
  private static final int NO_REACHABLE_AUTHORITY = 22;
  private static final int INVALID_DATA = 24;

  private final MessageWriter out;
  private final QueryCounters counters;
  private final OptWriter opt = new OptWriter(ResponderSettings.DEFAULT.udpAnswerMaxBytes());
  private final ServerCookies cookies = new ServerCookies();
  private int nowSeconds;

  ResponseWriter(MessageWriter out, QueryCounters counters) {
    this.out = out;
    this.counters = counters;
  }

  /// Sets the time for the cookies of the next batch.
  void setTime(int epochSeconds) {
    nowSeconds = epochSeconds;
  }

  /// Returns the maximum size of the response in bytes.
  static int limit(Batch batch, int slot, Query query, ResponderSettings settings) {
    int capacity = batch.answerCapacity(slot);
    return batch.transport() == Transport.UDP
        ? Math.min(capacity, Math.min(settings.udpAnswerMaxBytes(), query.udpPayload()))
        : capacity;
  }

  /// Selects the EDNS options of the response.
  ///
  /// @return the bytes to reserve for the OPT record
  int beginOpt(Batch batch, int slot, QueryState pending, ResponderSettings settings) {
    var transport = batch.transport();
    var query = pending.query;
    counters.happened(QueryEvent.EDNS);
    if (query.isDnssecOk()) {
      counters.happened(QueryEvent.DNSSEC_OK);
    }
    opt.begin(query.isDnssecOk());
    var secrets = settings.cookies();
    if (secrets != null && query.cookieLength() > 0) {
      cookie(batch, slot, pending, secrets);
    }
    opt.subnet(query.subnet());
    if (query.asksNsid()) {
      opt.nsid(settings.nsid());
    }
    opt.expire(pending.expireSeconds);
    if (query.asksZoneVersion() && pending.zone != null && pending.relayGroup == QueryState.LOCAL) {
      opt.zoneVersion(pending.zone.origin().labelCount(), pending.zone.serial());
    }
    if (query.asksKeepalive() && transport != Transport.UDP) {
      opt.keepalive(settings.keepaliveTenths());
    }
    if (query.isPadded() && transport == Transport.TLS) {
      opt.padding();
    }
    return opt.size();
  }

  /// Sets the ECS scope of the response: the prefix length for which its answer section is valid.
  void setScope(int bits) {
    opt.scope(bits);
  }

  /// Validates the cookie of the query and adds a valid one to the response (RFC 7873 §5.2).
  private ServerCookies.Verdict cookie(
      Batch batch, int slot, QueryState pending, CookieSecrets secrets) {
    long cookie = pending.query.cookieAddress();
    int length = pending.query.cookieLength();
    long high = batch.clientHigh(slot);
    long low = batch.clientLow(slot);
    var verdict = cookies.check(secrets, cookie, length, high, low, nowSeconds);
    switch (verdict) {
      case CLIENT_ONLY -> counters.happened(QueryEvent.COOKIE_CLIENT_ONLY);
      case INVALID -> counters.happened(QueryEvent.COOKIE_INVALID);
      case VALID -> {
        counters.happened(QueryEvent.COOKIE_VALID);
        pending.verified = true;
      }
    }
    addCookie(batch, slot, pending.query, secrets);
    return verdict;
  }

  private void addCookie(Batch batch, int slot, Query query, CookieSecrets secrets) {
    long high = batch.clientHigh(slot);
    long low = batch.clientLow(slot);
    opt.cookie(cookies.answer(secrets, query.cookieAddress(), high, low, nowSeconds));
  }

  /// Writes the response to a query that has no usable question. The response consists of a header
  /// and, if required, an OPT record (RFC 6891 §6.1.1 and §7).
  int answerWithoutQuestion(Batch batch, int slot, QueryState pending, ResponderSettings settings) {
    var query = pending.query;
    long answer = batch.answerAddress(slot);
    pending.rcode = rcodeWithoutQuestion(pending);
    opt.begin(query.isDnssecOk());
    if (query.hasEdns()) {
      counters.happened(QueryEvent.EDNS);
    }
    if (query.isCookieMalformed()) {
      counters.happened(QueryEvent.COOKIE_MALFORMED);
    }
    var secrets = settings.cookies();
    if (pending.verdict == Verdict.COOKIE_ONLY && secrets != null) {
      boolean invalid = cookie(batch, slot, pending, secrets) == ServerCookies.Verdict.INVALID;
      pending.rcode = invalid ? Rcode.BADCOOKIE : Rcode.NOERROR;
    }
    pending.account.of(pending.rcode == Rcode.NOERROR ? AnswerKind.SERVER : AnswerKind.ERROR, 0);
    out.rewind(Query.HEADER_BYTES, 0);
    Memory.putInt(answer + 4, 0);
    Memory.putInt(answer + 8, 0);
    return finish(answer, pending, 0, limit(batch, slot, query, settings));
  }

  /// Returns the response code for a message without a usable question. NOTIFY and UPDATE arrive
  /// here only if there is no request handler, as on a starting node. They get SERVFAIL, so that
  /// the client retries or tries another node.
  private static int rcodeWithoutQuestion(QueryState pending) {
    if (pending.verdict != Verdict.NOTIMP) {
      return Rcode.FORMERR;
    }
    return pending.query.isNews() ? Rcode.SERVFAIL : Rcode.NOTIMP;
  }

  /// Replaces a rate-limited response with a minimal one that lets a legitimate client retry:
  /// either a truncated response, or BADCOOKIE with a server cookie (RFC 7873 §5.2.3).
  int slip(Batch batch, int slot, QueryState pending, ResponderSettings settings) {
    var query = pending.query;
    if (query.questionEnd() == 0 || pending.verdict == Verdict.FORMERR) {
      return pending.length; // already minimal: only a header and an OPT record
    }
    long answer = batch.answerAddress(slot);
    out.rewind(query.questionEnd(), 0);
    finishCounts(answer, 0, 0, 0);
    opt.begin(query.isDnssecOk());
    opt.subnet(query.subnet());
    var secrets = settings.cookies();
    int flags = FLAG_TRUNCATED;
    pending.rcode = Rcode.NOERROR;
    if (secrets != null && query.cookieLength() > 0) {
      flags = 0;
      pending.rcode = Rcode.BADCOOKIE;
      addCookie(batch, slot, query, secrets);
    }
    return finish(answer, pending, flags, limit(batch, slot, query, settings));
  }

  /// Responds to a query that is not answered from a zone, either with a TXT record of class CH or
  /// with an error.
  int finishError(long answer, QueryState pending, ChaosRecords chaosRecords, int limit) {
    var query = pending.query;
    if (pending.verdict == Verdict.WELL_FORMED
        && query.qclass() == CLASS_CH
        && (query.type() == RrType.TXT || query.type() == RrType.ANY)) {
      int length = chaosRecords.write(query.name(), answer, out.position());
      if (length > 0) {
        out.skip(length);
        finishCounts(answer, 1, 0, 0);
        pending.rcode = Rcode.NOERROR;
        pending.account.of(AnswerKind.SERVER, 0);
        return finish(answer, pending, FLAG_AUTHORITATIVE, limit);
      }
    }
    pending.rcode =
        switch (pending.verdict) {
          case BADVERS -> Rcode.BADVERS;
          case SIGNED -> Rcode.NOTAUTH; // RFC 8945 §5.2.1: unknown TSIG key
          case WELL_FORMED, DROP, FORMERR, COOKIE_ONLY, NOTIMP -> Rcode.REFUSED;
        };
    if (query.hasEdns() && pending.rcode == Rcode.REFUSED) {
      opt.errorInfo(refusal(pending));
    }
    finishCounts(answer, 0, 0, 0);
    pending.account.of(AnswerKind.ERROR, 0);
    return finish(answer, pending, 0, limit);
  }

  private static int refusal(QueryState pending) {
    if (pending.zone != null || pending.relayGroup != QueryState.LOCAL) {
      return NOT_SUPPORTED; // a zone transfer request
    }
    return pending.query.qclass() == Responder.CLASS_IN ? NOT_AUTHORITATIVE : PROHIBITED;
  }

  /// Responds with SERVFAIL for a zone that has expired on this node, or that is held only by
  /// unreachable nodes.
  int finishServfail(long answer, QueryState pending, int limit) {
    boolean expired = pending.zone != null;
    pending.account.of(expired ? AnswerKind.ERROR : AnswerKind.ELSEWHERE, 0);
    pending.rcode = Rcode.SERVFAIL;
    if (pending.query.hasEdns()) {
      opt.errorInfo(expired ? INVALID_DATA : NO_REACHABLE_AUTHORITY);
    }
    finishCounts(answer, 0, 0, 0);
    return finish(answer, pending, 0, limit);
  }

  /// Removes all records and sets the TC bit (RFC 2181 §9).
  int finishTruncated(long answer, QueryState pending, int flags, int limit) {
    pending.truncated = true;
    out.rewind(pending.query.questionEnd(), 0);
    finishCounts(answer, 0, 0, 0);
    return finish(answer, pending, flags | FLAG_TRUNCATED, limit);
  }

  static void finishCounts(long answer, int answers, int authorities, int additionals) {
    Memory.putShort(answer + 4, 1);
    Memory.putShort(answer + 6, answers);
    Memory.putShort(answer + 8, authorities);
    Memory.putShort(answer + 10, additionals);
  }

  /// Writes the header flags and, if the query used EDNS, appends the OPT record.
  int finish(long answer, QueryState pending, int flags, int limit) {
    finishHeader(answer, pending, flags);
    if (!pending.query.hasEdns()) {
      return out.position();
    }
    Memory.putShort(answer + 10, Memory.getShort(answer + 10) + 1);
    return opt.write(answer, out.position(), pending.rcode, limit);
  }

  /// Writes the header flags. The opcode and RD are copied from the query (RFC 1035 §4.1.1), but CD
  /// and AD are not (RFC 4035 §3.1.6).
  private void finishHeader(long answer, QueryState pending, int flags) {
    int copied = pending.query.flags() & (OPCODE_MASK | FLAG_RECURSION_DESIRED);
    Memory.putShort(answer + 2, FLAG_RESPONSE | copied | flags | (pending.rcode & 15));
  }
}
