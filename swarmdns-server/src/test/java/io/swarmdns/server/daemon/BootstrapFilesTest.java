package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.server.config.Configuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the detection of local files that show that a cluster already exists. Such files prevent a
/// node from creating a new cluster.
class BootstrapFilesTest {
  @TempDir Path directory;

  private Path file() {
    return directory.resolve("swarmdns.yaml");
  }

  @BeforeEach
  void configure() throws IOException {
    Files.writeString(
        file(),
        "backup: {vaults: [vault]}\nswarm: {bootstrap: {peers: [n1], secret-file: secret}}\n");
    Files.writeString(directory.resolve("secret"), "x".repeat(32));
    Files.createDirectories(directory.resolve("vault"));
    Files.createDirectories(BootstrapFiles.directory(directory.resolve("data")));
  }

  /// Returns a new instance on each call, which simulates a restart.
  private BootstrapFiles files() throws Exception {
    return new BootstrapFiles(Configuration.read(file(), Map.of()), file());
  }

  private void assertEvidence(String part) throws Exception {
    var evidence = files().evidence();
    assertTrue(evidence.orElse("").contains(part), evidence::toString);
  }

  @Test
  void aNodeWhoseEnrolmentHasBegunIsNotEmpty() throws Exception {
    assertEquals(Optional.empty(), files().evidence());
    files().beginEnrolment("aa");
    assertEvidence("enrolling shows that a cluster already exists");
  }

  @Test
  void theMemberMarkIsEvidence() throws Exception {
    MemberMarkerFile.forConfig(file()).write("n1", "aa", directory);
    assertEvidence("swarmdns.yaml.member");
  }

  @Test
  void aRootKeyIsEvidenceUnlessFoundingWasInterrupted() throws Exception {
    files().beginFounding();
    Files.writeString(files().rootKey(), "");
    assertEquals(Optional.empty(), files().evidence());

    files().endFounding();
    assertEvidence("swarm-root.key");
  }

  @Test
  void aBackupLocationMustExistAndBeEmpty() throws Exception {
    var vault = directory.resolve("vault");
    Files.delete(vault);
    assertEvidence("does not exist");
    new DirectoryVault(Files.createDirectory(vault)).put(ObjectName.ofPoint(0, 1), new byte[1]);
    assertEvidence("holds backups of an earlier cluster");
  }

  @Test
  void aNodeThatIsNotAPeerDoesNotStart() throws Exception {
    var other = Configuration.read(file(), Map.of("SWARMDNS_NODE_NAME", "n2"));
    var failure = assertThrows(IOException.class, () -> Bootstrap.ifNeeded(other, file()));
    assertTrue(String.valueOf(failure.getMessage()).contains("no entry for this node (name n2,"));
  }
}
