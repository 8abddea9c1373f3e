package io.swarmdns.backup.archive;

import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.JournalSegment;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;

/// Writes journal segments that name no history, and reads them as a restore does.
public final class TestJournal {
  private TestJournal() {}

  /// The log indexes above `after`, up to and including `last`.
  public record Range(int group, long term, long after, long last) {}

  public static ObjectName add(
      Vault vault,
      Epoch epoch,
      Range range,
      List<JournalEntry> entries,
      PointSigner signer,
      SecureRandom random)
      throws IOException {
    var header =
        JournalSegment.newBuilder()
            .setGroup(range.group)
            .setTerm(range.term)
            .setAfter(range.after)
            .setLast(range.last);
    return Journal.add(vault, epoch, header.build(), entries, signer, random);
  }

  /// Returns the index up to which the journal of group 0 can be read.
  public static long read(Vault vault, long after, BackupIdentity identity, List<String> refused)
      throws IOException {
    var history = GroupHistory.read(vault, identity.signer(), List.of(), refused).get(0);
    return Objects.requireNonNull(history)
        .journal()
        .read(after, 0, EpochKeys.of(vault, identity), _ -> {}, refused);
  }
}
