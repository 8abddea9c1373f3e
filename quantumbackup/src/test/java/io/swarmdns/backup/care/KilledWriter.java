package io.swarmdns.backup.care;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.archive.TestJournal;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.keys.Recipient;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;

/// A process that writes backups until it is killed. It prints `point N` when a restore point is
/// durable, and `journal LAST` when a journal segment is durable.
final class KilledWriter {
  static final PointSigner SIGNER =
      new PointSigner(ByteString.copyFromUtf8("sixteen bytes..."), new byte[] {7});
  static final int ENTRIES = 5;

  private KilledWriter() {}

  /// @param arguments the vault's directory, a recipient, and the number of the first point
  public static void main(String... arguments) throws IOException {
    var vault = new DirectoryVault(Path.of(arguments[0]));
    var random = new SecureRandom();
    for (long number = Long.parseLong(arguments[2]); ; number++) {
      var epoch =
          Epoch.begin(vault, SIGNER, List.of(Recipient.parse(arguments[1])), List.of(), random);
      try (var writer = new ArchiveWriter(vault, epoch, random)) {
        writer.begin("stream");
        writer.write(content(number));
        var state =
            new Points.State(0, number, ByteString.EMPTY, ENTRIES * number, 1, number, List.of(0));
        Points.add(
            vault,
            epoch,
            state,
            Lineage.getDefaultInstance(),
            PointDates.NONE,
            writer.finish(),
            SIGNER);
      }
      System.out.println("point " + number);
      for (long last = ENTRIES * number + 1; last <= ENTRIES * (number + 1); last++) {
        var entry = List.of(JournalEntry.newBuilder().setIndex(last).build());
        TestJournal.add(
            vault, epoch, new TestJournal.Range(0, 1, last - 1, last), entry, SIGNER, random);
        System.out.println("journal " + last);
      }
    }
  }

  static byte[] content(long number) {
    return new byte[(int) (number % 1000 * 1000)];
  }
}
