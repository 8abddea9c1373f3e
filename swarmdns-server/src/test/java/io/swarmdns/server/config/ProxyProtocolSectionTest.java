package io.swarmdns.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.text.Prefix;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyProtocolSectionTest {
  @TempDir private Path directory;

  private Configuration read(String keys, String more) throws Exception {
    String yaml = "listen: {proxy-protocol: {" + keys + "}}\n" + more;
    return Configuration.read(
        Files.writeString(directory.resolve("swarmdns.yaml"), yaml), Map.of());
  }

  @Test
  void plainAndTlsListenersCanBeNamed() throws Exception {
    String tls = "tls: {enabled: true}";
    var configuration = read("addresses: [0.0.0.0, '[::]:853'], proxies: [10.0.0.0/24]", tls);
    assertEquals(
        new ProxyProtocolSection(
            List.of(new InetSocketAddress("0.0.0.0", 53), new InetSocketAddress("::", 853)),
            List.of(Prefix.parse("10.0.0.0/24"))),
        configuration.proxy());
    assertEquals(List.of("listen.proxy-protocol"), read("", tls).sectionsThatDiffer(configuration));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          addresses: [0.0.0.0] | is set without 'listen.proxy-protocol.proxies'
          proxies: [10.0.0.1] | is set without 'listen.proxy-protocol.addresses'
          addresses: [0.0.0.0], proxies: ['::/0'] | every client could claim any address
          addresses: [10.0.0.2], proxies: [10.0.0.1] | contains 10.0.0.2:53, which is not a listener
          addresses: ['0.0.0.0:853'], proxies: [10.0.0.1] | 'tls.addresses': 0.0.0.0:53, [::]:53
          """)
  void mistakesAreExplained(String keys, String expected) {
    var problems = assertThrows(ConfigurationException.class, () -> read(keys, "")).problems();
    assertEquals(1, problems.size());
    assertTrue(problems.getFirst().toString().contains(expected), problems.toString());
  }
}
