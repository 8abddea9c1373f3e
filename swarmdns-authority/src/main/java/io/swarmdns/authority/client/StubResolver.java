package io.swarmdns.authority.client;

import io.swarmdns.authority.tsig.TsigSession.TsigException;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Resolves host names through recursive resolvers. Unlike the C library, it reports TTLs and
/// distinguishes NODATA from errors. It has no cache and does not validate DNSSEC. Blocks;
/// thread-safe.
///
/// @param servers supplies the resolvers, in order of preference
public record StubResolver(DnsClient client, Supplier<List<ServerAddress>> servers) {
  private static final Path RESOLV_CONF = Path.of("/etc/resolv.conf");
  private static final Duration UDP_TIMEOUT = Duration.ofSeconds(2);
  private static final int CNAMES_MAX = 16;

  /// @param records the RDATA of the addresses; empty for NODATA
  /// @param ttlSeconds the lowest TTL in the CNAME chain, including the addresses or the negative
  ///   TTL
  /// @param cnames the targets of the CNAME records that were followed
  public record Answer(List<byte[]> records, int ttlSeconds, List<DomainName> cnames) {}

  private record ResponseRecord(DomainName owner, int type, int ttlSeconds, byte[] rdata) {}

  /// Uses the configured resolvers or, if there are none, those of the operating system.
  public static StubResolver of(DnsClient client, List<ServerAddress> configured) {
    return new StubResolver(
        client.withLimits(TransferLimits.SMALL),
        () -> configured.isEmpty() ? listedIn(RESOLV_CONF) : configured);
  }

  /// Returns the `nameserver` entries of a resolv.conf file; none if the file is unreadable.
  static List<ServerAddress> listedIn(Path file) {
    try {
      return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
          .map(line -> line.strip().split("[\\s#;]+", -1))
          .filter(words -> words.length > 1 && words[0].equals("nameserver"))
          .flatMap(words -> address(words[1]).stream())
          .toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  private static Optional<ServerAddress> address(String text) {
    try {
      return Optional.of(ServerAddress.parse(text));
    } catch (IllegalArgumentException _) {
      return Optional.empty(); // The C library also skips such a line.
    }
  }

  /// Returns the addresses of a name, from the first resolver that gives a definite response.
  ///
  /// @param type A or AAAA, or NS for the name servers
  /// @return empty for NXDOMAIN
  /// @throws TransferFailed if every resolver fails
  public Optional<Answer> query(DomainName name, int type) throws TransferFailed {
    var failures = new ArrayList<String>();
    for (var address : servers.get()) {
      var server = new TargetServer(address, Optional.empty());
      try {
        var response = send(server, OutboundQuery.recursive(name, type));
        return response.rcode() == Rcode.NXDOMAIN
            ? Optional.empty()
            : Optional.of(answer(server, response, name, type));
      } catch (TransferFailed e) {
        failures.add(e.reason());
      }
    }
    throw new TransferFailed(
        failures.isEmpty()
            ? RESOLV_CONF + " lists no usable resolver; set alias.resolvers"
            : String.join("; ", failures));
  }

  private DnsResponseReader send(TargetServer server, OutboundQuery query) throws TransferFailed {
    try {
      var response = client.sendUdp(server, query, UDP_TIMEOUT);
      if (!response.isTruncated()) {
        return response;
      }
    } catch (IOException | TsigException _) {
      // The query is repeated over TCP, which also reports the error.
    }
    return client.sendTcp(server, query);
  }

  private static Answer answer(
      TargetServer server, DnsResponseReader response, DomainName name, int type)
      throws TransferFailed {
    if (response.rcode() != Rcode.NOERROR) {
      throw new TransferFailed(
          "resolver %s answered the query for %s with %s"
              .formatted(server, name, Rcode.name(response.rcode())));
    }
    var answers = section(response);
    var owner = name;
    int ttl = Integer.MAX_VALUE;
    var cnames = new ArrayList<DomainName>();
    while (cnames.size() <= CNAMES_MAX) {
      var cname = rrset(answers, owner, RrType.CNAME);
      var records = cname.isEmpty() ? rrset(answers, owner, type) : cname;
      ttl = records.stream().mapToInt(ResponseRecord::ttlSeconds).reduce(ttl, Math::min);
      if (records.isEmpty()) {
        return new Answer(List.of(), Math.min(ttl, negativeTtl(server, response, owner)), cnames);
      }
      if (cname.isEmpty()) {
        return new Answer(records.stream().map(ResponseRecord::rdata).toList(), ttl, cnames);
      }
      byte[] target = cname.getFirst().rdata();
      owner = DomainName.ofWire(target, 0, target.length);
      cnames.add(owner);
    }
    throw new TransferFailed("the CNAME chain of " + name + " is a loop or too long");
  }

  /// Distinguishes NODATA from a referral or an unfinished CNAME chain (RFC 2308 §2.2), which must
  /// not be mistaken for the absence of addresses. Returns 0 if the response has no SOA record.
  private static int negativeTtl(TargetServer server, DnsResponseReader response, DomainName name)
      throws TransferFailed {
    response.beginAuthority();
    var authority = section(response);
    for (var record : authority) {
      if (record.type() == RrType.SOA && name.isAtOrBelow(record.owner())) {
        int minimum = ByteBuffer.wrap(record.rdata()).getInt(record.rdata().length - Integer.BYTES);
        return Math.clamp(minimum, 0, record.ttlSeconds());
      }
    }
    if (!response.isRecursive() || !authority.isEmpty()) {
      throw new TransferFailed(
          server + " did not resolve " + name + "; check that it is a recursive resolver");
    }
    return 0;
  }

  private static List<ResponseRecord> section(DnsResponseReader response) throws TransferFailed {
    var records = new ArrayList<ResponseRecord>();
    while (response.next()) {
      // RFC 2181 §8: a TTL with the highest bit set counts as 0.
      int ttl = Math.max(0, response.ttlSeconds());
      records.add(
          new ResponseRecord(response.ownerName(), response.type(), ttl, response.dataCopy()));
    }
    return records;
  }

  private static List<ResponseRecord> rrset(List<ResponseRecord> all, DomainName owner, int type) {
    return all.stream().filter(each -> each.type() == type && each.owner().equals(owner)).toList();
  }
}
