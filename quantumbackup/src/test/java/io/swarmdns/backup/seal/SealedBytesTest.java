package io.swarmdns.backup.seal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SealedBytesTest {
  private static final byte[] KEY = new byte[32];
  private static final byte[] CONTEXT = "This is AAD".getBytes(StandardCharsets.UTF_8);
  private static final SegmentFormat SMALL = new SegmentFormat(64, 4);

  @ParameterizedTest
  @CsvSource({
    "java_GCM256_IV256_64, 64, 1048576",
    "cpp_GCM256_IV256_64, 64, 1048576",
    "java_rotation, 40, 4",
    "go_rotation, 40, 4",
    "java_lastSegAligned, 40, 1048576",
    "java_lastSegEmpty, 40, 1048576"
  })
  void ciphertextsOfOtherImplementationsAreDecrypted(
      String vector, int segmentBytes, long segmentsPerKey) throws IOException {
    var format = new SegmentFormat(segmentBytes, segmentsPerKey);
    assertArrayEquals(
        hex(vector + "_pt"), new SealedBytes(hex(vector + "_ct"), format, KEY, CONTEXT).readAll());
  }

  private static byte[] hex(String name) throws IOException {
    try (var in = SealedBytesTest.class.getResourceAsStream("/floe/" + name + ".txt")) {
      String text =
          new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.US_ASCII);
      return HexFormat.of().parseHex(text.strip());
    }
  }

  private static byte[] seal(byte[] plain, SegmentFormat format) throws IOException {
    var to = new ByteArrayOutputStream();
    try (var sealing = new SealingStream(to, format, KEY, CONTEXT, new SecureRandom())) {
      int half = plain.length / 2;
      sealing.write(plain, 0, half);
      sealing.write(plain, half, plain.length - half);
    }
    return to.toByteArray();
  }

  private static byte[] some(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 31, 32, 33, 64, 65, 500})
  void anyRangeCanBeDecrypted(int length) throws IOException {
    byte[] plain = some(length);
    var opened = new SealedBytes(seal(plain, SMALL), SMALL, KEY, CONTEXT);
    assertEquals(length, opened.readAll().length);
    for (int from = 0; from <= length; from += 7) {
      byte[] part = new byte[length - from];
      opened.read(from, part, 0, part.length);
      assertArrayEquals(Arrays.copyOfRange(plain, from, length), part);
    }
  }

  @Test
  void theBackupSegmentSizeRoundTrips() throws IOException {
    byte[] plain = some(100_000);
    assertArrayEquals(
        plain, new SealedBytes(seal(plain, SegmentFormat.BACKUP), KEY, CONTEXT).readAll());
  }

  @Test
  void everyFlippedByteIsNoticed() throws IOException {
    byte[] sealed = seal(some(100), SMALL);
    for (int i = 0; i < sealed.length; i++) {
      byte[] damaged = sealed.clone();
      damaged[i] ^= 1;
      assertThrows(
          SealBrokenException.class,
          () -> new SealedBytes(damaged, SMALL, KEY, CONTEXT).readAll(),
          "byte " + i);
    }
  }

  @Test
  void everyTruncationIsDetected() throws IOException {
    byte[] sealed = seal(some(100), SMALL);
    for (int length = 0; length < sealed.length; length++) {
      byte[] cut = Arrays.copyOf(sealed, length);
      assertThrows(
          SealBrokenException.class,
          () -> new SealedBytes(cut, SMALL, KEY, CONTEXT),
          "truncated to " + length + " bytes");
    }
  }

  @Test
  void segmentsInAnotherOrderAreNoticed() throws IOException {
    byte[] sealed = seal(some(100), SMALL);
    byte[] swapped = sealed.clone();
    int first = SegmentFormat.HEADER_BYTES;
    System.arraycopy(sealed, first, swapped, first + 64, 64);
    System.arraycopy(sealed, first + 64, swapped, first, 64);
    assertThrows(
        SealBrokenException.class, () -> new SealedBytes(swapped, SMALL, KEY, CONTEXT).readAll());
  }

  @Test
  void anotherKeyOrContextOpensNothing() throws IOException {
    byte[] sealed = seal(some(10), SMALL);
    byte[] other = new byte[32];
    other[31] = 1;
    assertThrows(SealBrokenException.class, () -> new SealedBytes(sealed, SMALL, other, CONTEXT));
    assertThrows(SealBrokenException.class, () -> new SealedBytes(sealed, SMALL, KEY, KEY));
  }
}
