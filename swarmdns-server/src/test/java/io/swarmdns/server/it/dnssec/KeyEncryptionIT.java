package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that no file of any node contains a private DNSSEC key in plaintext. This covers the
/// replicated log, settings, log output and backups.
final class KeyEncryptionIT {
  private static final List<String> ALGORITHMS = List.of("rsasha256", "ecdsap256sha256", "ed25519");

  /// Matches the secret fields of BIND's private key files. PKCS #8 contains the same bytes.
  private static final Pattern SECRET =
      Pattern.compile("(?m)^(?:PrivateKey|PrivateExponent|Prime[12]|Coefficient): (.*)$");

  private static final Pattern PUBLIC_KEY = Pattern.compile("DNSKEY \\d+ \\d+ \\d+ (.*)");

  @TempDir private Path directory;

  @Test
  @Tag("long")
  void noFileOfAnyNodeHasAPrivateKeyInClear() throws Exception {
    try (var cluster = new TestCluster()) {
      var first = cluster.found("n1");
      var second = cluster.join(first, "n2");
      cluster.join(first, "w", "--role", "witness");
      cluster.join(first, "b", "--role", "backup");
      cluster.awaitStable();
      var operator = directory.resolve("operator");
      first.ctl("backup", "keygen", operator.toString()).mustSucceed();
      first.ctl("backup", "recipients", "add", "operator", operator + ".pub").mustSucceed();
      Files.createDirectory(first.sharedVault());
      for (var algorithm : ALGORITHMS) {
        sign(first, algorithm);
      }
      for (var algorithm : ALGORITHMS) {
        cluster.await(
            "the " + algorithm + " zone has keys",
            () ->
                second.ctl("dnssec", "export", algorithm + ".test", keys().toString()).code() == 0);
      }
      first.ctl("backup", "now", "--wait", "60s").mustSucceed();
      second.stop(); // writes the in-memory state to disk
      second.start();
      cluster.await("n2 is ready again", second::isReady);

      var files = files(first.configuration().resolve("../..").normalize());
      var shown = values(".key", PUBLIC_KEY);
      var hidden = values(".private", SECRET);
      assertEquals(ALGORITHMS.size(), shown.size());
      assertEquals(6, hidden.size());
      for (byte[] key : shown) {
        assertTrue(
            files.stream().anyMatch(file -> has(file, key)),
            "the search must find the public keys");
      }
      for (byte[] key : hidden) {
        assertEquals(List.of(), files.stream().filter(file -> has(file, key)).toList());
      }
    }
  }

  private Path keys() {
    return directory.resolve("keys");
  }

  private static void sign(TestNode node, String algorithm) throws Exception {
    var zone = algorithm + ".test";
    node.ctl("dnssec", "policy", algorithm, "--algorithm", algorithm).mustSucceed();
    node.ctl("zone", "create", zone, "--ns", "ns.example.net.").mustSucceed();
    node.ctl("zone", "sign", zone, "--policy", algorithm).mustSucceed();
  }

  /// Returns the decoded values that the pattern matches in the exported key files.
  private List<byte[]> values(String ending, Pattern pattern) throws IOException {
    var values = new ArrayList<byte[]>();
    for (var file : files(keys())) {
      if (file.toString().endsWith(ending)) {
        pattern
            .matcher(Files.readString(file))
            .results()
            .forEach(found -> values.add(Base64.getDecoder().decode(found.group(1).strip())));
      }
    }
    return values;
  }

  private static List<Path> files(Path directory) throws IOException {
    try (var all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  /// Returns whether the file contains the bytes in raw, hexadecimal or Base64 form.
  private static boolean has(Path file, byte[] bytes) {
    try {
      var content = Files.readString(file, StandardCharsets.ISO_8859_1);
      var hex = HexFormat.of().formatHex(bytes);
      return content.contains(new String(bytes, StandardCharsets.ISO_8859_1))
          || content.contains(hex)
          || content.contains(hex.toUpperCase(Locale.ROOT))
          || inBase64(bytes).stream().anyMatch(content::contains);
    } catch (IOException e) {
      return false; // the file was deleted concurrently
    }
  }

  /// Returns the Base64 encodings of the bytes at offsets 0, 1 and 2, without the characters that
  /// depend on the surrounding data.
  private static List<String> inBase64(byte[] bytes) {
    var forms = new ArrayList<String>();
    for (int before = 0; before < 3; before++) {
      byte[] moved = new byte[before + bytes.length];
      System.arraycopy(bytes, 0, moved, before, bytes.length);
      byte[] whole = Arrays.copyOf(moved, moved.length / 3 * 3);
      forms.add(Base64.getEncoder().encodeToString(whole).substring(before == 0 ? 0 : 4));
    }
    return forms;
  }
}
