package io.swarmdns.zone.name;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class ParsedNameTest {
  @Test
  void aSuffixOfAnyLengthIsComparedInEveryByte() {
    var name = new ParsedName(new NameHash(132));
    for (int length = 1; length <= DomainName.LABEL_MAX; length++) {
      byte[] wire =
          ("\3www" + (char) length + "a".repeat(length) + "\0").getBytes(StandardCharsets.US_ASCII);
      assertTrue(name.set(wire, wire.length));
      byte[] suffix = Arrays.copyOfRange(wire, name.offset(1), wire.length);

      assertTrue(name.suffixEquals(1, suffix));
      for (int i = 0; i < suffix.length; i++) {
        byte[] other = suffix.clone();
        other[i]++;
        assertFalse(name.suffixEquals(1, other), "byte " + i + " of " + suffix.length);
      }
    }
  }
}
