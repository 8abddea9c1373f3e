package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.cluster.backup.TestBackups;
import io.swarmdns.proto.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VaultPartTest {
  private static final PointSigner OTHER =
      new PointSigner(ByteString.copyFromUtf8("another cluster."), new byte[] {8});

  @TempDir Path directory;

  private final List<Setting> settings = new ArrayList<>();

  private VaultPart part() {
    return new VaultPart(
        "v",
        new VaultPlace.Directory(directory),
        TestBackups.SIGNER.keys().getSwarm(),
        () -> Settings.of(settings));
  }

  @ParameterizedTest
  @CsvSource({
    // the owners of the restore points at the top level, uses the top level
    "'', false",
    "other, false",
    "own, true",
    "other own other, true"
  })
  void onlyAClusterOfAnEarlierReleaseUsesTheTopLevel(String owners, boolean isTopLevel)
      throws IOException {
    int sequence = 1;
    for (String owner : owners.isEmpty() ? new String[0] : owners.split(" ")) {
      TestBackups.save(
          new DirectoryVault(directory),
          owner.equals("own") ? TestBackups.SIGNER : OTHER,
          0,
          sequence++);
    }

    assertEquals(isTopLevel, part().isTopLevel());
  }

  @Test
  void anUnreadableTopLevelDecidesNothing() throws IOException {
    Files.createDirectories(directory.resolve(ObjectName.ofPoint(0, 1).text()));

    assertThrows(IOException.class, part()::isTopLevel);
  }

  @Test
  void onlyALaterBucketAtAnotherStoreGainsItsEndpoint() {
    var places =
        Stream.of(
                "s3://b/p?endpoint=https://a.example",
                "s3://b/p?endpoint=https://user:secret@b.example/",
                "s3://b/p",
                "s3://b/p/?endpoint=https://A.example/")
            .map(VaultPlace::parse)
            .toList();

    assertEquals(
        List.of(
            "s3://b/p/",
            "s3://b/p/?endpoint=https://b.example",
            "s3://b/p/?endpoint=https://s3.amazonaws.com"),
        List.copyOf(VaultNames.of(places).keySet()));
  }
}
