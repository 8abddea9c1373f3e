package io.swarmdns.cluster.request;

import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.tsig.TsigSession;
import io.swarmdns.authority.tsig.TsigSession.Received;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.authority.xfrin.RefusedNotifies;
import io.swarmdns.authority.xfrout.XfrRequest;
import io.swarmdns.authority.xfrout.XfrResponder;
import io.swarmdns.authority.xfrout.XfrSink;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.UpdateFence;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneFinder;
import io.swarmdns.zone.store.ZoneVersion;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles AXFR, IXFR, NOTIFY, UPDATE and TSIG-signed queries for local zones. Verifies TSIG,
/// checks the ACL, and signs the responses to signed requests. Blocks while the client is reading.
/// Thread-safe.
///
/// @param settings supplies the cluster's settings, which contain the TSIG keys and grants
/// @param nameServers returns the addresses of a zone's name servers, for the ACL
/// @param transferListener receives the source of each permitted transfer request
/// @param queries answers ordinary queries after the TSIG record has been removed
/// @param notifies receives NOTIFY messages from primary servers
/// @param refusedNotifies receives the sender of each refused NOTIFY for a secondary zone
/// @param forwards forwards UPDATE messages for secondary zones to the primary server
public record DnsRequestHandler(
    ServedZones zones,
    Supplier<Settings> settings,
    Function<ZoneId, List<InetAddress>> nameServers,
    Consumer<InetAddress> transferListener,
    XfrResponder transfers,
    QueryResponder queries,
    NotifyListener notifies,
    BiConsumer<ZoneId, Requester> refusedNotifies,
    UpdateHandler updates,
    UpdateForwardHandler forwards,
    RequestMetrics metrics,
    InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(DnsRequestHandler.class);
  private static final RateLimitedLogger REFUSAL_LOG = new RateLimitedLogger(LOG);
  private static final RateLimitedLogger NOTIFY_LOG = new RateLimitedLogger(LOG);
  private static final RateLimitedLogger TSIG_ERROR_LOG = new RateLimitedLogger(LOG);
  private static final RateLimitedLogger FORWARDING_LOG = new RateLimitedLogger(LOG);

  private static final String TRANSFER_DENIED = "transfer of {} denied for {}: {}";
  private static final String UPDATE_NOT_APPLIED = "UPDATE of {} from {} made no change ({}): {}";

  private static final int UPDATE_ATTEMPTS_MAX = 5;

  /// The space reserved for a TSIG record with names of maximum length, and for an OPT record.
  private static final int TSIG_RESERVE_BYTES = 1_024;

  private static final int STREAM_BYTES_MAX = 0xffff - TSIG_RESERVE_BYTES;

  /// The largest UDP payload that avoids IP fragmentation (RFC 8085 §3.2).
  private static final int UDP_BYTES_MAX = 1_232;

  /// The space for the TSIG and OPT records of an IXFR over UDP.
  private static final int UDP_RESERVE_BYTES = 200;

  /// Answers ordinary queries in the same way as the frontends.
  @FunctionalInterface
  public interface QueryResponder {
    /// @param key the query's verified TSIG key
    /// @return the response, or empty if no response should be sent or this node does not hold the
    ///   zone
    Optional<byte[]> answer(byte[] message, ClientAddress client, Optional<DomainName> key);
  }

  /// Receives NOTIFY messages (RFC 1996).
  @FunctionalInterface
  public interface NotifyListener {
    /// @return whether the sender may send NOTIFY for this zone
    boolean onNotify(ZoneId zone, Requester requester) throws InterruptedException;
  }

  /// The result of handling a request.
  public enum Outcome {
    /// A response was sent to the client.
    ANSWERED,
    /// No response should be sent.
    UNANSWERED,
    /// The message is left to the query engine, which rejects it.
    MALFORMED,
    /// An UPDATE has met a move of its zone, or its fence is outdated. Nothing was applied or sent,
    /// so the caller repeats it.
    MOVING,
    /// No holder has responded to a forwarded UPDATE, which may have been applied. Nothing was
    /// sent.
    RESULT_UNKNOWN,
    /// The response is incomplete.
    FAILED
  }

  /// Returns the zone that determines which nodes can handle a request. Does not block.
  Optional<Zone> route(ClientMessage message) {
    var client = message.client();
    var requester = requester(client, verify(message));
    // Only a node that holds the zone can evaluate AUTO-NS, so it counts as a match here.
    var acl = new Acl(settings.get(), zones::isPrivate, _ -> List.of(requester.address()));
    return DnsRequest.parse(message.bytes())
        .flatMap(request -> {
          var zone =
              Optional.of(request)
                  .filter(it -> it.requestType() != DnsRequest.RequestType.QUERY)
                  .map(it ->
                      ZoneResolver.of(zones, settings.get(), acl, requester, client.localAddress())
                          .find(it))
                  .filter(RequestedZone::exists)
                  .map(it -> zones.current().get(it.id()));
          return zone.or(() -> enclosingZone(request, client, requester));
        });
  }

  private Optional<Zone> enclosingZone(
      DnsRequest request, ClientAddress client, Requester requester) {
    return ZoneFinder.closest(
        zones,
        request.name(),
        request.questionType(),
        requester.address(),
        client.localAddress(),
        requester.key());
  }

  private RequestedZone requestedZone(
      DnsRequest request, ClientAddress client, Requester requester) {
    return ZoneResolver.of(zones, settings.get(), acl(), requester, client.localAddress())
        .find(request);
  }

  private Received verify(ClientMessage message) {
    var now = settings.get();
    return TsigSession.verifyRequest(
        message.bytes(), name -> TsigSharedKey.of(now, name), nowSeconds());
  }

  private static Requester requester(ClientAddress client, Received received) {
    return new Requester(
        client.address(),
        received instanceof Received.Signed signed
            ? Optional.of(signed.key().name())
            : Optional.empty());
  }

  /// Handles one request.
  ///
  /// @param sink receives the response messages
  Outcome handle(ClientMessage asReceived, XfrSink sink) throws InterruptedException {
    return handle(asReceived, _ -> {}, sink);
  }

  /// @param onCommit receives the log position of a committed UPDATE, before the response is sent
  Outcome handle(ClientMessage asReceived, Consumer<UpdateFence> onCommit, XfrSink sink)
      throws InterruptedException {
    byte[] message = asReceived.bytes();
    var client = asReceived.client();
    var received = verify(asReceived);
    var requester = requester(client, received);
    var forwarded =
        Optional.of(message)
            .filter(DnsRequest::isUpdate)
            // A primary server would not recognize the copies of an UPDATE.
            .filter(_ -> asReceived.fence().isEmpty())
            .flatMap(DnsRequest::parse)
            .flatMap(update ->
                forwards.forward(
                    update, received, requester, requestedZone(update, client, requester)));
    if (forwarded.isPresent()) {
      sink.send(forwarded.get());
      return Outcome.ANSWERED;
    }
    return switch (received) {
      case Received.Malformed _ -> handleMalformed(message, client, sink);
      case Received.Rejected(byte[] answer, String reason) -> {
        metrics.countRefused();
        TSIG_ERROR_LOG.warn(
            "TSIG verification failed for a request from {}{}: {}",
            client.address().getHostAddress(),
            DnsRequest.parse(message).map(it -> " for " + it.name()).orElse(""),
            reason);
        sink.send(answer);
        yield Outcome.ANSWERED;
      }
      case Received.Unsigned(byte[] plain) -> handle(asReceived, plain, requester, onCommit, sink);
      case Received.Signed(byte[] plain, var key, var conversation) ->
          handle(
              asReceived,
              plain,
              requester,
              onCommit,
              next ->
                  sink.send(
                      conversation.sign(truncateToFit(next, plain, client, key), nowSeconds())));
    };
  }

  /// Responds with SERVFAIL to an UPDATE whose outcome was [Outcome#RESULT_UNKNOWN]. The response
  /// is signed, or the client would report a TSIG error instead.
  Outcome failForwardedUpdate(ZoneId zone, ClientMessage message, XfrSink sink)
      throws InterruptedException {
    var received = verify(message);
    metrics.countUpdate(Rcode.SERVFAIL);
    FORWARDING_LOG.warn(
        "UPDATE of {} from {} got no response from a node that holds the zone; "
            + "the change may have been applied",
        zone,
        requester(message.client(), received));
    byte[] response = DnsRequest.parse(message.bytes()).orElseThrow().response(Rcode.SERVFAIL);
    sink.send(
        received instanceof Received.Signed(_, _, var session)
            ? session.sign(response, nowSeconds())
            : response);
    return Outcome.ANSWERED;
  }

  /// Responds to a malformed UPDATE with FORMERR, because the query engine's default response would
  /// cause the client to retry. Other malformed messages are left to the query engine.
  private Outcome handleMalformed(byte[] message, ClientAddress client, XfrSink sink)
      throws InterruptedException {
    if (!DnsRequest.isUpdate(message)) {
      return Outcome.MALFORMED;
    }
    metrics.countUpdate(Rcode.FORMERR);
    REFUSAL_LOG.warn(
        "malformed UPDATE from {}, for example without a zone section",
        client.address().getHostAddress());
    sink.send(DnsRequest.formErrResponse(message));
    return Outcome.ANSWERED;
  }

  /// Truncates a UDP response that would exceed the client's payload size once the TSIG record is
  /// added.
  private static byte[] truncateToFit(
      byte[] answer, byte[] query, ClientAddress client, TsigSharedKey key) {
    return client.transport() == Transport.UDP
        ? DnsRequest.parse(query)
            .map(it -> it.truncateToFit(answer, key.recordBytes(), client.udpBytesMax()))
            .orElse(answer)
        : answer;
  }

  private Acl acl() {
    return new Acl(settings.get(), zones::isPrivate, nameServers);
  }

  private long nowSeconds() {
    return clock.millis() / 1_000;
  }

  private Outcome handle(
      ClientMessage asReceived,
      byte[] plain,
      Requester requester,
      Consumer<UpdateFence> onCommit,
      XfrSink sink)
      throws InterruptedException {
    var client = asReceived.client();
    var read = DnsRequest.parse(plain);
    if (read.isEmpty()) {
      return handleMalformed(plain, client, sink);
    }
    var request = read.get();
    if (request.hasUnknownEdnsVersion()) {
      sink.send(request.response(Rcode.BADVERS));
      return Outcome.ANSWERED;
    }
    return switch (request.requestType()) {
      case QUERY -> {
        if (!mayQuery(request, client, requester)) {
          metrics.countRefused();
          sink.send(request.response(Rcode.REFUSED));
          yield Outcome.ANSWERED;
        }
        var answer = queries.answer(plain, client, requester.key());
        yield answer.isPresent() && sink.send(answer.get()) ? Outcome.ANSWERED : Outcome.UNANSWERED;
      }
      case NOTIFY -> {
        var zone = requestedZone(request, client, requester);
        boolean isOurs = zone.reservation().isEmpty() && notifies.onNotify(zone.id(), requester);
        if (!isOurs) {
          reportRefusedNotify(zone, requester);
        }
        sink.send(request.response(isOurs ? Rcode.NOERROR : Rcode.NOTAUTH));
        yield Outcome.ANSWERED;
      }
      case UPDATE -> {
        var rcode =
            handleUpdate(
                () -> requestedZone(request, client, requester),
                new UpdateHandler.UpdateRequest(plain, asReceived, requester),
                onCommit);
        if (rcode.isEmpty()) {
          yield Outcome.MOVING;
        }
        sink.send(request.response(rcode.getAsInt()));
        yield Outcome.ANSWERED;
      }
      case AXFR, IXFR -> handleTransfer(request, client, requester, sink);
    };
  }

  private void reportRefusedNotify(RequestedZone requested, Requester requester) {
    metrics.countRefused();
    var zone = requested.hidden().orElse(requested.id());
    boolean isSecondary = settings.get().primarySource(zone).isPresent();
    if (isSecondary) {
      refusedNotifies.accept(zone, requester);
    }
    var reason =
        isSecondary
            ? RefusedNotifies.reason(zone, requester)
            : "the sender's view has no secondary zone of this name";
    NOTIFY_LOG.warn(
        "NOTIFY for {} from {} refused: {}",
        zone,
        requester,
        requested.reservation().orElse(reason));
  }

  /// @return the RCODE, or empty if the UPDATE will be repeated
  private OptionalInt handleUpdate(
      Supplier<RequestedZone> resolve,
      UpdateHandler.UpdateRequest updateRequest,
      Consumer<UpdateFence> onCommit)
      throws InterruptedException {
    RequestedZone zone;
    UpdateHandler.Result result;
    int attempts = 0;
    do {
      zone = resolve.get();
      result = updates.handle(updateRequest, zone);
    } while (result.equals(UpdateHandler.OUTDATED) && ++attempts < UPDATE_ATTEMPTS_MAX);
    if (result.mayBeMoving() && updateRequest.asReceived().repeatsIfMoving()) {
      return OptionalInt.empty();
    }
    result.commit().ifPresent(onCommit);
    metrics.countUpdate(result.rcode());
    if (!result.reason().isEmpty()) { // applied updates are logged by the audit logger
      logUnappliedUpdate(
          zone.id(),
          updateRequest.requester(),
          new UpdateHandler.Result(result.rcode(), result.reason() + zone.hiddenNote()));
    }
    return OptionalInt.of(result.rcode());
  }

  /// Logs an UPDATE that made no change. Rejections of unsigned requests are rate-limited, because
  /// any client could otherwise flood the log.
  private static void logUnappliedUpdate(
      ZoneId zone, Requester requester, UpdateHandler.Result result) {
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

  /// Returns whether the requester may query a name. A catalog zone may only be queried by clients
  /// that may transfer it (RFC 9432 §7).
  private boolean mayQuery(DnsRequest request, ClientAddress client, Requester requester) {
    var restricted = zones.restrictedZones();
    if (restricted.isEmpty()) {
      return true;
    }
    return enclosingZone(request, client, requester)
        .map(Zone::id)
        .filter(restricted::contains)
        .map(catalog -> acl().decide(Verb.TRANSFER, catalog, requester).allowed())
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
    // Check the ACL first, so that an unauthorized client cannot learn whether the zone exists.
    var zone = requestedZone(request, client, requester);
    var decision = zone.acl().decide(Verb.TRANSFER, zone.id(), requester);
    var denial = decision.allowed() ? zone.reservation() : Optional.of(decision.reason());
    if (denial.isPresent()) {
      metrics.countRefused();
      REFUSAL_LOG.warn(TRANSFER_DENIED, zone.id(), requester, denial.get() + zone.hiddenNote());
      sink.send(request.response(Rcode.REFUSED));
      return Outcome.ANSWERED;
    }
    transferListener.accept(requester.address());
    if (zone.hidden().isPresent()) {
      REFUSAL_LOG.warn(
          TRANSFER_DENIED,
          zone.hidden().get(),
          requester,
          "the zone is private, and no grant covers it");
    }
    try (var held = zone.exists() ? zones.lease(zone.id()).orElse(null) : null) {
      if (held == null || hasExpired(held.get())) {
        sink.send(
            request.response(
                held == null && !isHeldElsewhere(zone) ? Rcode.NOTAUTH : Rcode.SERVFAIL));
      } else if (Placeholders.isSuspended(held.get())) {
        REFUSAL_LOG.warn(
            TRANSFER_DENIED, zone.id(), requester, "the zone has no enabled SOA record");
        sink.send(request.response(Rcode.NOTAUTH));
      } else {
        handleTransfer(request, held.get().served(), zone.resolver(), client, sink);
      }
    }
    return Outcome.ANSWERED;
  }

  /// Returns whether the client's serial may come from a zone that its view had before it inherited
  /// this zone. A difference from that serial would not apply to the client's copy.
  private boolean mayHaveOtherZone(DnsRequest request, ZoneId zone, String view) {
    return !view.equals(zone.view())
        && request.serial().isPresent()
        && updates
            .groups()
            .apply(0)
            .flatMap(root -> root.state().deletedSerial(new ZoneId(zone.origin(), view)))
            .filter(last -> !SerialArithmetic.isAbove(request.serial().getAsInt(), last))
            .isPresent();
  }

  private boolean hasExpired(ZoneVersion version) {
    var zone = zones.current().get(version.id());
    return zone != null && zones.isSilent() && version.hasExpired(zone.silentSeconds());
  }

  private boolean isHeldElsewhere(RequestedZone zone) {
    int group = settings.get().placedZone(zone.id()).getGroup();
    return zone.exists() && group != 0 && updates.groups().apply(group).isEmpty();
  }

  private void handleTransfer(
      DnsRequest request,
      ZoneVersion version,
      ZoneResolver resolver,
      ClientAddress client,
      XfrSink sink)
      throws InterruptedException {
    boolean single = client.transport() == Transport.UDP;
    long start = System.nanoTime();
    var query =
        new XfrRequest(
            request.message(),
            request.name(),
            request.requestType() == DnsRequest.RequestType.IXFR
                ? request.serial()
                : OptionalInt.empty(),
            single,
            single
                ? Math.min(UDP_BYTES_MAX, client.udpBytesMax()) - UDP_RESERVE_BYTES
                : STREAM_BYTES_MAX);
    var sent =
        (mayHaveOtherZone(request, version.id(), resolver.view())
                ? transfers.withoutHistory()
                : transfers)
            .send(query, version, sink);
    metrics.countTransfer(sent);
    LOG.info(
        "transfer of {} at serial {} to {}: {}, {} records, {} bytes, {} ms{}",
        version.id(),
        Integer.toUnsignedString(version.serial()),
        resolver.requester(),
        switch (sent.kind()) {
          case AXFR -> "AXFR";
          case IXFR -> "IXFR";
          case SOA_ONLY -> "SOA only";
        },
        sent.records(),
        sent.bytes(),
        (System.nanoTime() - start) / 1_000_000,
        sent.complete() ? "" : "; the client disconnected before the transfer was complete");
  }
}
