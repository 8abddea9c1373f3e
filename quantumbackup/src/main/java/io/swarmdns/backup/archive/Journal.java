package io.swarmdns.backup.archive;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.seal.SealedBytes;
import io.swarmdns.backup.seal.SealingStream;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.JournalEntries;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.JournalSegment;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;

/// What was committed to a placement group's log, saved in segments soon after: with it, a restored
/// point goes on to the present. An entry may be in several segments, saved by one leader after the
/// other; it is the same in all.
public final class Journal {
  /// What this build writes, and the highest that it understands.
  private static final int FORMAT = 1;

  /// Plain bytes of the entries of a segment.
  private static final int ENTRIES_BYTES_MAX = 256 << 20;

  private static final int SEGMENT_BYTES_MAX = ENTRIES_BYTES_MAX + (1 << 20);
  private static final int COMPRESSION_LEVEL = 3;

  private Journal() {}

  /// What a segment is of: all that the log has after one index and up to another.
  ///
  /// @param term of the leader that saves it
  public record Range(int group, long term, long after, long last) {}

  /// Makes a segment, which is durable when this returns.
  ///
  /// @param entries in order; without those that the log itself uses
  /// @return its name
  public static ObjectName add(
      Vault vault,
      Epoch epoch,
      Range range,
      List<JournalEntry> entries,
      PointSigner signer,
      SecureRandom random)
      throws IOException {
    byte[] plain = JournalEntries.newBuilder().addAllEntries(entries).build().toByteArray();
    if (plain.length > ENTRIES_BYTES_MAX) {
      throw new IllegalArgumentException("a journal segment of " + plain.length + " bytes");
    }
    var sealed = new ByteArrayOutputStream();
    try (var sealing =
        new SealingStream(sealed, epoch.key().toByteArray(), epoch.context(), random)) {
      sealing.write(Zstd.compress(plain, COMPRESSION_LEVEL));
    }
    var segment =
        JournalSegment.newBuilder()
            .setFormat(FORMAT)
            .setSwarm(epoch.swarm())
            .setGroup(range.group)
            .setTerm(range.term)
            .setAfter(range.after)
            .setLast(range.last)
            .setEpoch(epoch.id())
            .setEntries(ByteString.copyFrom(sealed.toByteArray()))
            .build();
    var name = name(segment);
    vault.put(name, signer.sign(PointSigner.Kind.JOURNAL, segment.toByteArray()).toByteArray());
    return name;
  }

  private static ObjectName name(JournalSegment segment) {
    return ObjectName.ofJournal(
        segment.getGroup(), segment.getTerm(), segment.getAfter(), segment.getLast());
  }

  /// Takes entries.
  @FunctionalInterface
  public interface Sink {
    void take(JournalEntry entry) throws IOException;
  }

  /// Reads on from an index for as long as nothing is missing.
  ///
  /// @param refused gets a sentence for each segment that is not believed, or damaged
  /// @return the index up to which everything was read
  /// @throws IOException from the sink, or when the vault cannot be listed
  public static long read(
      Vault vault,
      int group,
      long after,
      SignerKeys signer,
      EpochKeys keys,
      Sink sink,
      List<String> refused)
      throws IOException {
    long reached = after;
    var left = new ArrayDeque<>(segments(vault, group));
    // Among those that go on from here, the one that leads farthest is first.
    var next = new PriorityQueue<>(Comparator.comparingLong(Segment::last).reversed());
    while (true) {
      while (!left.isEmpty() && left.element().after() <= reached) {
        next.add(left.remove());
      }
      var segment = next.poll();
      if (segment == null || segment.last() <= reached) {
        return reached;
      }
      var entries = open(vault, segment.name, signer, keys, refused);
      if (entries.isPresent()) {
        deliver(entries.get(), reached, sink);
        reached = segment.last();
      }
    }
  }

  /// As [#read], but opens every segment, needed or not.
  public static long verify(
      Vault vault,
      int group,
      long after,
      SignerKeys signer,
      EpochKeys keys,
      Sink sink,
      List<String> refused)
      throws IOException {
    long reached = after;
    for (var segment : segments(vault, group)) {
      var entries = open(vault, segment.name, signer, keys, refused);
      if (entries.isPresent() && segment.after() <= reached && segment.last() > reached) {
        deliver(entries.get(), reached, sink);
        reached = segment.last();
      }
    }
    return reached;
  }

  private static void deliver(List<JournalEntry> entries, long reached, Sink sink)
      throws IOException {
    for (var entry : entries) {
      if (entry.getIndex() > reached) {
        sink.take(entry);
      }
    }
  }

