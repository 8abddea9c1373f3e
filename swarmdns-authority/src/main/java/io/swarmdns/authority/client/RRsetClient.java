package io.swarmdns.authority.client;

import io.swarmdns.authority.tsig.TsigSession.TsigException;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetData;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Queries other name servers for single RRsets, such as a zone's DNSKEY RRset or its DS RRset in
/// the parent zone. Blocks.
///
/// @param marking is applied to each query over TCP
public record RRsetClient(DnsClient client, UnaryOperator<OutboundQuery> marking) {
  private static final Duration UDP_TIMEOUT = Duration.ofMillis(800);

  /// The RRset that one server returned.
  ///
  /// @param records the RDATA of each record
  public record Result(List<byte[]> records, int ttlSeconds) {}

  public RRsetClient(DnsClient client) {
    this(client, UnaryOperator.identity());
  }

  /// Returns a client for the cluster's own nodes, which do not count its queries as a client's.
  public RRsetClient forNodes() {
    return new RRsetClient(client, OutboundQuery::asKeyCheck);
  }

  /// Queries a server of the parent zone, or a resolver, for a zone's DS RRset. The TTL is 0 if it
  /// is unknown, because a resolver reports only the time that remains in its cache.
  ///
  /// @throws TransferFailed unless the response proves which DS records the parent has. A referral
  ///   proves nothing, and neither does a negative answer from the zone itself.
  public Result query(ServerAddress server, DomainName zone) throws TransferFailed {
    var reader = send(new TargetServer(server, Optional.empty()), OutboundQuery.ds(zone));
    var result = answer(reader, zone, RrType.DS);
    boolean isTrusted = reader.isAuthoritative() || reader.isRecursive();
    if (!isTrusted || result.records().isEmpty() && !hasParentSoa(reader, zone)) {
      throw new TransferFailed(
          server
              + " is not a name server of the parent zone of "
              + zone
              + ": it answered the DS query with a referral or from another zone");
    }
    return reader.isAuthoritative() ? result : new Result(result.records(), 0);
  }

  private static boolean hasParentSoa(DnsResponseReader reader, DomainName zone)
      throws TransferFailed {
    reader.beginAuthority();
    while (reader.next()) {
      if (reader.type() == RrType.SOA) {
        return !reader.ownerName().equals(zone) && zone.isAtOrBelow(reader.ownerName());
      }
    }
    return false;
  }

  /// Queries a server for the RRset of the given type at a zone's apex. An NXDOMAIN response yields
  /// an empty result.
  ///
  /// @param key the TSIG key that signs the query; empty for an unsigned query
  public Result query(ServerAddress server, Optional<TsigSharedKey> key, DomainName zone, int type)
      throws TransferFailed {
    return answer(send(new TargetServer(server, key), OutboundQuery.rrset(zone, type)), zone, type);
  }

  /// Returns the RRset that a server has in its own zones; empty if it has none. The NS RRset of a
  /// delegation is read from the referral. Tries UDP first, because callers send many queries.
  public Optional<RRsetData> lookUp(TargetServer server, DomainName owner, int type)
      throws TransferFailed {
    var query = OutboundQuery.rrset(owner, type);
    var overUdp = server.usesUdp() ? tryUdp(server, query) : Optional.<DnsResponseReader>empty();
    var reader = overUdp.isPresent() ? overUdp.get() : send(server, query);
    var result = answer(reader, owner, type);
    if (!reader.isAuthoritative()) {
      reader.beginAuthority();
      result = answer(reader, owner, type);
    }
    return result.records().isEmpty()
        ? Optional.empty()
        : Optional.of(RRsetData.of(type, result.ttlSeconds(), result.records()));
  }

  /// Returns empty if the query must be repeated over TCP, which also reports any error.
  private Optional<DnsResponseReader> tryUdp(TargetServer server, OutboundQuery query) {
    try {
      return Optional.of(client.sendUdp(server, query, UDP_TIMEOUT))
          .filter(reader -> !reader.isTruncated())
          .filter(reader -> reader.rcode() == Rcode.NOERROR || reader.rcode() == Rcode.NXDOMAIN);
    } catch (IOException | TsigException | TransferFailed _) {
      return Optional.empty();
    }
  }

  private DnsResponseReader send(TargetServer remote, OutboundQuery query) throws TransferFailed {
    var reader = client.sendTcp(remote, marking.apply(query));
    if (reader.rcode() != Rcode.NXDOMAIN) {
      query.requireSuccess(remote, reader);
    }
    return reader;
  }

  private static Result answer(DnsResponseReader reader, DomainName owner, int type)
      throws TransferFailed {
    var records = new ArrayList<byte[]>();
    int ttl = 0;
    while (reader.next()) {
      if (reader.type() == type && reader.ownerName().equals(owner)) {
        records.add(reader.dataCopy());
        ttl = reader.ttlSeconds();
      }
    }
    return new Result(List.copyOf(records), ttl);
  }
}
