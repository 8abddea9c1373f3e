package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.EpochKey;
import io.swarmdns.proto.JournalSegment;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/// Verifies backup objects and reads their unencrypted metadata. No decryption key is needed.
public final class StoredContents {
  /// The number of bytes at the start of a journal segment that suffice to identify its epoch key.
  public static final int BEGINNING_BYTES = 1024;

  private StoredContents() {}

  /// The unencrypted metadata of a restore point.
  ///
  /// @param index the index of the last log entry in the backup; the journal continues from there
  /// @param objects the objects that the restore point refers to
  public record Point(long index, List<ObjectName> objects) {}

  /// Verifies that the bytes are the object with this name. If the name contains a hash, the bytes
  /// must match that hash. Otherwise they must be signed by the cluster.
  ///
  /// @throws IOException if the verification fails
  public static void check(ObjectName name, byte[] bytes, SignerKeys signer) throws IOException {
    if (name.hash().isPresent()) {
      name.check(bytes);
    } else if (name.isOfFiles()) {
      FilePoints.check(name, bytes, signer);
    } else if (name.isPoint()) {
      Points.check(name, bytes, signer);
    } else if (name.span().isPresent()) {
      Journal.check(name, bytes, signer);
    } else {
      Epoch.check(name, bytes, signer);
    }
  }

  /// Returns whether a signed object claims to belong to a cluster. The object may be truncated.
  public static boolean claims(ObjectName name, byte[] bytes, ByteString cluster) {
    return offsetOfClusterId(name, bytes, cluster.size()).stream()
        .anyMatch(offset -> ByteString.copyFrom(bytes, offset, cluster.size()).equals(cluster));
  }

  /// The cluster ID is the first field of an epoch key, and follows the format in the other signed
  /// objects.
  static OptionalInt offsetOfClusterId(ObjectName name, byte[] bytes, int length) {
    var in = CodedInputStream.newInstance(bytes);
    try {
      if (in.readTag() != tag(SignedPoint.POINT_FIELD_NUMBER)) {
        return OptionalInt.empty();
      }
      in.readUInt32(); // skip the field's length
      boolean isKey = !name.isPoint() && name.span().isEmpty();
      if (!isKey) {
        in.skipField(in.readTag());
      }
      int field = isKey ? EpochKey.SWARM_FIELD_NUMBER : BackupPoint.SWARM_FIELD_NUMBER;
      boolean isId = in.readTag() == tag(field) && in.readBytes().size() == length;
      return isId ? OptionalInt.of(in.getTotalBytesRead() - length) : OptionalInt.empty();
    } catch (IOException _) {
      return OptionalInt.empty(); // The bytes end or are malformed before the ID.
    }
  }

  public static Point point(byte[] bytes) throws IOException {
    try {
      var point = BackupPoint.parseFrom(SignedPoint.parseFrom(bytes).getPoint());
      var names = new ArrayList<ObjectName>();
      if (point.getKeysCount() == 0) {
        names.add(ObjectName.ofKey(point.getEpoch()));
      }
      point.getPacksList().forEach(pack -> names.add(ObjectName.of(pack)));
      names.add(ObjectName.of(point.getContents()));
      return new Point(point.getIndex(), names);
    } catch (IllegalArgumentException e) {
      throw new IOException("the object is not a valid restore point", e);
    }
  }

  /// Returns the lineage of a restore point or journal segment, which is empty for an unlinked
  /// object.
  public static Lineage lineage(ObjectName name, byte[] bytes) throws IOException {
    var content = SignedPoint.parseFrom(bytes).getPoint();
    if (name.isPoint()) {
      return BackupPoint.parseFrom(content).getLineage();
    }
    var lineage = JournalSegment.parseFrom(content).getLineage();
    if (!Lineages.end(lineage).equals(name.position())) {
      throw new IOException("the journal segment's content does not match its name");
    }
    return lineage;
  }

  public static PointDates dates(byte[] point) throws IOException {
    return PointDates.of(BackupPoint.parseFrom(SignedPoint.parseFrom(point).getPoint()));
  }

  /// Reads the epoch ID from the start of a journal segment. The entries, which can be large,
  /// follow that field and are not needed.
  ///
  /// @param beginning at least the segment's first [#BEGINNING_BYTES] bytes, or all of it
  public static ObjectName keyOfJournal(byte[] beginning) throws IOException {
    var in = CodedInputStream.newInstance(beginning);
    try {
      if (in.readTag() == tag(SignedPoint.POINT_FIELD_NUMBER)) {
        in.readUInt32(); // skip the field's length
        int tag = in.readTag();
        while (tag != 0 && tag != tag(JournalSegment.EPOCH_FIELD_NUMBER)) {
          in.skipField(tag);
          tag = in.readTag();
        }
        if (tag != 0) {
          return ObjectName.ofKey(in.readBytes());
        }
      }
    } catch (IllegalArgumentException e) {
      throw new IOException("the object is not a valid journal segment", e);
    }
    throw new IOException("the object is not a valid journal segment");
  }

  private static int tag(int field) {
    return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
  }
}
