package io.swarmdns.ctl.key;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.system.text.TextFiles;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests reading TSIG keys from realistic configuration files. The way that BIND, Knot DNS and NSD
/// interpret each file was checked with `named-checkconf`, `knotc` and `nsd-checkconf`.
class TsigKeyFileTest {
  private static final String SECRET = "btuy7UkvHVedk8PHxsMjIf89pPZzFi8HZ50HKHr9Zjw=";

  private static TsigKeyFile read(String text) {
    return TsigKeyFile.read(decode(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static List<String> keys(TsigKeyFile file) {
    return file.keys().stream()
        .map(key ->
            key.line() + " " + key.name() + " " + key.algorithm() + " " + key.secret().size())
        .toList();
  }

  private static List<String> errors(TsigKeyFile file) {
    return file.errors().stream().map(fault -> fault.line() + " " + fault.message()).toList();
  }

  private static void assertKeys(String text, String... expected) {
    var file = read(text);
    assertEquals(List.of(), errors(file), text);
    assertEquals(List.of(expected), keys(file), text);
  }

  private static void assertErrors(String text, String... expected) {
    var file = read(text);
    assertEquals(List.of(), keys(file), text);
    assertEquals(List.of(expected), errors(file), text);
  }

  @Test
  void keygenAndRndcOutputIsRead() {
    assertKeys(
        "key \"Test.Key\" {\n\talgorithm hmac-sha256;\n\tsecret \"" + SECRET + "\";\n};\n",
        "1 Test.Key hmac-sha256 32");
    assertKeys(
        """
        # Start of rndc.conf
        key "rndc-key" {
        	algorithm hmac-sha256;
        	secret "btuy7UkvHVedk8PHxsMjIf89pPZzFi8HZ50HKHr9Zjw=";
        };

        options {
        	default-key "rndc-key";
        	default-server 127.0.0.1;
        };
        # End of rndc.conf

        # key "rndc-key" {
        # 	algorithm hmac-sha256;
        # 	secret "AAAA";
        # };
        """,
        "2 rndc-key hmac-sha256 32");
    assertKeys(
        """
        # hmac-sha256:transfer.example.org:Ou9BzftqQuiZWft1hKoklB86kkRGjykgnCWE0xSZcFk=
        key:
          - id: transfer.example.org
            algorithm: hmac-sha256
            secret: Ou9BzftqQuiZWft1hKoklB86kkRGjykgnCWE0xSZcFk=
        """,
        "3 transfer.example.org hmac-sha256 32");
  }

  @Test
  void keysAreExtractedFromABindConfiguration() {
    var file =
        read(
            """
            // KEY "a" { algorithm hmac-sha256; secret "AAAA"; };
            /* key "b" { algorithm hmac-sha256;
               secret "AAAA"; }; */
            include "/etc/bind/rndc.key";
            options { allow-transfer { key "x"; !key y; }; };
            KEY "X.Example.ORG." { SECRET "btuy7UkvHVedk8PHxsMj If89pPZzFi8HZ50HKHr9Zjw="; // cut
              ALGORITHM HMAC-SHA256; };
            server 192.0.2.1 { keys { "x"; }; };
            view "inner" {
              key y{algorithm "hmac-sha512";secret AAAA;};  # no quotes
              zone "key" { type primary; file "key { }"; };
            };
            """);
    assertEquals(List.of(), errors(file));
    assertEquals(List.of("6 X.Example.ORG. HMAC-SHA256 32", "10 y hmac-sha512 3"), keys(file));
    assertEquals(List.of("/etc/bind/rndc.key"), file.includes());
  }

  @Test
  void keysAreExtractedFromAKnotConfiguration() {
    var file =
        read(
            """
            include: "keys.d/*.conf"
            server:
                listen: [ 127.0.0.1@53, ::1@53 ]
            mod-cookies:
              - id: c
                secret: 0x0123
            key:
            - id: "A.example."   # the first
              comment: "secret: of ours"
              algorithm: "hmac-sha384"
              secret: "AAAA"
            - id: b
              secret: AAAB
              algorithm: hmac-sha512
            acl:
              - id: key
                address: 2001:db8::
                key: [ a.example, b ]
                action: transfer
            """);
    assertEquals(List.of(), errors(file));
    assertEquals(List.of("8 A.example. hmac-sha384 3", "12 b hmac-sha512 3"), keys(file));
    assertEquals(List.of("keys.d/*.conf"), file.includes());
  }

  @Test
  void keysAreExtractedFromAnNsdConfiguration() {
    assertKeys(
        """
        server:
        	ip-address: 127.0.0.1
        key:
        	name: "a"
        	algorithm: sha256
        	secret:"AAAA"
        key: name: b algorithm: HMAC-SHA1 secret: AAAB
        key:
        	name: c
        	secret: AAAC
        zone:
        	name: "example.org"
        	provide-xfr: 192.0.2.0/24 a
        """,
        "4 a hmac-sha256 3",
        "7 b HMAC-SHA1 3",
        "9 c hmac-sha256 3");
  }

  @Test
  void keysInDigFormatAreRead() {
    assertKeys(
        "# ours\nhmac-sha256:transfer.example.org.:" + SECRET + "\n\nhmac-sha1:b:AAAA\n",
        "2 transfer.example.org. hmac-sha256 32",
        "4 b hmac-sha1 3");
  }

  @Test
  void otherLineEndingsAndUtf16AreAccepted() {
    var text = "// keys\n\nkey \"a\" {\n algorithm hmac-sha256;\n secret \"AAAA\";\n};\n";
    for (var end : List.of("\r\n", "\r")) {
      assertKeys("\ufeff" + text.replace("\n", end), "3 a hmac-sha256 3");
    }
    for (var charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      assertEquals(List.of("3 a hmac-sha256 3"), keys(readEncoded(text, charset)));
    }
  }

  private static TsigKeyFile readEncoded(String text, Charset charset) {
    return TsigKeyFile.read(decode(("\ufeff" + text).getBytes(charset)));
  }

  private static String bind(String name, String secret) {
    return "\nkey " + name + " {\n algorithm hmac-sha256;\n secret " + secret + ";\n};\n";
  }

  @Test
  void anInvalidKeyIsReportedWithItsLine() {
    assertErrors(bind("a", "\"btuy7Ukv?\""), "2 key a: the secret is not valid base64");
    assertErrors(bind("a", "\"AAA\""), "2 key a: the secret appears to be truncated");
    assertErrors(bind("a", "\"AAB=\""), "2 key a: the secret appears to be truncated");
    assertErrors(bind("a", "\"\""), "2 key a: the secret is missing");
    assertErrors(
        bind("\u201ca\u201d", "AAAA"), "2 key \u201ca\u201d: the name is not a valid key name");
    assertErrors(bind("", "AAAA"), "2 key without a name: the name is not a valid key name");
    assertErrors(bind("a", "AAAA; secret AAAB"), "4 key a: option 'secret' is unknown or repeated");
    // BIND treats `//` as the start of a comment, even inside a word.
    assertErrors(bind("a", "AA//AAAA"), "4 key a: syntax error in the key statement");
    assertErrors("key a { algorithm hmac-sha256; };", "1 key a: the secret is missing");
    assertErrors("key a { secret AAAA; };", "1 key a: the algorithm is missing");
    assertErrors("key:\n - id: a\n   secret: AAAA\n", "2 key a: the algorithm is missing");
    assertErrors("key a {", "1 key a: syntax error in the key statement");
    assertErrors(
        "key:\n - id: a\n   algorithm: hmac-sha256\n   secret:\n",
        "2 key a: the secret is missing");
    assertErrors(
        "key:\n - id: 'a'\n   algorithm: hmac-sha256\n   secret: AAAA\n",
        "2 key 'a': the name is not a valid key name");
    assertErrors(
        "key:\n - id: a\n   id: b\n   algorithm: hmac-sha256\n   secret: AAA#\n",
        "3 key b: option 'id' is repeated",
        "2 key b: the secret is not valid base64");
    assertErrors(
        "id: a\nalgorithm: hmac-sha256\nsecret: AAAA\n",
        "3 'secret:' must be inside a 'key:' section");
  }

  @Test
  void aBrokenKeyHidesNoOther() {
    var file =
        read(
            """
            key a { algorithm hmac-sha256 secret "AAAA"; };
            key b { algorithm hmac-sha256; secret "AAAA";
            key c { algorithm hmac-sha256; secret "AAAA"; };
            key d { algorithm hmac-sha256; secret "AAAA"; };
            /* key e { algorithm hmac-sha256; secret "AAAA"; };
            """);
    assertEquals(List.of("3 c hmac-sha256 3", "4 d hmac-sha256 3"), keys(file));
    assertEquals(
        List.of(
            "5 the comment that starts on this line is not terminated",
            "1 key a: syntax error in the key statement",
            "3 key b: syntax error in the key statement"),
        errors(file));
  }

  @Test
  void otherFilesHaveNoKeys() {
    for (var text : List.of("", "\n", "www 300 IN A 192.0.2.1\n", "a:b", "{\"key\": 1}", "key")) {
      var file = read(text);
      assertTrue(file.keys().isEmpty() && file.errors().isEmpty(), text + file);
    }
  }

  private static String decode(byte[] bytes) {
    return assertDoesNotThrow(() -> TextFiles.decode(bytes));
  }
}
