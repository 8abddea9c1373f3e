package io.swarmdns.authority.xfrout;

import io.swarmdns.authority.xfrout.XfrResult.Kind;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.ZoneVersion;
import java.lang.ref.WeakReference;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Answers clients that ask for a zone, or for what has changed in it. Thread-safe: each answer is
/// written by the thread that calls, and takes memory for one message.
public final class XfrResponder {
  private static final Optional<IxfrWriter> NO_DIFFERENCE = Optional.empty();

  /// Records of a difference that is kept at most: some 2 MiB.
  private static final int CACHED_RECORDS_MAX = 20_000;

  private final NameHash hasher;
  private final IxfrSource differences;

  /// What was sent last: once a zone has changed, all its secondaries ask for the same.
  private volatile @Nullable CachedIxfr cached;

  /// A difference, and between which versions it is. Does not keep the newer one.
  private record CachedIxfr(WeakReference<ZoneVersion> zone, int serial, IxfrWriter difference) {
    boolean matches(int since, ZoneVersion asked) {
      return serial == since && zone.refersTo(asked);
    }
  }

  /// @param hasher by which the zones' names are found
  /// @param differences from which the answers to IXFR are made
  public XfrResponder(NameHash hasher, IxfrSource differences) {
    this.hasher = hasher;
    this.differences = differences;
  }

  /// Sends the whole answer. Its messages have up to 16 KiB; longer ones only if a record needs
  /// them.
  ///
  /// @param zone that is asked for, held by a lease meanwhile
  /// @return what was sent, also when the client left early
  /// @throws IllegalArgumentException when the message does not ask for the zone, or the zone has
  ///   no SOA
  /// @throws IllegalStateException when a record does not fit into a message: the client must not
  ///   take what it has got for the zone
  public XfrResult send(XfrRequest query, ZoneVersion zone, XfrSink sink)
      throws InterruptedException {
    var soa = soa(zone);
    try (var messages = new XfrMessageWriter(query, zone, sink);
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
        .orElseThrow(() -> new IllegalArgumentException("no SOA in " + zone.origin()));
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

  /// What has changed, if that is known and smaller than the zone.
  private Optional<IxfrWriter> ixfrSince(int serial, ZoneVersion zone) throws InterruptedException {
    var last = cached;
    if (last != null && last.matches(serial, zone)) {
      return Optional.of(last.difference());
    }
    var made =
        differences
            .between(zone.origin(), serial, zone.serial())
            .flatMap(changes -> IxfrWriter.of(zone, changes, hasher))
            .filter(difference -> difference.size() < zone.recordCount());
    made.filter(difference -> difference.size() <= CACHED_RECORDS_MAX)
        .ifPresent(
            difference -> cached = new CachedIxfr(new WeakReference<>(zone), serial, difference));
    return made;
  }

  /// RFC 1995 §2: the client has the newest version, or asks again by TCP.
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
