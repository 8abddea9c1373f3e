package io.swarmdns.cluster.request;

import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.authority.tsig.TsigSession;
import io.swarmdns.authority.tsig.TsigSession.Received;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.xfrout.XfrSink;
import io.swarmdns.authority.xfrout.XfrRequest;
import io.swarmdns.authority.xfrout.XfrResponder;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.transport.core.Client;
import io.swarmdns.system.RateLimitedLogger;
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
/// @param questions answers what was a question but for its signature
/// @param news is told of what primaries say
/// @param forwards takes updates that are for other servers
public record RequestDesk(
    ServedZones zones,
    Supplier<Settings> settings,
    XfrResponder transfers,
    Questions questions,
    News news,
    UpdateDesk updates,
    ForwardDesk forwards,
    RequestCounts counts,
    InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(RequestDesk.class);
  private static final RateLimitedLogger REFUSALS = new RateLimitedLogger(LOG);
  private static final RateLimitedLogger WRONG_SIGNATURES = new RateLimitedLogger(LOG);

  private static final String UPDATE_LEFT = "zone {} is not changed by the update from {}, {}: {}";

  /// Room for a signature with the longest names, and for EDNS.
  private static final int SIGNATURE_BYTES = 1_024;

  private static final int STREAM_BYTES_MAX = 0xffff - SIGNATURE_BYTES;

  /// What every path carries in one piece (RFC 8085 §3.2).
  private static final int UDP_BYTES_MAX = 1_232 - 200;

  /// Answers plain questions as the frontends do.
  @FunctionalInterface
  public interface Questions {
    /// @return empty when the client gets none, or this node has no zone for it
    Optional<byte[]> answer(byte[] message, Client client);
  }

  /// Takes what primaries say of their zones.
  @FunctionalInterface
  public interface News {
    /// @return whether the asker is believed
    boolean of(DomainName zone, Requester asker) throws InterruptedException;
  }

  /// What became of a request.
  public enum End {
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
  public End answer(byte[] message, Client client, XfrSink sink) throws InterruptedException {
    var now = settings.get();
    var received = TsigSession.verifyRequest(message, name -> TsigSharedKey.of(now, name), seconds());
    var forwarded = forwards.answer(message, received, client);
    if (forwarded.isPresent()) {
      sink.send(forwarded.get());
      return End.ANSWERED;
    }
    return switch (received) {
      case Received.Malformed _ -> malformed(message, client, sink);
      case Received.Rejected(byte[] answer, String why) -> {
        counts.refused();
        WRONG_SIGNATURES.warn(
            "{} is refused{}: {}",
            client.address().getHostAddress(),
            Request.of(message).map(it -> " what it wants of " + it.name()).orElse(""),
            why);
        sink.send(answer);
        yield End.ANSWERED;
      }
      case Received.Unsigned(byte[] plain) ->
          answer(message, plain, client, new Requester(client.address(), Optional.empty()), sink);
      case Received.Signed(byte[] plain, var key, var conversation) ->
          answer(
              message,
              plain,
              client,
              new Requester(client.address(), Optional.of(key.name())),
              next -> sink.send(conversation.sign(fitted(next, plain, client, key), seconds())));
    };
  }

  /// The engine answers malformed questions. Updates it would have sent again.
  private End malformed(byte[] message, Client client, XfrSink sink)
      throws InterruptedException {
    if (!Request.isUpdate(message)) {
      return End.FAILED;
    }
    counts.updated(Rcode.FORMERR);
    REFUSALS.warn(
        "{} sends a malformed update, such as one without a zone",
        client.address().getHostAddress());
    sink.send(Request.malformed(message));
    return End.ANSWERED;
  }

  /// With a signature an answer may be too large for a datagram.
  private static byte[] fitted(byte[] answer, byte[] query, Client client, TsigSharedKey key) {
    return client.transport() == Transport.UDP
        ? Request.of(query).map(it -> it.fitted(answer, key.recordBytes())).orElse(answer)
        : answer;
  }

  private long seconds() {
    return clock.millis() / 1_000;
  }

  private End answer(byte[] message, byte[] plain, Client client, Requester asker, XfrSink sink)
      throws InterruptedException {
    var read = Request.of(plain);
    if (read.isEmpty()) {
      return malformed(plain, client, sink);
    }
    var request = read.get();
    return switch (request.kind()) {
      case QUESTION -> {
        if (!mayAsk(request.name(), asker)) {
          counts.refused();
          sink.send(request.answer(Rcode.REFUSED));
          yield End.ANSWERED;
        }
        var answer = questions.answer(plain, client);
        yield answer.isPresent() && sink.send(answer.get()) ? End.ANSWERED : End.UNANSWERED;
      }
      case NEWS -> {
        boolean isOurs = news.of(request.name(), asker);
        sink.send(request.answer(isOurs ? Rcode.NOERROR : Rcode.NOTAUTH));
        yield End.ANSWERED;
      }
      case UPDATE -> {
        int rcode = update(request.name(), new UpdateDesk.Order(plain, message, client, asker));
        sink.send(request.answer(rcode));
        yield End.ANSWERED;
      }
      case ZONE, CHANGES -> transfer(request, client, asker, sink);
    };
  }

  private int update(DomainName zone, UpdateDesk.Order order) throws InterruptedException {
    var result = updates.make(order, zone);
    counts.updated(result.rcode());
    if (!result.why().isEmpty()) { // every change has its line
      tell(zone, order.asker(), result);
    }
    return result.rcode();
  }

  /// Only who has no key can fill the log at will.
  private static void tell(DomainName zone, Requester asker, UpdateDesk.Result result) {
    String rcode = Rcode.name(result.rcode());
    switch (result.rcode()) {
      case Rcode.NOERROR, Rcode.NXDOMAIN, Rcode.YXDOMAIN, Rcode.NXRRSET, Rcode.YXRRSET ->
          LOG.info(UPDATE_LEFT, zone, asker, rcode, result.why());
      default -> {
        if (asker.key().isPresent()) {
          LOG.warn(UPDATE_LEFT, zone, asker, rcode, result.why());
        } else {
          REFUSALS.warn(UPDATE_LEFT, zone, asker, rcode, result.why());
        }
      }
    }
  }

  /// RFC 9432 §7: a catalog is for those who may transfer it.
  private boolean mayAsk(DomainName name, Requester asker) {
    var restricted = zones.restricted();
    if (restricted.isEmpty()) {
      return true;
    }
    return name.upwards()
        .filter(zone -> zones.current().get(zone) != null)
        .findFirst()
        .filter(restricted::contains)
        .map(catalog -> new Acl(settings.get()).decide(Verb.TRANSFER, catalog, asker).allowed())
        .orElse(true);
  }

  private End transfer(Request request, Client client, Requester asker, XfrSink sink)
      throws InterruptedException {
    boolean single = client.transport() == Transport.UDP;
    if (single && request.kind() == Request.Kind.ZONE) {
      sink.send(request.answer(Rcode.FORMERR)); // RFC 5936 §4.2
      return End.ANSWERED;
    }
    // Rights first: whoever has none does not learn whether there is such a zone.
    var decision = new Acl(settings.get()).decide(Verb.TRANSFER, request.name(), asker);
    if (!decision.allowed()) {
      counts.refused();
      REFUSALS.warn("zone {} is not given to {}: {}", request.name(), asker, decision.reason());
      sink.send(request.answer(Rcode.REFUSED));
      return End.ANSWERED;
    }
    try (var held = zones.lease(request.name()).orElse(null)) {
      if (held == null || hasExpired(held.get())) {
        sink.send(request.answer(held == null ? Rcode.NOTAUTH : Rcode.SERVFAIL));
      } else {
        transfer(request, held.get(), asker, single, sink);
      }
    }
    return End.ANSWERED;
  }

  private boolean hasExpired(ZoneVersion version) {
    var zone = zones.current().get(version.origin());
    return zone != null && zones.isSilent() && version.hasExpired(zone.silentSeconds());
  }

  private void transfer(
      Request request, ZoneVersion version, Requester asker, boolean single, XfrSink sink)
      throws InterruptedException {
    long start = System.nanoTime();
    var query =
        new XfrRequest(
            request.message(),
            request.name(),
            request.kind() == Request.Kind.CHANGES ? request.serial() : OptionalInt.empty(),
            single,
            single ? UDP_BYTES_MAX : STREAM_BYTES_MAX);
    var sent = transfers.send(query, version, sink);
    counts.sent(sent);
    LOG.info(
        "zone {} at serial {} to {}: {}, {} records, {} bytes, {} ms{}",
        request.name(),
        Integer.toUnsignedString(version.serial()),
        asker,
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