  /// The entries of a segment; empty where it is another swarm's, or damaged, which is told.
  private static Optional<List<JournalEntry>> open(
      Vault vault, ObjectName name, SignerKeys signer, EpochKeys keys, List<String> refused) {
    byte[] bytes = {};
    try {
      bytes = vault.read(name, SEGMENT_BYTES_MAX);
      return Optional.of(open(name, bytes, signer, keys));
    } catch (IOException e) {
      if (!isOfOtherCluster(bytes, signer)) {
        refused.add(name + ": " + e.getMessage());
      }
      return Optional.empty();
    }
  }

  private static boolean isOfOtherCluster(byte[] segment, SignerKeys signer) {
    try {
      var signed = SignedPoint.parseFrom(segment);
      var said = JournalSegment.parseFrom(signed.getPoint()).getSwarm();
      return SwarmPart.isOtherCluster(said, signer.getSwarm());
    } catch (InvalidProtocolBufferException e) {
      return false; // it is damaged, and may be this one's
    }
  }

  /// How far a journal goes, be all of it of use or not.
  ///
  /// @param reached up to which it was read
  /// @return at least that
  public static long newest(Vault vault, int group, long reached, SignerKeys signer)
      throws IOException {
    long newest = reached;
    for (var segment : segments(vault, group)) {
      if (segment.last() > newest && !isOfOtherCluster(vault, segment.name, signer)) {
        newest = segment.last();
      }
    }
    return newest;
  }

  private static boolean isOfOtherCluster(Vault vault, ObjectName name, SignerKeys signer) {
    try {
      return isOfOtherCluster(vault.read(name, SEGMENT_BYTES_MAX), signer);
    } catch (IOException e) {
      return false; // it cannot be read, and may be this one's
    }
  }

  private record Segment(ObjectName name, ObjectName.Span span) {
    long after() {
      return span.after();
    }

    long last() {
      return span.last();
    }
  }

  /// Those of a group, by where they begin.
  private static List<Segment> segments(Vault vault, int group) throws IOException {
    return vault.list(ObjectName.journal(group)).stream()
        .map(name -> new Segment(name, name.span().orElseThrow()))
        .sorted(Comparator.comparingLong(Segment::after))
        .toList();
  }

  /// The epochs whose keys it takes to read on from an index. Nothing is checked: whoever reads it
  /// does.
  public static Set<ByteString> epochs(Vault vault, int group, long after) throws IOException {
    var epochs = new HashSet<ByteString>();
    for (var segment : segments(vault, group)) {
      if (segment.last() > after) {
        try {
          var signed = SignedPoint.parseFrom(vault.read(segment.name, SEGMENT_BYTES_MAX));
          epochs.add(JournalSegment.parseFrom(signed.getPoint()).getEpoch());
        } catch (NoSuchFileException | InvalidProtocolBufferException e) {
          // Another one may stand in for it.
        }
      }
    }
    return epochs;
  }

  private static List<JournalEntry> open(
      ObjectName name, byte[] bytes, SignerKeys signer, EpochKeys keys) throws IOException {
    var segment = check(name, bytes, signer);
    try {
      var epoch = keys.open(segment.getEpoch());
      byte[] compressed =
          new SealedBytes(
                  segment.getEntries().toByteArray(), epoch.key().toByteArray(), epoch.context())
              .readAll();
      return JournalEntries.parseFrom(decompress(compressed)).getEntriesList();
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new IOException("it is no segment of a journal", e);
    }
  }

  /// Checks that something is the segment of this name, and made by this signer.
  ///
  /// @throws IOException when it is not
  static JournalSegment check(ObjectName name, byte[] bytes, SignerKeys signer) throws IOException {
    try {
      var segment =
          JournalSegment.parseFrom(PointSigner.open(signer, PointSigner.Kind.JOURNAL, bytes));
      if (!segment.getSwarm().equals(signer.getSwarm()) || !name(segment).equals(name)) {
        throw new IOException("it is another segment than its name says");
      }
      if (segment.getFormat() > FORMAT) {
        throw new IOException("format " + segment.getFormat() + " takes a newer swarmdnsd");
      }
      return segment;
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new IOException("it is no segment of a journal", e);
    }
  }

  private static byte[] decompress(byte[] compressed) throws IOException {
    long size = Zstd.getFrameContentSize(compressed);
    if (size < 0 || size > ENTRIES_BYTES_MAX) {
      throw new IOException("it says that it has " + size + " bytes");
    }
    try {
      return Zstd.decompress(compressed, (int) size);
    } catch (ZstdException e) {
      throw new IOException("it cannot be decompressed", e);
    }
  }
}
