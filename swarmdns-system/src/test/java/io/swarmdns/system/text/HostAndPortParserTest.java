package io.swarmdns.system.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostAndPortParserTest {
  @ParameterizedTest
  @CsvSource({
    "ns1.example:7530, ns1.example, 7530",
    "192.0.2.1, 192.0.2.1, 53",
    "[192.0.2.1]:853, 192.0.2.1, 853",
    "[192.0.2.1], 192.0.2.1, 53",
    "[2001:db8::1]:853, 2001:db8::1, 853",
    "[2001:db8::1], 2001:db8::1, 53",
    "2001:db8::, 2001:db8::, 53"
  })
  void theHostHasNoBrackets(String text, String host, int port) {
    var address = HostAndPortParser.parse(text).orElseThrow();
    assertEquals(host, address.getHost());
    assertEquals(port, address.getPortOrDefault(53));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a:", "[::1]:", "a:65536", "a:-1", "a:domain", "[::1", "[::1]53", "[192.0.2.1]53"})
  void aMalformedAddressIsRefused(String text) {
    assertEquals(Optional.empty(), HostAndPortParser.parse(text));
  }
}
