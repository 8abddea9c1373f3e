package io.swarmdns.backup.care;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.ObjectOwner;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.backup.vault.RestorePoint;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The result of verifying one stored object.
sealed interface Verdict {
  /// An intact pack, table of contents or epoch key.
  record Data() implements Verdict {}

  /// A restore point that this cluster has signed.
  ///
  /// @param sizes the sizes of its packs and of its table of contents
  /// @param hash the SHA-256 hash of the stored object
  /// @param previous the hash of the preceding restore point
  record Point(
      RestorePoint metadata, Map<ObjectName, Long> sizes, ByteString hash, ByteString previous)
      implements Verdict {}

  /// A journal segment that this cluster has signed.
  record Segment(ObjectName key) implements Verdict {}

  /// The object was read completely, and is wrong.
  record Damaged() implements Verdict {}

  /// The object could not be read, so its state and its owner are unknown.
  ///
  /// @param isIoError false if the store withholds the object, for example because it is archived
  record Unreadable(String cause, boolean isIoError) implements Verdict {}

  /// The object belongs to another cluster.
  record Foreign() implements Verdict {}

  /// The object is damaged, and may belong to another cluster. See [ObjectOwner#UNCERTAIN].
  record Unattributed() implements Verdict {}

  /// Verifies the complete content of an object.
  static Verdict of(ObjectName name, byte[] bytes, SignerKeys signer) {
    try {
      StoredContents.check(name, bytes, signer);
      if (name.isPoint()) {
        return ofPoint(name, bytes);
      }
      return name.span().isPresent() ? new Segment(StoredContents.keyOfJournal(bytes)) : new Data();
    } catch (IOException _) {
      return switch (ObjectOwner.of(name, bytes, signer)) {
        case OWN -> new Damaged();
        case FOREIGN -> new Foreign();
        case UNCERTAIN -> new Unattributed();
      };
    }
  }

  private static Point ofPoint(ObjectName name, byte[] bytes) throws IOException {
    var point = BackupPoint.parseFrom(SignedPoint.parseFrom(bytes).getPoint());
    var objects = StoredContents.point(bytes).objects();
    var metadata =
        new RestorePoint(name, point.getIndex(), point.getLineage(), PointDates.of(point), objects);
    var sizes = new HashMap<ObjectName, Long>();
    point.getPacksList().forEach(pack -> sizes.put(ObjectName.of(pack), pack.getSize()));
    sizes.put(ObjectName.of(point.getContents()), point.getContents().getSize());
    var hash = ByteString.copyFrom(ObjectName.sha256().digest(bytes));
    return new Point(metadata, sizes, hash, point.getPrevious());
  }

  default boolean isIntact() {
    return this instanceof Data || this instanceof Point || this instanceof Segment;
  }

  /// Returns the objects without which this one is useless.
  default List<ObjectName> references() {
    return switch (this) {
      case Point point -> point.metadata.objects();
      case Segment segment -> List.of(segment.key);
      case Data _, Damaged _, Unreadable _, Foreign _, Unattributed _ -> List.of();
    };
  }
}
