package io.swarmdns.authority.submit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.store.ZonemdRecords;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Identifies the changes that an import makes to an existing zone. Changes by other writers affect
/// the result only if the import would revert them.
public final class ImportDigest {
  private static final int BYTES = 16;

  private final MessageDigest digest = sha256();

  /// Only the records arrive in canonical order.
  private final Set<ByteString> notes =
      new TreeSet<>(ByteString.unsignedLexicographicalComparator());

  private ImportDigest() {}

  public static ByteString of(ImportBase base, ZoneVersion text) {
    var digest = new ImportDigest();
    base.compare(
        text,
        change -> {
          if (!base.isInherited(change, text)) {
            digest.add(change);
          }
          return true;
        });
    return digest.finish();
  }

  /// Returns the digest of an import that makes the same changes as an edit.
  public static ByteString ofEdit(List<RRsetChange> changes) {
    var digest = new ImportDigest();
    changes.stream()
        .sorted(Comparator.comparing(RRsetChange::owner).thenComparingInt(RRsetChange::type))
        .forEach(digest::add);
    return digest.finish();
  }

  private void add(RRsetChange change) {
    if (NoteKind.isNote(change.type())) {
      notes.add(encode(change));
    } else if (!Soa.isOfSerialAlone(change)) {
      digest.update(encode(change).asReadOnlyByteBuffer());
    }
  }

  private ByteString finish() {
    notes.forEach(note -> digest.update(note.asReadOnlyByteBuffer()));
    return ByteString.copyFrom(digest.digest(), 0, BYTES);
  }

  private static ByteString encode(RRsetChange change) {
    var withoutSerials =
        switch (change.type()) {
          case RrType.SOA -> Soa.withSerial(Soa.withSerial(change, 0).inverted(), 0).inverted();
          case RrType.ZONEMD -> ZonemdRecords.authored(change);
          default -> change;
        };
    return ZoneMessages.message(List.of(withoutSerials)).toByteString();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform supports SHA-256", e);
    }
  }
}
