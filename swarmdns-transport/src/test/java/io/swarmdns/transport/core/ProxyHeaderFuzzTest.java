package io.swarmdns.transport.core;

import static io.swarmdns.transport.ProxyHeaders.CLIENT_PORT;
import static io.swarmdns.transport.ProxyHeaders.DGRAM;
import static io.swarmdns.transport.ProxyHeaders.STREAM;
import static io.swarmdns.transport.ProxyHeaders.concat;
import static io.swarmdns.transport.ProxyHeaders.local;
import static io.swarmdns.transport.ProxyHeaders.padded;
import static io.swarmdns.transport.ProxyHeaders.proxy;
import static io.swarmdns.transport.ProxyHeaders.with;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.netty.buffer.Unpooled;
import io.swarmdns.testkit.cost.LinearCost;
import io.swarmdns.transport.Queries;
import io.swarmdns.transport.core.ProxyHeader.Result;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Fuzzes the parser of PROXY protocol headers. The parser must stay within its input, and must
/// accept exactly the headers that a regular expression for the format accepts.
final class ProxyHeaderFuzzTest {
  private static final ClientPrefix PROXY = new ClientPrefix(1, 2);
  private static final int PROXY_PORT = 3;
  private static final String FIXED_PART = "0d0a0d0a000d0a515549540a(20..|21[12][12])....";

  private final ProxyHeader header = new ProxyHeader();

  static List<byte[]> seeds() {
    return List.of(
        local(),
        padded(local(), 40),
        proxy(STREAM, "192.0.2.7"),
        proxy(DGRAM, "2001:db8::7"),
        concat(proxy(DGRAM, "203.0.113.200"), Queries.query(1)),
        padded(proxy(STREAM, "2001:db8::7"), 100),
        padded(proxy(STREAM, "192.0.2.7"), ProxyHeader.BYTES_MAX),
        Queries.query(1));
  }

  @MethodSource("seeds")
  @FuzzTest
  void bytesAreAHeaderOrNot(byte[] bytes) throws UnknownHostException {
    LinearCost.WIRE.check(bytes, () -> parse(bytes));
    check(bytes);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void mutatedHeadersAreParsedByTheRules(long seed) throws UnknownHostException {
    var random = new Random(seed);
    var seeds = seeds();
    var seen = EnumSet.noneOf(Result.class);
    for (int i = 0; i < 10_000; i++) {
      byte[] bytes = seeds.get(random.nextInt(seeds.size())).clone();
      for (int changes = random.nextInt(3); changes > 0; changes--) {
        bytes[random.nextInt(Math.min(bytes.length, 24))] ^= (byte) (1 << random.nextInt(8));
      }
      int length = random.nextBoolean() ? bytes.length : random.nextInt(bytes.length + 20);
      seen.add(check(Arrays.copyOf(bytes, length)));
    }
    assertEquals(EnumSet.allOf(Result.class), seen);
  }

  @Test
  void eachDefectHasItsResult() {
    byte[] valid = proxy(STREAM, "192.0.2.7");
    assertEquals(Result.VALID, parse(valid));
    assertEquals(CLIENT_PORT, header.port());
    byte[] version1 = "PROXY UNKNOWN\r\n".getBytes(StandardCharsets.US_ASCII);
    assertEquals(Result.MISSING, parse(version1));
    assertEquals(Result.OVERSIZED, parse(padded(valid, ProxyHeader.BYTES_MAX + 1)));
    assertEquals(Result.INVALID, parse(with(valid, 12, 0x31)), "version 3");
    assertEquals(Result.INVALID, parse(with(valid, 12, 0x22)), "unknown command");
    assertEquals(Result.INVALID, parse(with(valid, 13, 0x00)), "unspecified family");
    assertEquals(Result.INVALID, parse(with(valid, 13, 0x10)), "unspecified transport");
    assertEquals(Result.INVALID, parse(with(padded(valid, 232), 13, 0x31)), "Unix socket");
    assertEquals(Result.INVALID, parse(with(valid, 13, 0x21)), "too short for IPv6");
  }

  /// The buffer ends with the input, so any read beyond the input throws an exception.
  private Result parse(byte[] bytes) {
    var buffer = Unpooled.wrappedBuffer(concat(new byte[5], bytes));
    return header.parse(buffer, 5, bytes.length, PROXY.high(), PROXY.low(), PROXY_PORT);
  }

  private Result check(byte[] bytes) throws UnknownHostException {
    Result result = parse(bytes);
    String fixed = HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 16));
    assertEquals(isValid(fixed, bytes.length), result == Result.VALID, fixed);
    if (result == Result.TRUNCATED) {
      assertTrue(bytes.length < ProxyHeader.BYTES_MAX, "a stream would wait forever");
    } else if (result == Result.VALID) {
      checkClient(bytes);
      int length = header.length();
      assertEquals(declaredLength(fixed), length);
      for (int cut : new int[] {0, 11, 15, length / 2, length - 1}) {
        assertEquals(Result.TRUNCATED, parse(Arrays.copyOf(bytes, cut)), fixed);
      }
    }
    return result;
  }

  private static boolean isValid(String fixed, int available) {
    if (!fixed.matches(FIXED_PART)) {
      return false;
    }
    int needed = fixed.startsWith("20", 24) ? 16 : fixed.charAt(26) == '1' ? 28 : 52;
    int length = declaredLength(fixed);
    return length >= needed && length <= Math.min(available, ProxyHeader.BYTES_MAX);
  }

  private static int declaredLength(String fixed) {
    return 16 + HexFormat.fromHexDigits(fixed, 28, 32);
  }

  private void checkClient(byte[] bytes) throws UnknownHostException {
    boolean isLocal = bytes[12] == 0x20;
    var client = PROXY;
    int port = PROXY_PORT;
    if (!isLocal) {
      int size = bytes[13] >> 4 == 1 ? 4 : 16;
      client = ClientPrefix.of(InetAddress.getByAddress(Arrays.copyOfRange(bytes, 16, 16 + size)));
      port = ByteBuffer.wrap(bytes).getChar(16 + 2 * size);
    }
    assertEquals(client, new ClientPrefix(header.high(), header.low()));
    assertEquals(port, header.port());
    assertEquals(!isLocal && (bytes[13] & 15) == DGRAM, header.isDatagram());
  }
}
