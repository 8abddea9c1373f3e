package io.swarmdns.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VaultPlaceTest {
  @Test
  void aBucketUrlIsParsedWithItsOptions() {
    var place =
        VaultPlace.parse(
            "s3://backups/dns/a/?endpoint=https://store.example:9000&region=eu-1"
                + "&credentials=s3.credentials&lock-days=30");
    var expected =
        new VaultPlace.Bucket(
            "backups",
            "dns/a/",
            Optional.of(URI.create("https://store.example:9000")),
            "eu-1",
            Optional.of(Path.of("/etc/swarmdns/s3.credentials")),
            30,
            Optional.empty());
    assertEquals(expected, place.in(Path.of("/etc/swarmdns")));
    assertEquals("s3://backups/dns/a/", place.toString());
  }

  @Test
  void anythingElseIsADirectory() {
    var place = VaultPlace.parse("../mnt/backups").in(Path.of("/etc/swarmdns"));
    assertEquals(new VaultPlace.Directory(Path.of("/etc/mnt/backups")), place);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "s3://",
        "s3:///prefix",
        "s3://b?endpoint=store.example",
        "s3://b?secret=x",
        "s3://b?region",
        "s3://b?lock-days=0",
        "s3://b?lock-days=9999",
        "s3://b?region=%zz"
      })
  void anInvalidLocationIsRejected(String text) {
    assertThrows(IllegalArgumentException.class, () -> VaultPlace.parse(text));
  }
}
