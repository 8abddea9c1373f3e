package io.swarmdns.zone.sign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PrivateKeyTextTest {
  @Test
  void anInvalidByteDoesNotYieldAnotherKey() {
    var text = "Algorithm: 13\nPrivateKey: GU6SnQ/Ou+xC5RumuIUIuJZteXT2z0O/ok1s38Et6mQ=\n";
    assertTrue(PrivateKeyText.read("key", "; B\ufffdro\n" + text).length > 0);
    var damaged = text.replace("GU6S", "\ufffd".repeat(4));
    var error =
        assertThrows(IllegalArgumentException.class, () -> PrivateKeyText.read("key", damaged));
    assertEquals(
        "key: the private key is not valid UTF-8; save the file as UTF-8", error.getMessage());
  }
}
