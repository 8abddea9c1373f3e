package io.swarmdns.ctl.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.testkit.random.SeededSecureRandom;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BindKeyExportTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  private final SecureRandom random = new SeededSecureRandom(1);

  @TempDir private Path directory;

  private ZoneKeyPair key(int flags, Stage zsk, Stage ksk) {
    var algorithm = SigningAlgorithm.ED25519;
    var pair = algorithm.generate(random);
    return ZoneKeyPair.newBuilder()
        .setFlags(flags)
        .setAlgorithm(algorithm.number())
        .setPublicKey(ByteString.copyFrom(algorithm.publicKeyData(pair.getPublic())))
        .setPrivateKey(ByteString.copyFrom(pair.getPrivate().getEncoded()))
        .setZskState(zsk)
        .setKskState(ksk)
        .build();
  }

  private static void assertHas(Path privateFile, String extension, String... parts)
      throws IOException {
    var text = Files.readString(Path.of(privateFile.toString().replace(".private", extension)));
    Stream.of(parts).forEach(part -> assertTrue(text.contains(part), text));
  }

  @Test
  void aCskOfAZoneWithASlashKeepsBothRoles() throws IOException {
    var key = key(257, Stage.ACTIVE, Stage.ACTIVE);
    var export = new BindKeyExport("0/26.2.0.192.in-addr.arpa.", List.of(key), NOW);
    var file = export.write(directory).getFirst();
    var name = "K0%%2F26.2.0.192.in-addr.arpa.+015+%05d.private".formatted(BindKeyFiles.tag(key));
    assertEquals(directory.resolve(name), file);
    assertHas(file, ".state", "KSK: yes\nZSK: yes\n", "DSState: omnipresent", "Length: 256");
    assertHas(file, ".key", "set ID ksk=yes zsk=yes sep=yes", "FILE.private active ksk");
    assertEquals(List.of(), export.warnings());
  }

  @Test
  void aReplacedZskStaysPublishedAndNamesItsSuccessor() throws IOException {
    var old = key(256, Stage.REPLACED, Stage.STAGE_UNSPECIFIED);
    var next = key(256, Stage.ACTIVE, Stage.STAGE_UNSPECIFIED);
    var export = new BindKeyExport("example.", List.of(old, next), NOW);
    var files = export.write(directory);
    assertHas(
        files.getFirst(), ".state", "GoalState: hidden", "Successor: " + BindKeyFiles.tag(next));
    assertHas(files.getFirst(), ".private", "Inactive: 20270101000000");
    assertHas(files.getFirst(), ".key", "inactive zsk");
    assertHas(
        files.getLast(),
        ".state",
        "ZRRSIGState: rumoured",
        "Predecessor: " + BindKeyFiles.tag(old));
    assertTrue(export.warnings().getFirst().contains("a key rollover is in progress"));
  }

  @Test
  void anActiveZskWithASuccessorIsDescribedAsFullyIntroduced() throws IOException {
    var keys =
        Stream.of(Stage.REPLACED, Stage.ACTIVE, Stage.COMING)
            .map(stage -> key(256, stage, Stage.STAGE_UNSPECIFIED))
            .toList();
    var active = new BindKeyExport("example.", keys, NOW).write(directory).get(1);
    assertHas(active, ".state", "GoalState: hidden", "ZRRSIGState: omnipresent");
  }

  @Test
  void keysWithTheSameTagDoNotOverwriteEachOther() throws IOException {
    var key = key(257, Stage.ACTIVE, Stage.ACTIVE);
    var export = new BindKeyExport("example.", List.of(key, key), NOW);
    assertEquals(2, Set.copyOf(export.write(directory)).size());
    assertTrue(export.warnings().getFirst().contains("the same key tag"));
  }
}
