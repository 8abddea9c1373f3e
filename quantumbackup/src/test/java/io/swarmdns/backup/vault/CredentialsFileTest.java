package io.swarmdns.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;

final class CredentialsFileTest {
  @TempDir private Path directory;

  private void write(String secret) throws IOException {
    var file = directory.resolve("credentials");
    Files.writeString(
        file, "[default]\naws_access_key_id = id\naws_secret_access_key = " + secret + "\n");
    Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
  }

  @Test
  void newSecretsAreReadDespiteAnUnchangedFileTime() throws IOException {
    write("one");
    var file = new CredentialsFile(directory.resolve("credentials"));
    try (var provider = ProfileCredentialsProvider.builder().profileFile(file).build()) {
      assertEquals("one", provider.resolveCredentials().secretAccessKey());
      write("two");
      assertEquals("two", provider.resolveCredentials().secretAccessKey());
      Files.delete(directory.resolve("credentials"));
      assertEquals("two", provider.resolveCredentials().secretAccessKey());
    }
  }

  @Test
  void aMissingFileFails() {
    var file = new CredentialsFile(directory.resolve("credentials"));
    assertThrows(RuntimeException.class, file::get);
  }
}
