package io.swarmdns.peer.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.Role;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentityDirectoryTest {
  private final TestCluster cluster = new TestCluster();

  @TempDir Path temporary;
  private Path directory = Path.of("");
  private IdentityDirectory identities = new IdentityDirectory(directory);

  @BeforeEach
  void makeDirectory() {
    directory = temporary.resolve("identity");
    identities = new IdentityDirectory(directory);
  }

  private String refusal() {
    IdentityException refused = assertThrows(IdentityException.class, identities::load);
    return String.valueOf(refused.getMessage());
  }

  private void assertRefused(String file, String why) {
    String text = refusal();
    assertTrue(text.contains(directory.resolve(file).toString()), text);
    assertTrue(text.contains(why), text);
  }

  @Test
  void anIdentityRoundTrips() throws Exception {
    Identity node = cluster.node("n1");
    ClusterCa authority = cluster.authority();
    Identity primary = new Identity(node.key(), node.chain(), Optional.of(authority.issuing()));
    assertFalse(identities.exists());
    identities.write(primary);
    assertTrue(identities.exists());
    Identity read = identities.load();
    assertEquals(primary.subject(), read.subject());
    assertEquals(primary.chain(), read.chain());
    assertEquals(primary.key(), read.key());
    assertTrue(read.issuerKey().isPresent());
    assertEquals(
        "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)));
    for (String file : List.of("node.key", "node.chain.pem", "root.pem", "issuer.key")) {
      assertEquals(
          "rw-------",
          PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(file))));
    }
  }

  @Test
  void aKeyThatOthersCanReadIsRefused() throws IOException {
    identities.write(cluster.node("n1"));
    Path key = directory.resolve("node.key");
    for (String rights : List.of("rw-r-----", "rw----r--", "rw-rw-rw-")) {
      Files.setPosixFilePermissions(key, PosixFilePermissions.fromString(rights));
      assertRefused("node.key", "chmod 600");
    }
  }

  @Test
  void aKeyOfAnotherCertificateIsRefused() throws IOException {
    identities.write(cluster.node("n1"));
    PrivateFiles.write(directory.resolve("node.key"), Pem.key(cluster.node("n1").key()));
    assertRefused("node.key", "does not match the certificate");
  }

  @Test
  void aRootOfAnotherClusterIsRefused() throws Exception {
    identities.write(cluster.node("n1"));
    PrivateFiles.write(
        directory.resolve("root.pem"),
        Pem.certificates(List.of(new TestCluster().authority().root())));
    assertRefused("root.pem", "different clusters");
  }

  @Test
  void damagedFilesAreRefusedByName() throws IOException {
    identities.write(cluster.node("n1"));
    for (String file : List.of("node.key", "node.chain.pem", "root.pem")) {
      Path path = directory.resolve(file);
      Path saved = temporary.resolve("saved");
      Files.copy(path, saved, StandardCopyOption.REPLACE_EXISTING);
      String text = Files.readString(path);
      for (String damaged :
          List.of("", "garbage", text.substring(0, text.length() / 2), text.replace('M', '*'))) {
        PrivateFiles.write(path, damaged);
        assertTrue(refusal().contains(path.toString()), refusal());
      }
      PrivateFiles.write(path, "x".repeat(100_000));
      assertRefused(file, "is larger than");
      Files.delete(path);
      assertRefused(file, "is missing");
      PrivateFiles.write(path, Files.readString(saved));
      identities.load();
    }
  }

  @Test
  void anIssuersKeyWithoutItsCertificateIsRefused() throws IOException {
    identities.write(cluster.node("n1"));
    PrivateFiles.write(directory.resolve("issuer.key"), Pem.key(cluster.node("x").key()));
    assertRefused("issuer.pem", "is missing");
  }

  @Test
  void theRootKeyIsWrittenOnceAndReadBack() throws IOException {
    Path file = temporary.resolve("root.key");
    PrivateFiles.create(file, IdentityDirectory.encodeRootKey(cluster.rootKey()));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertEquals(cluster.rootKey(), IdentityDirectory.readRootKey(file));
    assertThrows(FileAlreadyExistsException.class, () -> PrivateFiles.create(file, ""));
    ClusterCa again =
        ClusterCa.withNewIssuer(
            IdentityDirectory.readRootKey(file),
            cluster.authority().root(),
            java.time.InstantSource.system());
    assertEquals(cluster.authority().cluster(), again.cluster());
  }

  @Test
  void admissionsAreReadBackAndDamageIsNamed() throws IOException {
    Admission admission =
        new Admission(
            Role.BACKUP,
            List.of(new HostPort("10.0.0.1", 7001), new HostPort("2001:db8::1", 7)),
            3);
    PrivateFiles.makeDirectory(directory);
    admission.write(directory);
    assertEquals(admission, Admission.read(directory));
    for (String damaged :
        List.of(
            "",
            "role = king",
            "role = backup\npeers = a:99999",
            "role = backup\npredecessors = -1")) {
      PrivateFiles.write(directory.resolve("admission.properties"), damaged);
      IdentityException refused =
          assertThrows(IdentityException.class, () -> Admission.read(directory));
      assertTrue(String.valueOf(refused.getMessage()).contains("admission.properties"));
    }
  }
}
