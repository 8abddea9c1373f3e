package io.swarmdns.cluster.stats;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import io.swarmdns.proto.TrafficBucket;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/// A sequence of [TrafficBucket] messages. They stay encoded, which takes about 15 bytes for a
/// bucket of counts. Not thread-safe.
final class Timeline {
  private static final byte[] EMPTY = {};

  /// The current bucket keeps longer lists, so that a new name has time to reach the top.
  private static final int CANDIDATES_PER_ENTRY = 4;

  private byte[] closed = EMPTY;
  private byte[] current = EMPTY;

  private record Interval(int start, int minutes) {}

  /// Adds traffic to the bucket of this minute. Modifies the tally.
  void add(Tally traffic, int minute, Resolution resolution) {
    int start = Resolution.floor(minute, resolution.firstDay());
    for (var bucket : decode(current)) {
      if (bucket.getStartMinute() == start && bucket.getMinutes() == resolution.firstDay()) {
        traffic.add(bucket);
      } else {
        append(ByteString.copyFrom(current));
      }
    }
    current =
        encode(
            List.of(
                traffic
                    .toBucket(CANDIDATES_PER_ENTRY * resolution.entriesMax())
                    .setStartMinute(start)
                    .setMinutes(resolution.firstDay())
                    .build()));
  }

  /// Merges the buckets that are finer than the resolution, and drops the expired ones.
  void compact(int nowMinute, Resolution resolution) {
    var groups = new LinkedHashMap<Interval, List<TrafficBucket>>();
    for (var bucket : since(nowMinute - (int) Resolution.RETENTION.toMinutes())) {
      int length = Math.max(bucket.getMinutes(), resolution.lengthFor(end(bucket) - 1, nowMinute));
      groups
          .computeIfAbsent(
              new Interval(Resolution.floor(bucket.getStartMinute(), length), length),
              _ -> new ArrayList<>())
          .add(bucket);
    }
    var merged = new ArrayList<TrafficBucket>();
    groups.forEach((interval, buckets) -> {
      var sum = new Tally();
      buckets.forEach(sum::add);
      int end = buckets.stream().mapToInt(Timeline::end).max().orElseThrow();
      merged.add(
          sum.toBucket(resolution.entriesMax())
              .setStartMinute(interval.start)
              .setMinutes(interval.minutes)
              .setUnusedMinutes(interval.start + interval.minutes - end)
              .build());
    });
    closed = encode(merged);
    current = EMPTY;
  }

  /// Moves the buckets that start in the future to the present.
  void limitTimes(int nowMinute) {
    var buckets = since(Integer.MIN_VALUE);
    if (buckets.stream().anyMatch(bucket -> bucket.getStartMinute() > nowMinute)) {
      closed =
          encode(
              buckets.stream()
                  .map(bucket ->
                      bucket.toBuilder()
                          .setStartMinute(
                              Math.min(
                                  bucket.getStartMinute(),
                                  Resolution.floor(nowMinute, bucket.getMinutes())))
                          .build())
                  .toList());
      current = EMPTY;
    }
  }

  /// Returns the buckets that may have traffic from this minute on.
  List<TrafficBucket> since(int minute) {
    return Stream.of(closed, current)
        .flatMap(part -> decode(part).stream())
        .filter(bucket -> end(bucket) > minute)
        .toList();
  }

  private static int end(TrafficBucket bucket) {
    return bucket.getStartMinute() + bucket.getMinutes() - bucket.getUnusedMinutes();
  }

  void clear() {
    closed = EMPTY;
    current = EMPTY;
  }

  int bytes() {
    return closed.length + current.length;
  }

  ByteString encoded() {
    return ByteString.copyFrom(closed).concat(ByteString.copyFrom(current));
  }

  void append(ByteString encoded) {
    int at = closed.length;
    closed = Arrays.copyOf(closed, at + encoded.size());
    encoded.copyTo(closed, at);
  }

  private static byte[] encode(List<TrafficBucket> buckets) {
    var out = new ByteArrayOutputStream();
    try {
      for (var bucket : buckets) {
        bucket.writeDelimitedTo(out);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  private static List<TrafficBucket> decode(byte[] bytes) {
    var buckets = new ArrayList<TrafficBucket>();
    var in = CodedInputStream.newInstance(bytes);
    try {
      while (!in.isAtEnd()) {
        buckets.add(
            in.readMessage(TrafficBucket.parser(), ExtensionRegistryLite.getEmptyRegistry()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return buckets;
  }
}
