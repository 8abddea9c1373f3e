package io.swarmdns.backup.archive;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.seal.SealedBytes;
import io.swarmdns.backup.seal.SealingStream;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.JournalEntries;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.JournalSegment;
import io.swarmdns.proto.SignerKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;

/// Writes and reads the journal: the committed entries of a placement group's log, saved in
/// segments shortly after their commit. Replaying the journal brings a restore point up to date.
///
/// Segments from successive leaders can overlap. An entry is identical in all segments of one
/// [io.swarmdns.backup.vault.Branch]. [JournalReader] reads a branch.
public final class Journal {
  /// The format version that this build writes, and the highest that it can read.
  private static final int FORMAT = 2;

  /// The format version of a segment that does not name its history.
  private static final int UNLINKED_FORMAT = 1;

  /// The maximum uncompressed size of the entries in one segment.
  private static final int ENTRIES_BYTES_MAX = 256 << 20;

  static final int SEGMENT_BYTES_MAX = ENTRIES_BYTES_MAX + (1 << 20);
  private static final int COMPRESSION_LEVEL = 3;

  private Journal() {}

  /// Writes a segment. The segment is durable when this method returns.
  ///
  /// @param header the segment's group, term, indexes, lineage and link
  /// @param entries the entries in log order, excluding the log's internal entries
  /// @return the segment's object name
  public static ObjectName add(
      Vault vault,
      Epoch epoch,
      JournalSegment header,
      List<JournalEntry> entries,
      PointSigner signer,
      SecureRandom random)
      throws IOException {
    byte[] plain = JournalEntries.newBuilder().addAllEntries(entries).build().toByteArray();
    if (plain.length > ENTRIES_BYTES_MAX) {
      throw new IllegalArgumentException(
          "journal segment is too large: " + plain.length + " bytes");
    }
    var sealed = new ByteArrayOutputStream();
    try (var sealing =
        new SealingStream(sealed, epoch.key().toByteArray(), epoch.context(), random)) {
      sealing.write(Zstd.compress(plain, COMPRESSION_LEVEL));
    }
    var segment =
        header.toBuilder()
            .setFormat(header.hasLineage() ? FORMAT : UNLINKED_FORMAT)
            .setSwarm(epoch.swarm())
            .setEpoch(epoch.id())
            .setEntries(ByteString.copyFrom(sealed.toByteArray()))
            .build();
    var name = name(segment);
    vault.put(name, signer.sign(PointSigner.Kind.JOURNAL, segment.toByteArray()).toByteArray());
    return name;
  }

  /// Returns the object name of a segment.
  public static ObjectName name(JournalSegment segment) {
    var last = Lineages.end(segment.getLineage()).toBuilder().setIndex(segment.getLast()).build();
    return ObjectName.ofJournal(segment.getGroup(), segment.getTerm(), segment.getAfter(), last);
  }

  /// Receives journal entries in log order.
  @FunctionalInterface
  public interface Sink {
    void take(JournalEntry entry) throws IOException;
  }

  static List<JournalEntry> decrypt(JournalSegment segment, EpochKeys keys) throws IOException {
    try {
      var epoch = keys.open(segment.getEpoch());
      byte[] compressed =
          new SealedBytes(
                  segment.getEntries().toByteArray(), epoch.key().toByteArray(), epoch.context())
              .readAll();
      return JournalEntries.parseFrom(decompress(compressed)).getEntriesList();
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new IOException("the object is not a valid journal segment", e);
    }
  }

  /// Verifies that the bytes are the journal segment with this name, signed by this signer.
  ///
  /// @throws IOException if the verification fails
  static JournalSegment check(ObjectName name, byte[] bytes, SignerKeys signer) throws IOException {
    try {
      var segment =
          JournalSegment.parseFrom(PointSigner.open(signer, PointSigner.Kind.JOURNAL, bytes));
      if (!segment.getSwarm().equals(signer.getSwarm()) || !name(segment).equals(name)) {
        throw new IOException("the journal segment's content does not match its name");
      }
      if (segment.getFormat() > FORMAT) {
        throw new IOException(
            "journal format " + segment.getFormat() + " requires a newer version of swarmdnsd");
      }
      return segment;
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new IOException("the object is not a valid journal segment", e);
    }
  }

  private static byte[] decompress(byte[] compressed) throws IOException {
    long size = Zstd.getFrameContentSize(compressed);
    if (size < 0 || size > ENTRIES_BYTES_MAX) {
      throw new IOException("the journal segment declares an invalid size of " + size + " bytes");
    }
    try {
      return Zstd.decompress(compressed, (int) size);
    } catch (ZstdException e) {
      throw new IOException("cannot decompress the journal segment", e);
    }
  }
}
