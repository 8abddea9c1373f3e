package io.swarmdns.cluster.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;

/// Creates small backups for tests.
public final class TestBackups {
  public static final PointSigner SIGNER =
      new PointSigner(ByteString.copyFromUtf8("sixteen bytes..."), new byte[] {7});
  private static final SecureRandom RANDOM = new SecureRandom();
  public static final BackupIdentity ALICE = BackupIdentity.create(SIGNER.keys(), RANDOM);

  private TestBackups() {}

  public static ObjectName save(DirectoryVault vault, PointSigner signer, int group, long sequence)
      throws IOException {
    var epoch = Epoch.begin(vault, signer, List.of(ALICE.recipient()), List.of(), RANDOM);
    try (var writer = new ArchiveWriter(vault, epoch, RANDOM)) {
      writer.begin("stream");
      writer.write(new byte[1000]);
      var state =
          new Points.State(
              group, sequence, ByteString.EMPTY, sequence, 1, 1000L * sequence, List.of(group));
      Points.add(
          vault,
          epoch,
          state,
          Lineage.getDefaultInstance(),
          PointDates.NONE,
          writer.finish(),
          signer);
    }
    return ObjectName.ofPoint(group, sequence);
  }

  /// Returns whether the newest backup of a group can be read completely.
  public static boolean canBeRestored(DirectoryVault vault, int group) throws IOException {
    var point =
        Points.signedBy(ALICE.signer(), vault, new java.util.ArrayList<>()).stream()
            .filter(each -> each.getGroup() == group)
            .reduce((_, last) -> last);
    if (point.isEmpty()) {
      return false;
    }
    var keys = io.swarmdns.backup.archive.EpochKeys.of(vault, ALICE);
    try (var archive = Points.open(vault, point.get(), keys)) {
      return archive.openAll().readAllBytes().length == 1000;
    }
  }
}
