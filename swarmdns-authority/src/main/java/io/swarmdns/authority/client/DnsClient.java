package io.swarmdns.authority.client;

import io.swarmdns.authority.tsig.TsigSession.TsigException;
import io.swarmdns.proto.DetourQuestion;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/// Sends requests to other DNS servers over UDP, TCP or TLS, with TSIG if the server has a key. All
/// methods block. Thread-safe.
///
/// Every socket is connected, so the kernel discards datagrams from other source addresses.
/// [DnsTransaction] checks the ID, the opcode, the question and the TSIG record of each response.
///
/// @param random generates message IDs, which must be unpredictable
public record DnsClient(
    TransferLimits limits, ClientSockets sockets, InstantSource clock, RandomGenerator random) {
  /// The TCP connect timeout, which is long enough for the kernel to send three SYNs.
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /// The timeouts of successive attempts over UDP.
  private static final List<Duration> UDP_TIMEOUTS =
      List.of(Duration.ofMillis(800), Duration.ofMillis(1_600), Duration.ofMillis(3_200));

  private static final int DATAGRAM_BYTES_MAX = 4096;

  /// A server's answer to an SOA query.
  ///
  /// @param rrsigs the RDATA of the accompanying RRSIG records
  /// @param expireSeconds the value of the EDNS EXPIRE option, if the server sent the option
  public record SoaResponse(int serial, List<byte[]> rrsigs, OptionalLong expireSeconds) {}

  public DnsClient withLimits(TransferLimits others) {
    return new DnsClient(others, sockets, clock, random);
  }

  /// Queries a primary server for a zone's SOA: over UDP with retries, and then over TCP. If the
  /// server refuses the query, the SOA record is read from the start of a zone transfer.
  ///
  /// @param known the serial of the local version, if there is one
  public SoaResponse querySoa(TargetServer server, DomainName zone, OptionalInt known)
      throws TransferFailed {
    var query = OutboundQuery.soa(zone);
    try {
      return querySoa(server, query.withEdns());
    } catch (NoResponseException e) {
      throw e;
    } catch (TransferFailed _) { // The server may not support EDNS (RFC 6891 §7).
      try {
        return querySoa(server, query);
      } catch (RefusedException e) {
        return soaOfTransfer(server, zone, known, e);
      }
    }
  }

  /// Like [#querySoa], but makes only one attempt, with a short timeout.
  public SoaResponse querySoaOnce(TargetServer server, DomainName zone, int known)
      throws TransferFailed {
    var query = OutboundQuery.soa(zone);
    var impatient = withLimits(TransferLimits.SMALL);
    try {
      return server.usesUdp()
          ? querySoaUdp(server, query, UDP_TIMEOUTS.getFirst())
              .orElseThrow(() -> new NoResponseException(server + " does not respond"))
          : readSoa(server, query, impatient.sendTcp(server, query));
    } catch (RefusedException e) {
      return impatient.soaOfTransfer(server, zone, OptionalInt.of(known), e);
    }
  }

  /// Reads only the first record of a transfer. IXFR is preferred, because its complete response is
  /// that record if the zone has not changed (RFC 1995 §2). The fallback is AXFR without EDNS.
  private SoaResponse soaOfTransfer(
      TargetServer server, DomainName zone, OptionalInt known, RefusedException refusal)
      throws TransferFailed {
    var axfr = OutboundQuery.axfr(zone);
    var preferred = known.isPresent() ? OutboundQuery.ixfr(zone, known.getAsInt()) : axfr;
    String reason = "the transfer from " + server + " does not start with the SOA record";
    for (var query : List.of(preferred.withEdns(), axfr)) {
      try {
        var response = sendTcp(server, query);
        query.requireSuccess(server, response);
        if (response.next() && response.isSoaOf(zone)) {
          return new SoaResponse(response.soaSerial(), List.of(), response.expireSeconds());
        }
      } catch (TransferFailed e) {
        reason = e.reason();
      }
    }
    throw new TransferFailed(refusal.reason() + "; " + reason);
  }

  private SoaResponse querySoa(TargetServer server, OutboundQuery query) throws TransferFailed {
    TransferFailed udpFailure = null;
    try {
      for (var timeout : server.usesUdp() ? UDP_TIMEOUTS : List.<Duration>of()) {
        var response = querySoaUdp(server, query, timeout);
        if (response.isPresent()) {
          return response.get();
        }
      }
      // Retry over TCP: Knot DNS answers queries for catalog zones only over TCP.
    } catch (TransferFailed e) {
      udpFailure = e;
    }
    try {
      return readSoa(server, query, sendTcp(server, query));
    } catch (NoResponseException e) {
      throw udpFailure == null ? e : udpFailure;
    }
  }

  private Optional<SoaResponse> querySoaUdp(
      TargetServer server, OutboundQuery query, Duration timeout) throws TransferFailed {
    try {
      var response = sendUdp(server, query, timeout);
      return response.isTruncated()
          ? Optional.empty()
          : Optional.of(readSoa(server, query, response));
    } catch (IOException | TsigException e) {
      // The caller retries over UDP or falls back to TCP, which may be reachable when UDP is not. A
      // TSIG error is reported only if the error also occurs over TCP, where responses are hard to
      // forge.
      return Optional.empty();
    }
  }

  private static SoaResponse readSoa(
      TargetServer server, OutboundQuery query, DnsResponseReader response) throws TransferFailed {
    query.requireSuccess(server, response);
    var serial = OptionalInt.empty();
    var rrsigs = new ArrayList<byte[]>();
    while (response.next()) {
      if (response.isSoaOf(query.name())) {
        serial = OptionalInt.of(response.soaSerial());
      } else if (response.type() == RrType.RRSIG) {
        rrsigs.add(response.dataCopy());
      }
    }
    if (serial.isEmpty()) {
      throw new TransferFailed(server + " does not serve the zone: its response has no SOA record");
    }
    if (!response.isAuthoritative()) {
      throw new TransferFailed(
          server
              + " answered the SOA query without the AA flag: check that the server is"
              + " authoritative for the zone and does not answer from a cache");
    }
    return new SoaResponse(serial.getAsInt(), rrsigs, response.expireSeconds());
  }

  /// Sends one datagram from a new port, and returns the response regardless of its RCODE.
  /// Datagrams that do not match the request are ignored, because they may be forged and the real
  /// response may still arrive.
  ///
  /// @throws SocketTimeoutException if no response arrives in time
  /// @throws TransferFailed if the response is malformed
  public DnsResponseReader sendUdp(TargetServer server, OutboundQuery query, Duration timeout)
      throws IOException, TsigException, TransferFailed {
    var transaction = new DnsTransaction(server, withNewId(query), clock);
    try (var socket = sockets.openUdp(server.address())) {
      socket.send(new DatagramPacket(transaction.request(), transaction.request().length));
      long end = System.nanoTime() + timeout.toNanos();
      for (long left = timeout.toMillis(); left > 0; left = (end - System.nanoTime()) / 1_000_000) {
        var packet = new DatagramPacket(new byte[DATAGRAM_BYTES_MAX], DATAGRAM_BYTES_MAX);
        socket.setSoTimeout(Math.toIntExact(left));
        socket.receive(packet);
        byte[] message = Arrays.copyOf(packet.getData(), packet.getLength());
        if (transaction.matches(message)) {
          var response = new DnsResponseReader();
          response.beginResponse(transaction.verifyTsig(message));
          return response;
        }
      }
      throw new SocketTimeoutException();
    }
  }

  /// Returns the local address from which UDP requests to the server are sent. Sends nothing.
  public InetAddress sourceAddress(ServerAddress server) throws IOException {
    try (var socket = sockets.openUdp(server)) {
      return socket.getLocalAddress();
    }
  }

  /// Sends a request over TCP or TLS, and returns the response regardless of its RCODE.
  public DnsResponseReader sendTcp(TargetServer server, OutboundQuery query) throws TransferFailed {
    try (var exchange = openTcp(server, query)) {
      var response = new DnsResponseReader();
      exchange.next(response);
      return response;
    }
  }

  /// Sends a request over TCP or TLS, and returns the exchange from which the caller reads one or
  /// more response messages.
  public DnsTcpExchange openTcp(TargetServer server, OutboundQuery query) throws TransferFailed {
    return new DnsTcpExchange(server, withNewId(query), this);
  }

  /// Forwards an UPDATE to a primary server (RFC 2136 §6), and returns the response. The request
  /// and the response pass unchanged, so their TSIG records stay valid.
  public byte[] forwardUpdate(TargetServer primary, byte[] message) throws TransferFailed {
    try (var exchange = new DnsTcpExchange(primary, message, this)) {
      return exchange.next(new DnsResponseReader());
    }
  }

  /// Sends a request on behalf of a leader that cannot reach the primary server itself.
  public DnsResponseStream send(DetourQuestion question) throws IOException {
    var tlsAuth =
        Optional.of(question.getTrust())
            .filter(_ -> question.hasTrust())
            .map(XotAuthentication::of);
    var address = ServerAddress.parse(question.getAddress());
    return send(
        new TargetServer(address, Optional.empty(), tlsAuth, Optional.empty()),
        question.getMessage().toByteArray());
  }

  DnsResponseStream send(TargetServer server, byte[] request) throws IOException {
    if (server.proxy().isPresent()) {
      return new ProxiedResponseStream(server.proxy().get(), server, request);
    }
    var timeout = limits.responseTimeout();
    var socket =
        sockets.connect(server.address(), Collections.min(List.of(CONNECT_TIMEOUT, timeout)));
    try {
      if (server.tlsAuth().isPresent()) {
        socket = server.tlsAuth().get().handshake(socket, timeout);
      }
      // RFC 1035 §4.2.2: over TCP, each message has a two-byte length prefix.
      var framed = ByteBuffer.allocate(2 + request.length).putShort((short) request.length);
      socket.getOutputStream().write(framed.put(request).array());
      return new DnsResponseStream.Direct(socket);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private byte[] withNewId(OutboundQuery query) {
    return query.message(random.nextInt(1 << 16));
  }
}
