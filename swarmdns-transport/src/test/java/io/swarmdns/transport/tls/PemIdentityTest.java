package io.swarmdns.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.system.pki.PemBlocks;
import io.swarmdns.system.pki.Pkcs10Request;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PemIdentityTest {
  @Test
  void aKeyFileMayHaveInvalidBytesOnlyOutsideTheKey(@TempDir Path directory) throws IOException {
    var pem = PemBlocks.write("PRIVATE KEY", Pkcs10Request.newKeys().getPrivate().getEncoded());
    var file = directory.resolve("key.pem");
    Files.writeString(file, "B\u00fcro\n" + pem, StandardCharsets.ISO_8859_1);
    assertEquals("PKCS#8", PemIdentity.privateKey(file).getFormat());
    Files.writeString(file, pem.replaceFirst("\nM", "\nM\u00fc"), StandardCharsets.ISO_8859_1);
    var error = assertThrows(IOException.class, () -> PemIdentity.privateKey(file));
    assertTrue(String.valueOf(error.getMessage()).startsWith(file + ": malformed PEM"));
  }
}
