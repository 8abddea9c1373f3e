package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.proto.MovedOutcomes;
import io.swarmdns.proto.RequestOutcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Records the outcomes of recent requests, so that a retried request is not applied twice.
///
/// Outcomes are limited in number and in age. Age is measured by the timestamps of log entries, so
/// every node discards the same outcomes at the same entry. Modified only by the thread that
/// applies log entries; thread-safe, except for [#all].
public final class RequestLedger {
  /// The maximum number of request outcomes that are kept.
  public static final int COUNT_MAX = 100_000;

  /// How long the outcome of a request is kept.
  public static final long RETENTION_MILLIS = 10 * 60_000L;

  /// The size at which moved outcomes continue in another log entry.
  private static final int PART_BYTES_MAX = 64 << 10;

  private final SequencedMap<ByteString, Outcome> byRequest = new LinkedHashMap<>();
  private long forgottenUntilMillis;

  /// The newest outcome that was discarded, or a later one.
  private @Nullable Outcome lastForgotten;

  /// The recorded outcome of one request.
  ///
  /// @param timeMillis the timestamp of the log entry, by the leader's clock
  /// @param zoneBits has the bit of each zone of the request, so that a search parses few outcomes
  /// @param packed a serialized [RequestOutcome], which needs half the memory of the parsed objects
  public record Outcome(long timeMillis, long zoneBits, ByteString packed) {
    static Outcome of(long timeMillis, ApplyResult result, List<String> unchangedZones) {
      var message = RequestOutcome.newBuilder().setTimeMillis(timeMillis).setIndex(result.index());
      switch (result) {
        case ApplyResult.Done(long _, var serials) ->
            message.addAllZones(serials).addAllUnchangedZones(unchangedZones);
        case ApplyResult.Denied(long _, var refused) -> message.setRefused(refused);
      }
      return of(message);
    }

    static Outcome of(RequestOutcome.Builder message) {
      long zoneBits = bits(zones(message));
      long timeMillis = message.getTimeMillis();
      return new Outcome(
          timeMillis, zoneBits, message.clearRequestId().clearTimeMillis().build().toByteString());
    }

    RequestOutcome.Builder message() {
      try {
        return RequestOutcome.newBuilder().mergeFrom(packed).setTimeMillis(timeMillis);
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException(
            "cannot parse a request outcome that this process serialized", e);
      }
    }

    ApplyResult result() {
      var message = message();
      return message.hasRefused()
          ? new ApplyResult.Denied(message.getIndex(), message.getRefused())
          : new ApplyResult.Done(message.getIndex(), message.getZonesList());
    }
  }

  synchronized Optional<ApplyResult> find(ByteString request) {
    return Optional.ofNullable(byRequest.get(request)).map(Outcome::result);
  }

  synchronized void put(ByteString request, Outcome outcome) {
    forget(outcome.timeMillis());
    byRequest.put(request, outcome);
  }

  private static List<String> zones(RequestOutcome.Builder message) {
    var zones = new ArrayList<>(message.getUnchangedZonesList());
    message.getZonesList().forEach(zone -> zones.add(zone.getOrigin()));
    return zones;
  }

  private static long bits(Collection<String> zones) {
    long bits = 0;
    for (var zone : zones) {
      bits |= 1L << Math.floorMod(zone.hashCode(), Long.SIZE);
    }
    return bits;
  }

  /// Returns the outcomes of the requests that some zones have accepted, for another placement
  /// group. There is at least one part, and each part needs its own log entry.
  synchronized List<MovedOutcomes> outcomesOf(Set<String> zones) {
    long bits = bits(zones);
    var parts = new ArrayList<MovedOutcomes>();
    var part = MovedOutcomes.newBuilder().setForgottenUntilMillis(forgottenUntilMillis);
    int bytes = 0;
    for (var entry : byRequest.entrySet()) {
      var message = (entry.getValue().zoneBits() & bits) == 0 ? null : entry.getValue().message();
      if (message == null || Collections.disjoint(zones, zones(message))) {
        continue;
      }
      if (bytes >= PART_BYTES_MAX) {
        parts.add(part.build());
        part.clearOutcomes();
        bytes = 0;
      }
      var outcome = message.setRequestId(entry.getKey()).build();
      part.addOutcomes(outcome);
      bytes += outcome.getSerializedSize();
    }
    parts.add(part.build());
    return parts;
  }

  /// Adds the outcomes of another placement group as outcomes of the given log entry, because a
  /// client waits until the nodes of this group have applied the index of its outcome.
  synchronized void adopt(MovedOutcomes moved, long index, long timeMillis) {
    for (var outcome : moved.getOutcomesList()) {
      if (!byRequest.containsKey(outcome.getRequestId())) {
        put(
            outcome.getRequestId(),
            Outcome.of(outcome.toBuilder().setIndex(index).setTimeMillis(timeMillis)));
      }
    }
    // The other group's clock may be ahead, and a future time would disable the check of the age.
    forgottenUntilMillis =
        Math.max(forgottenUntilMillis, Math.min(timeMillis, moved.getForgottenUntilMillis()));
  }

  /// The log timestamp up to which outcomes might have been discarded. The outcomes of all later
  /// requests are still recorded.
  synchronized long forgottenUntilMillis() {
    return forgottenUntilMillis;
  }

  /// The log index up to which outcomes might have been discarded.
  synchronized long forgottenUntilIndex() {
    return lastForgotten == null ? 0 : lastForgotten.message().getIndex();
  }

  /// Discards the oldest outcomes until the limits on age and number are met.
  private void forget(long nowMillis) {
    var oldestFirst = byRequest.values().iterator();
    while (oldestFirst.hasNext()) {
      var outcome = oldestFirst.next();
      if (byRequest.size() < COUNT_MAX && outcome.timeMillis() >= nowMillis - RETENTION_MILLIS) {
        return;
      }
      oldestFirst.remove();
      lastForgotten = outcome;
      // A time from a clock that was ahead would disable the check for old requests until that
      // date.
      boolean isFuture = forgottenUntilMillis > nowMillis + RETENTION_MILLIS;
      forgottenUntilMillis = Math.max(isFuture ? 0 : forgottenUntilMillis, outcome.timeMillis());
    }
  }

  /// Returns all recorded outcomes, oldest first. Must be called only by the thread that applies
  /// log entries.
  Map<ByteString, Outcome> all() {
    return byRequest;
  }

  /// Replaces all request outcomes with those from a snapshot. Older snapshots do not record
  /// [#forgottenUntilMillis], so the latest value that is consistent with the snapshot is assumed.
  ///
  /// @param recordedMillis the snapshot's [#forgottenUntilMillis], or 0
  synchronized void replaceBy(Map<ByteString, Outcome> others, long recordedMillis) {
    byRequest.clear();
    byRequest.putAll(others);
    forgottenUntilMillis = 0;
    lastForgotten = null;
    if (!byRequest.isEmpty()) {
      lastForgotten = byRequest.firstEntry().getValue();
      forgottenUntilMillis = byRequest.lastEntry().getValue().timeMillis() - RETENTION_MILLIS;
    }
    if (byRequest.size() >= COUNT_MAX) {
      forgottenUntilMillis =
          Math.max(forgottenUntilMillis, byRequest.firstEntry().getValue().timeMillis());
    }
    forgottenUntilMillis = Math.max(forgottenUntilMillis, recordedMillis);
  }
}
