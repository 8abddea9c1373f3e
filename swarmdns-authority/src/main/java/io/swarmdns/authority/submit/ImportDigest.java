package io.swarmdns.authority.submit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.TreeSet;

/// Identifies the changes that an import makes to an existing zone. Changes by other writers affect
/// the result only if the import would revert them.
public final class ImportDigest {
  private static final int BYTES = 16;

  private ImportDigest() {}

  public static ByteString of(ImportBase base, ZoneVersion text) {

    // Only the records arrive in canonical order.
    var notes = new TreeSet<>(ByteString.unsignedLexicographicalComparator());
    var digest = sha256();
    base.compare(
        text,
        change -> {
          if (Soa.isOfSerialAlone(change) || base.isInherited(change, text)) {
            return true;
          }
          if (NoteKind.isNote(change.type())) {
            notes.add(encode(change));
          } else {
            digest.update(encode(change).asReadOnlyByteBuffer());
          }
          return true;
        });
    notes.forEach(note -> digest.update(note.asReadOnlyByteBuffer()));
    return ByteString.copyFrom(digest.digest(), 0, BYTES);
  }

  private static ByteString encode(RRsetChange change) {
    var withoutSerials =
        change.type() == RrType.SOA
            ? Soa.withSerial(Soa.withSerial(change, 0).inverted(), 0).inverted()
            : change;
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
