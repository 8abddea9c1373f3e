package io.swarmdns.authority.xfrout;

import io.swarmdns.authority.xfrout.XfrResult.Kind;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.ZoneVersion;
import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Answers AXFR and IXFR requests. Thread-safe: each response is written by the calling thread, and
/// needs a buffer for only one message.
public final class XfrResponder {
  private static final Optional<IxfrWriter> NO_DIFFERENCE = Optional.empty();

  /// The maximum number of records in a cached IXFR difference, which amounts to about 2 MiB.
  private static final int CACHED_RECORDS_MAX = 20_000;

  private final NameHash hasher;
  private final IxfrSource differences;
  private final ToLongFunction<ZoneVersion> expiry;

  /// The most recently computed IXFR difference. It is cached because all secondary servers request
  /// the same difference after a change.
  private volatile @Nullable CachedIxfr cached;

  /// The IXFR difference from `serial` to `zone`. The weak reference does not keep the zone version
  /// in memory.
  private record CachedIxfr(WeakReference<ZoneVersion> zone, int serial, IxfrWriter difference) {
    boolean matches(int since, ZoneVersion asked) {
      return serial == since && zone.refersTo(asked);
    }
  }

  /// @param hasher the name hash function of the zone store
  /// @param differences supplies the changes for IXFR responses
  /// @param expiry supplies the seconds until a zone expires on this node (RFC 7314)
  public XfrResponder(NameHash hasher, IxfrSource differences, ToLongFunction<ZoneVersion> expiry) {
    this.hasher = hasher;
    this.differences = differences;
    this.expiry = expiry;
  }

  /// Returns a responder that answers an IXFR request with the whole zone.
  public XfrResponder withoutHistory() {
    return new XfrResponder(hasher, IxfrSource.NONE, expiry);
  }

  /// Sends the complete response. Messages are at most 16 KiB long, unless a large record needs
  /// more.
  ///
  /// @param zone the requested zone, on which the caller holds a lease
  /// @return the statistics of the response, even if the client disconnected early
  /// @throws IllegalArgumentException if the question does not match the zone, or the zone has no
  ///   SOA record
  /// @throws IllegalStateException if a record does not fit into a message. The caller must abort
  ///   the transfer, so that the client does not accept a partial zone.
  public XfrResult send(XfrRequest query, ZoneVersion zone, XfrSink sink)
      throws InterruptedException {
    var soa = soa(zone);
    try (var messages = new XfrMessageWriter(query, zone, expiry.applyAsLong(zone), sink);
        var records = new XfrRecordWriter(messages, zone)) {
      var kind = write(query, zone, soa, messages, records);
      messages.end();
      return messages.summary(kind);
    }
  }

  private static XfrRecord soa(ZoneVersion zone) {
    var apex = new NodeRRsets(zone.origin());
    apex.read(zone.apex());
    return Optional.ofNullable(apex.ofType(RrType.SOA))
        .map(soa -> XfrRecord.only(RrType.SOA, soa))
        .orElseThrow(
            () -> new IllegalArgumentException("zone " + zone.id() + " has no SOA record"));
  }

  private Kind write(
      XfrRequest query,
      ZoneVersion zone,
      XfrRecord soa,
      XfrMessageWriter messages,
      XfrRecordWriter to)
      throws InterruptedException {
    var known = query.serial();
    if (known.isPresent() && !SerialArithmetic.isAbove(zone.serial(), known.getAsInt())) {
      return writeSoaOnly(zone, soa, messages, to);
    }
    var difference = known.isPresent() ? ixfrSince(known.getAsInt(), zone) : NO_DIFFERENCE;
    if (difference.isPresent()) {
      difference.get().write(zone.origin(), soa, messages, to);
      if (!messages.hasOverflowed()) {
        return Kind.IXFR;
      }
    }
    if (query.udp()) {
      return writeSoaOnly(zone, soa, messages, to);
    }
    AxfrWriter.write(zone, soa, messages, to);
    return Kind.AXFR;
  }

  /// Returns the difference since the given serial, if it is known and has fewer records than the
  /// zone.
  private Optional<IxfrWriter> ixfrSince(int serial, ZoneVersion zone) throws InterruptedException {
    var last = cached;
    if (last != null && last.matches(serial, zone)) {
      return Optional.of(last.difference());
    }
    var made =
        differences
            .between(zone.id(), serial, zone.serial())
            .flatMap(changes -> IxfrWriter.of(zone, changes, hasher))
            .filter(difference -> difference.size() < zone.recordCount());
    made.filter(difference -> difference.size() <= CACHED_RECORDS_MAX)
        .ifPresent(
            difference -> cached = new CachedIxfr(new WeakReference<>(zone), serial, difference));
    return made;
  }

  /// Writes only the current SOA record, which means that the client is up to date or must retry
  /// over TCP (RFC 1995 §2).
  private static Kind writeSoaOnly(
      ZoneVersion zone, XfrRecord soa, XfrMessageWriter messages, XfrRecordWriter to)
      throws InterruptedException {
    messages.restart();
    to.owner(zone.origin());
    to.write(soa);
    if (messages.hasOverflowed()) {
      messages.truncate();
    }
    return Kind.SOA_ONLY;
  }
}
