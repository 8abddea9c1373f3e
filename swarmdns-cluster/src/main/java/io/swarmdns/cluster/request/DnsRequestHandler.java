package io.swarmdns.cluster.request;

import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.tsig.TsigSession;
import io.swarmdns.authority.tsig.TsigSession.Received;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.authority.xfrout.XfrRequest;
import io.swarmdns.authority.xfrout.XfrResponder;
import io.swarmdns.authority.xfrout.XfrSink;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers requests about the zones that this node holds: checks signatures and rights, and signs
/// what is sent. Blocks as long as the client reads. Thread-safe.
///
/// @param settings the swarm's, with keys and rights
/// @param queries answers what was a question but for its signature
/// @param notifies is told of what primaries say
/// @param forwards takes updates that are for other servers
public record DnsRequestHandler(
    ServedZones zones,
    Supplier<Settings> settings,
    XfrResponder transfers,
    QueryResponder queries,
    NotifyListener notifies,
    UpdateHandler updates,
    UpdateForwardHandler forwards,
    RequestMetrics metrics,
    InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(DnsRequestHandler.class);
  private static final RateLimitedLogger REFUSAL_LOG = new RateLimitedLogger(LOG);
  private static final RateLimitedLogger TSIG_ERROR_LOG = new RateLimitedLogger(LOG);

  private static final String UPDATE_NOT_APPLIED =
      "zone {} is not changed by the update from {}, {}: {}";

  /// Room for a signature with the longest names, and for EDNS.
  private static final int TSIG_RESERVE_BYTES = 1_024;

  private static final int STREAM_BYTES_MAX = 0xffff - TSIG_RESERVE_BYTES;

  /// What every path carries in one piece (RFC 8085 §3.2).
  private static final int UDP_BYTES_MAX = 1_232 - 200;

  /// Answers plain questions as the frontends do.
  @FunctionalInterface
  public interface QueryResponder {
    /// @return empty when the client gets none, or this node has no zone for it
    Optional<byte[]> answer(byte[] message, ClientAddress client);
  }

  /// Takes what primaries say of their zones.
  @FunctionalInterface
  public interface NotifyListener {
    /// @return whether the asker is believed
    boolean onNotify(DomainName zone, Requester requester) throws InterruptedException;
  }

  /// What became of a request.
  public enum Outcome {
    /// The client has its answer.
    ANSWERED,
    /// None is due.
    UNANSWERED,
    /// Nobody here can answer.
    FAILED
  }

  /// Answers one request.
  ///
  /// @param message as it came
  /// @param sink takes the messages of the answer
  public Outcome handle(byte[] message, ClientAddress client, XfrSink sink)
      throws InterruptedException {
    var now = settings.get();
    var received =
        TsigSession.verifyRequest(message, name -> TsigSharedKey.of(now, name), nowSeconds());
    var forwarded = forwards.forward(message, received, client);
    if (forwarded.isPresent()) {
      sink.send(forwarded.get());
      return Outcome.ANSWERED;
    }
    return switch (received) {
      case Received.Malformed _ -> handleMalformed(message, client, sink);
      case Received.Rejected(byte[] answer, String reason) -> {
        metrics.countRefused();
        TSIG_ERROR_LOG.warn(
            "{} is refused{}: {}",
            client.address().getHostAddress(),
            DnsRequest.parse(message).map(it -> " what it wants of " + it.name()).orElse(""),
            reason);
        sink.send(answer);
        yield Outcome.ANSWERED;
      }
      case Received.Unsigned(byte[] plain) ->
          handle(message, plain, client, new Requester(client.address(), Optional.empty()), sink);
      case Received.Signed(byte[] plain, var key, var conversation) ->
          handle(
              message,
              plain,
              client,
              new Requester(client.address(), Optional.of(key.name())),
              next ->
                  sink.send(
                      conversation.sign(truncateToFit(next, plain, client, key), nowSeconds())));
    };
  }

  /// The engine answers malformed questions. Updates it would have sent again.
  private Outcome handleMalformed(byte[] message, ClientAddress client, XfrSink sink)
      throws InterruptedException {
    if (!DnsRequest.isUpdate(message)) {
      return Outcome.FAILED;
    }
    metrics.countUpdate(Rcode.FORMERR);
    REFUSAL_LOG.warn(
        "{} sends a malformed update, such as one without a zone",
        client.address().getHostAddress());
    sink.send(DnsRequest.formErrResponse(message));
    return Outcome.ANSWERED;
  }

  /// With a signature an answer may be too large for a datagram.
  private static byte[] truncateToFit(
      byte[] answer, byte[] query, ClientAddress client, TsigSharedKey key) {
    return client.transport() == Transport.UDP
        ? DnsRequest.parse(query)
            .map(it -> it.truncateToFit(answer, key.recordBytes()))
            .orElse(answer)
        : answer;
  }

  private long nowSeconds() {
    return clock.millis() / 1_000;
  }

  private Outcome handle(
      byte[] message, byte[] plain, ClientAddress client, Requester requester, XfrSink sink)
      throws InterruptedException {
    var read = DnsRequest.parse(plain);
    if (read.isEmpty()) {
      return handleMalformed(plain, client, sink);
    }
    var request = read.get();
    return switch (request.requestType()) {
      case QUERY -> {
        if (!mayQuery(request.name(), requester)) {
          metrics.countRefused();
          sink.send(request.response(Rcode.REFUSED));
          yield Outcome.ANSWERED;
        }
        var answer = queries.answer(plain, client);
        yield answer.isPresent() && sink.send(answer.get()) ? Outcome.ANSWERED : Outcome.UNANSWERED;
      }
      case NOTIFY -> {
        boolean isOurs = notifies.onNotify(request.name(), requester);
        sink.send(request.response(isOurs ? Rcode.NOERROR : Rcode.NOTAUTH));
        yield Outcome.ANSWERED;
      }
      case UPDATE -> {
        int rcode =
            handleUpdate(
                request.name(), new UpdateHandler.UpdateRequest(plain, message, client, requester));
        sink.send(request.response(rcode));
        yield Outcome.ANSWERED;
      }
      case AXFR, IXFR -> handleTransfer(request, client, requester, sink);
    };
  }

  private int handleUpdate(DomainName zone, UpdateHandler.UpdateRequest updateRequest)
      throws InterruptedException {
    var result = updates.handle(updateRequest, zone);
    metrics.countUpdate(result.rcode());
    if (!result.reason().isEmpty()) { // every change has its line
      logUnappliedUpdate(zone, updateRequest.requester(), result);
    }
    return result.rcode();
  }

  /// Only who has no key can fill the log at will.
  private static void logUnappliedUpdate(
      DomainName zone, Requester requester, UpdateHandler.Result result) {
    String rcode = Rcode.name(result.rcode());
    switch (result.rcode()) {
      case Rcode.NOERROR, Rcode.NXDOMAIN, Rcode.YXDOMAIN, Rcode.NXRRSET, Rcode.YXRRSET ->
          LOG.info(UPDATE_NOT_APPLIED, zone, requester, rcode, result.reason());
      default -> {
        if (requester.key().isPresent()) {
          LOG.warn(UPDATE_NOT_APPLIED, zone, requester, rcode, result.reason());
        } else {
          REFUSAL_LOG.warn(UPDATE_NOT_APPLIED, zone, requester, rcode, result.reason());
        }
      }
    }
  }

  /// RFC 9432 §7: a catalog is for those who may transfer it.
  private boolean mayQuery(DomainName name, Requester requester) {
    var restricted = zones.restricted();
    if (restricted.isEmpty()) {
      return true;
    }
    return name.upwards()
        .filter(zone -> zones.current().get(zone) != null)
        .findFirst()
        .filter(restricted::contains)
        .map(catalog -> new Acl(settings.get()).decide(Verb.TRANSFER, catalog, requester).allowed())
        .orElse(true);
  }

  private Outcome handleTransfer(
      DnsRequest request, ClientAddress client, Requester requester, XfrSink sink)
      throws InterruptedException {
    boolean single = client.transport() == Transport.UDP;
    if (single && request.requestType() == DnsRequest.RequestType.AXFR) {
      sink.send(request.response(Rcode.FORMERR)); // RFC 5936 §4.2
      return Outcome.ANSWERED;
    }
    // Rights first: whoever has none does not learn whether there is such a zone.
    var decision = new Acl(settings.get()).decide(Verb.TRANSFER, request.name(), requester);
    if (!decision.allowed()) {
      metrics.countRefused();
      REFUSAL_LOG.warn(
          "zone {} is not given to {}: {}", request.name(), requester, decision.reason());
      sink.send(request.response(Rcode.REFUSED));
      return Outcome.ANSWERED;
    }
    try (var held = zones.lease(request.name()).orElse(null)) {
      if (held == null || hasExpired(held.get())) {
        sink.send(request.response(held == null ? Rcode.NOTAUTH : Rcode.SERVFAIL));
      } else {
        handleTransfer(request, held.get(), requester, single, sink);
      }
    }
    return Outcome.ANSWERED;
  }

  private boolean hasExpired(ZoneVersion version) {
    var zone = zones.current().get(version.origin());
    return zone != null && zones.isSilent() && version.hasExpired(zone.silentSeconds());
  }

  private void handleTransfer(
      DnsRequest request, ZoneVersion version, Requester requester, boolean single, XfrSink sink)
      throws InterruptedException {
    long start = System.nanoTime();
    var query =
        new XfrRequest(
            request.message(),
            request.name(),
            request.requestType() == DnsRequest.RequestType.IXFR
                ? request.serial()
                : OptionalInt.empty(),
            single,
            single ? UDP_BYTES_MAX : STREAM_BYTES_MAX);
    var sent = transfers.send(query, version, sink);
    metrics.countTransfer(sent);
    LOG.info(
        "zone {} at serial {} to {}: {}, {} records, {} bytes, {} ms{}",
        request.name(),
        Integer.toUnsignedString(version.serial()),
        requester,
        switch (sent.kind()) {
          case AXFR -> "all of it";
          case IXFR -> "what has changed";
          case SOA_ONLY -> "only the serial";
        },
        sent.records(),
        sent.bytes(),
        (System.nanoTime() - start) / 1_000_000,
        sent.complete() ? "" : "; the client left before the end");
  }
}
