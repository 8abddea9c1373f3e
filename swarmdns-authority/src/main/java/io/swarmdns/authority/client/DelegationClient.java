package io.swarmdns.authority.client;

import io.swarmdns.authority.tsig.TsigSession.TsigException;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Queries other name servers about a delegation, without recursion. Blocks; thread-safe.
public record DelegationClient(DnsClient client) {
  private static final Duration UDP_TIMEOUT = Duration.ofMillis(1_500);

  /// @param isReferral false if the server is authoritative for the name, so that its response has
  ///   no glue
  public record Delegation(
      boolean isReferral, Set<DomainName> servers, Map<DomainName, Set<InetAddress>> glue) {}

  /// Returns a zone's serial at a server.
  ///
  /// @throws IOException if the server does not respond
  /// @throws TransferFailed if the server is not authoritative for the zone
  public int serial(ServerAddress server, DomainName zone) throws IOException, TransferFailed {
    var response = send(server, OutboundQuery.soa(zone));
    while (response.isAuthoritative() && response.next()) {
      if (response.isSoaOf(zone)) {
        return response.soaSerial();
      }
    }
    throw new TransferFailed(
        response.rcode() == Rcode.NOERROR
            ? "its response has no authoritative SOA record"
            : "it responds with " + Rcode.name(response.rcode()));
  }

  /// Returns the TXT records in a server's answer for a name.
  ///
  /// @throws TransferFailed if the server gives no authoritative answer
  public List<byte[]> texts(ServerAddress server, DomainName owner)
      throws IOException, TransferFailed {
    var response = send(server, OutboundQuery.rrset(owner, RrType.TXT));
    if (!response.isAuthoritative()
        || (response.rcode() != Rcode.NOERROR && response.rcode() != Rcode.NXDOMAIN)) {
      throw new TransferFailed("it gives no authoritative answer");
    }
    var records = new ArrayList<byte[]>();
    while (response.next()) {
      if (response.type() == RrType.TXT) {
        records.add(response.dataCopy());
      }
    }
    return records;
  }

  /// Returns the delegation at a server of the parent zone. It has no servers if the parent denies
  /// it.
  public Delegation delegation(ServerAddress parent, DomainName zone)
      throws IOException, TransferFailed {
    var query = OutboundQuery.rrset(zone, RrType.NS);
    DnsResponseReader response;
    try {
      // Over UDP, some servers omit glue without setting the TC flag (RFC 9471 §1).
      response = client.sendTcp(new TargetServer(parent, Optional.empty()), query);
    } catch (TransferFailed _) {
      response = send(parent, query);
    }
    var found = new Delegation(!response.isAuthoritative(), new TreeSet<>(), new HashMap<>());
    read(response, zone, found);
    response.beginRemainder();
    read(response, zone, found);
    boolean isDenied =
        response.isAuthoritative()
            && (response.rcode() == Rcode.NOERROR || response.rcode() == Rcode.NXDOMAIN);
    if (found.servers().isEmpty() && !isDenied) {
      throw new TransferFailed("it does not serve the parent zone");
    }
    return found;
  }

  private static void read(DnsResponseReader response, DomainName zone, Delegation found)
      throws IOException, TransferFailed {
    while (response.next()) {
      byte[] rdata = response.dataCopy();
      if (response.type() == RrType.NS && response.ownerName().equals(zone)) {
        found.servers().add(DomainName.ofWire(rdata, 0, rdata.length));
      } else if (response.type() == RrType.A || response.type() == RrType.AAAA) {
        found
            .glue()
            .computeIfAbsent(response.ownerName(), _ -> new LinkedHashSet<>())
            .add(InetAddress.getByAddress(rdata));
      }
    }
  }

  private DnsResponseReader send(ServerAddress address, OutboundQuery query)
      throws IOException, TransferFailed {
    var server = new TargetServer(address, Optional.empty());
    try {
      DnsResponseReader response;
      try {
        response = client.sendUdp(server, query, UDP_TIMEOUT);
      } catch (SocketTimeoutException _) {
        response = client.sendUdp(server, query, UDP_TIMEOUT);
      }
      return response.isTruncated() ? client.sendTcp(server, query) : response;
    } catch (PortUnreachableException _) {
      throw new TransferFailed("its DNS port is closed");
    } catch (NoResponseException | TsigException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
