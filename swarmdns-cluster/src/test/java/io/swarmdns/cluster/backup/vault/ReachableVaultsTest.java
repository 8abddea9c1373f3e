package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReachableVaultsTest {
  private static final ObjectName STORED = ObjectName.ofPoint(0, 1);
  private static final ObjectName MISSING = ObjectName.ofPoint(0, 2);

  private final Vault good;
  private final Vault failing;

  ReachableVaultsTest(@TempDir Path directory) throws IOException {
    good = new DirectoryVault(directory.resolve("good"));
    good.put(STORED, new byte[] {1});
    failing =
        new ListedBy(
            new DirectoryVault(directory.resolve("failing")),
            _ -> {
              throw new IOException("I/O error");
            });
  }

  private static ReachableVaults view(Vault local, Vault other) {
    return new ReachableVaults(local, () -> Map.of("n1", local, "n2", other), (_, _) -> true);
  }

  @Test
  void aFailingVaultIsReportedAndDoesNotBlockTheOthers() throws IOException {
    var view = view(failing, good);
    assertEquals(List.of(STORED), view.list(ObjectName.POINTS));
    assertTrue(view.has(STORED));
    assertEquals(1, view.read(STORED, 1).length);
    assertEquals(List.of("cannot list the backups on n1: I/O error"), view.warnings());
  }

  @Test
  void anObjectIsAbsentOnlyIfEveryVaultWasListed() throws IOException {
    assertFalse(view(good, good).has(MISSING));
    assertThrows(NoSuchFileException.class, () -> view(good, good).read(MISSING, 1));

    var view = view(good, failing);
    assertThrows(IOException.class, () -> view.has(MISSING));
    assertEquals(
        IOException.class, assertThrows(IOException.class, () -> view.read(MISSING, 1)).getClass());
  }

  @Test
  void aListingFailsIfNoVaultCanBeListed() {
    assertThrows(IOException.class, () -> view(failing, failing).list(ObjectName.POINTS));
  }
}
