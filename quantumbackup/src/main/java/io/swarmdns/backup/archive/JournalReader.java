package io.swarmdns.backup.archive;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.JournalSegment;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.Internal;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/// Reads the journal segments of one history in log order, and checks the link between each segment
/// and its predecessor.
@Internal
public record JournalReader(Vault vault, List<ObjectName> segments, SignerKeys signer) {
  /// A verified and decrypted segment.
  ///
  /// @param afterMillis the time of the entry before the segment, or 0 if unknown
  record Opened(long afterMillis, List<JournalEntry> entries) {
    /// Returns the time of the last entry at or below an index, or 0 if unknown.
    long millisAt(long index) {
      return entries.stream()
          .filter(entry -> entry.getIndex() <= index)
          .mapToLong(JournalEntry::getTimeMillis)
          .reduce(afterMillis, (_, later) -> later);
    }
  }

  private record Segment(ObjectName name, ObjectName.Span span) {}

  /// Passes the entries above index `after` to the sink, up to the first gap.
  ///
  /// @param afterMillis the time of the last entry up to `after`, or 0 if unknown
  /// @param refused receives a message for each segment that cannot be used
  /// @return the index up to which all entries were read
  public long read(
      long after, long afterMillis, EpochKeys keys, Journal.Sink sink, List<String> refused)
      throws IOException {
    long reached = after;
    long reachedMillis = afterMillis;
    var left =
        new PriorityQueue<Segment>(Comparator.comparingLong(segment -> segment.span.after()));
    segments.forEach(name -> left.add(new Segment(name, name.span().orElseThrow())));
    // Among the segments that can continue from here, prefer the one that reaches farthest.
    var next =
        new PriorityQueue<Segment>(Comparator.comparingLong(segment -> -segment.span.last()));
    while (true) {
      while (!left.isEmpty() && left.element().span.after() <= reached) {
        next.add(left.remove());
      }
      var segment = next.poll();
      if (segment == null || segment.span.last() <= reached) {
        return reached;
      }
      var opened = open(segment.name, keys, refused);
      if (opened.isPresent() && differ(opened.get().millisAt(reached), reachedMillis)) {
        refused.add(segment.name + ": the segment continues a different history");
      } else if (opened.isPresent()) {
        deliver(opened.get().entries, reached, sink);
        reached = segment.span.last();
        reachedMillis = opened.get().millisAt(reached);
      }
    }
  }

  private static boolean differ(long millis, long otherMillis) {
    return millis != 0 && otherMillis != 0 && millis != otherMillis;
  }

  private static void deliver(List<JournalEntry> entries, long reached, Journal.Sink sink)
      throws IOException {
    for (var entry : entries) {
      if (entry.getIndex() > reached) {
        sink.take(entry);
      }
    }
  }

  /// Returns an empty result if the segment is damaged or belongs to another cluster. Damage is
  /// reported in `refused`.
  Optional<Opened> open(ObjectName name, EpochKeys keys, List<String> refused) {
    try {
      var segment = verify(name);
      return segment.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new Opened(segment.get().getAfterMillis(), Journal.decrypt(segment.get(), keys)));
    } catch (IOException e) {
      refused.add(name + ": " + e.getMessage());
      return Optional.empty();
    }
  }

  /// Reads and verifies a segment. The result is empty if the segment belongs to another cluster.
  Optional<JournalSegment> verify(ObjectName name) throws IOException {
    byte[] bytes = vault.read(name, Journal.SEGMENT_BYTES_MAX);
    try {
      return Optional.of(Journal.check(name, bytes, signer));
    } catch (IOException e) {
      if (Journal.isOfOtherCluster(bytes, signer)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /// Returns the highest index that any segment claims to cover, including damaged segments and
  /// segments after a gap.
  ///
  /// @param reached the index up to which the journal was read; the result is never lower
  public long newestIndex(long reached) {
    long newest = reached;
    for (var name : segments) {
      if (name.position().getIndex() > newest && !isOfOtherCluster(name)) {
        newest = name.position().getIndex();
      }
    }
    return newest;
  }

  private boolean isOfOtherCluster(ObjectName name) {
    try {
      return verify(name).isEmpty();
    } catch (IOException e) {
      return false; // the segment is unreadable, so it cannot be attributed to another cluster
    }
  }
}
