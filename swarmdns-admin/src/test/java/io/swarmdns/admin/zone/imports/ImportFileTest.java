package io.swarmdns.admin.zone.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ImportFileTest {
  @Test
  void anImportLeavesTheConfiguredReserveFree(@TempDir Path data) throws IOException {
    var directory = data.resolve("texts");
    long wholeDisk = data.toFile().getTotalSpace() + 1;

    var refusal =
        assertThrows(
            ImportFile.DiskFullException.class,
            () -> ImportFile.create(new ImportFile.Spool(directory, () -> wholeDisk)));
    assertTrue(String.valueOf(refusal.getMessage()).contains("swarm.disk-free-min"));

    try (var text = ImportFile.create(new ImportFile.Spool(directory, () -> 0))) {
      text.append(ByteString.copyFrom(new byte[1 << 20]));
      assertEquals(1 << 20, text.bytes());
    }
  }
}
