package io.swarmdns.transport.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HttpOptionsTest {

  private static final HttpOptions OPTIONS =
      new HttpOptions(
          List.of(),
          Optional.empty(),
          List.of(Prefix.parse("192.0.2.0/24"), Prefix.parse("2001:db8::/32")),
          List.of(Prefix.parse("10.0.0.0/8")));

  @ParameterizedTest
  @CsvSource({
    "192.0.2.1, 192.0.2.9, 192.0.2.1",
    "198.51.100.1, 192.0.2.9,",
    "10.0.0.1, '192.0.2.8, 192.0.2.9,10.1.1.1', 192.0.2.9",
    "10.0.0.1, [2001:db8::1]:443, 2001:db8::1",
    "10.0.0.1, ::ffff:192.0.2.9, 192.0.2.9",
    "10.0.0.1, localhost,"
  })
  void xForwardedForIsTrustedOnlyFromProxies(String peer, String hops, @Nullable String client) {
    var headers = new DefaultHttpHeaders().set("X-Forwarded-For", hops);
    assertEquals(
        Optional.ofNullable(client).map(Prefix::address),
        OPTIONS.client(Prefix.address(peer), headers));
  }
}
