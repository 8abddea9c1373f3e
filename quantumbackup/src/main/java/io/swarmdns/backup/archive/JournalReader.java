package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.JournalSegment;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Function;

/// Reads the journal segments of one history in log order, and checks the link between each segment
/// and its predecessor.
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
    return read(after, afterMillis, name -> open(name, keys, refused), sink, refused);
  }

  /// Like [#read], but continues after an intact segment that was encrypted for other recipients.
  /// The sink does not receive the entries of such a segment.
  long follow(BackupPoint point, EpochKeys keys, Journal.Sink sink, List<String> refused)
      throws IOException {
    Function<ObjectName, Optional<Opened>> opener =
        name -> {
          try {
            return decrypt(name, keys);
          } catch (OtherRecipientsException _) {
            return Optional.of(new Opened(0, List.of()));
          } catch (IOException e) {
            refused.add(name + ": " + ExceptionText.of(e));
            return Optional.empty();
          }
        };
    return read(point.getIndex(), point.getTimeMillis(), opener, sink, refused);
  }

  private long read(
      long after,
      long afterMillis,
      Function<ObjectName, Optional<Opened>> opener,
      Journal.Sink sink,
      List<String> refused)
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
      var opened = opener.apply(segment.name);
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
      return decrypt(name, keys);
    } catch (IOException e) {
      refused.add(name + ": " + ExceptionText.of(e));
      return Optional.empty();
    }
  }

  private Optional<Opened> decrypt(ObjectName name, EpochKeys keys) throws IOException {
    var segment = verify(name);
    return segment.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Opened(segment.get().getAfterMillis(), Journal.decrypt(segment.get(), keys)));
  }

  /// Reads and verifies a segment. The result is empty if the segment belongs to another cluster.
  Optional<JournalSegment> verify(ObjectName name) throws IOException {
    byte[] bytes = vault.read(name, Journal.SEGMENT_BYTES_MAX);
    try {
      return Optional.of(Journal.check(name, bytes, signer));
    } catch (IOException e) {
      if (ObjectOwner.isForeign(name, bytes, signer)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /// Returns the epoch of a segment. The result is empty for a segment that a restore cannot use.
  ///
  /// @throws IOException if the segment cannot be read
  Optional<ByteString> epoch(ObjectName name) throws IOException {
    byte[] bytes;
    try {
      bytes = vault.read(name, Journal.SEGMENT_BYTES_MAX);
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
    try {
      return Optional.of(Journal.check(name, bytes, signer).getEpoch());
    } catch (IOException _) {
      return Optional.empty(); // Another segment may have the same entries.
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
