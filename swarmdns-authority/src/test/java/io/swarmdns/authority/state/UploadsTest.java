package io.swarmdns.authority.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.UploadPart;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UploadsTest {
  private static final ByteString ID = ByteString.copyFromUtf8("upload");
  private static final long NOW = 1_800_000_000_000L;

  private final Uploads uploads = new Uploads();

  private void append(ByteString id, int number, String text, long timeMillis) {
    uploads.append(
        UploadPart.newBuilder()
            .setUploadId(id)
            .setNumber(number)
            .setBytes(ByteString.copyFromUtf8(text))
            .build(),
        timeMillis);
  }

  @Test
  void partsComeOutInTheirOrder() throws IOException {
    append(ID, 0, "ab", NOW);
    append(ID, 1, "cd", NOW);
    try (var in = uploads.open(ID).orElseThrow()) {
      assertArrayEquals(new byte[] {'a', 'b', 'c', 'd'}, in.readAllBytes());
    }
    assertEquals(4, uploads.bytes(ID));
  }

  @Test
  void aMissingPartEndsTheUpload() {
    append(ID, 0, "ab", NOW);
    append(ID, 2, "ef", NOW);
    assertTrue(uploads.open(ID).isEmpty());
    assertTrue(uploads.isEmpty());
  }

  @Test
  void unreferencedPartsExpire() {
    var other = ByteString.copyFromUtf8("other");
    append(ID, 0, "ab", NOW);
    append(other, 0, "ab", NOW);
    append(other, 1, "cd", NOW + 1);
    uploads.expire(NOW + Uploads.RETENTION_MILLIS);
    assertTrue(uploads.open(ID).isPresent());
    uploads.expire(NOW + Uploads.RETENTION_MILLIS + 1);
    assertTrue(uploads.open(ID).isEmpty());
    assertTrue(uploads.open(other).isPresent());
    assertFalse(uploads.isEmpty());
    uploads.expire(NOW + Uploads.RETENTION_MILLIS + 2);
    assertTrue(uploads.isEmpty());
  }

  @Test
  void aFailedWriteCanBeRetried(@TempDir Path directory) throws IOException {
    var blocked = Files.writeString(directory.resolve("uploads"), "no directory");
    uploads.setDirectory(blocked);
    assertThrows(UncheckedIOException.class, () -> append(ID, 0, "ab", NOW));
    Files.delete(blocked);
    append(ID, 0, "ab", NOW);
    append(ID, 1, "cd", NOW);
    try (var in = uploads.open(ID).orElseThrow()) {
      assertArrayEquals(new byte[] {'a', 'b', 'c', 'd'}, in.readAllBytes());
    }
  }

  @Test
  void spoolFilesAreUnlinkedAtOnce(@TempDir Path directory) throws IOException {
    uploads.setDirectory(directory);
    append(ID, 0, "ab", NOW);
    try (var files = Files.list(directory)) {
      assertEquals(List.of(), files.toList());
    }
    uploads.clear();
    assertTrue(uploads.isEmpty());
  }
}
