package io.swarmdns.zone.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.limit.RateLimits;
import io.swarmdns.zone.limit.RatePolicy;
import io.swarmdns.zone.limit.RateTable;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.Flags;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Verifies the parsing and the echo of the EDNS Client Subnet option (RFC 7871) in a static zone.
final class ClientSubnetTest {
  private static final String ORIGIN = "example.test.";
  private static final String WWW = "www.example.test.";
  private static final String SUBNET = "00011800cb0071";
  private static final String ZONE =
      """
      @ SOA ns hostmaster 1 3600 600 86400 300
      @ NS ns
      www A 192.0.2.2
      sub NS ns.elsewhere.test.
      """
          + "big TXT"
          + " 0123456789012345678901234567890123456789".repeat(40)
          + "\n";

  @AutoClose
  private final ResponderFixture fixture =
      new ResponderFixture(ResponderSettings.DEFAULT, ORIGIN, ZONE);

  /// @param options the data of each option in hexadecimal
  private static byte[] query(String name, int type, String... options) {
    var subnets =
        Arrays.stream(options)
            .map(hex -> new GenericEDNSOption(8, HexFormat.of().parseHex(hex)))
            .toArray(EDNSOption[]::new);
    return ResponderFixture.withOpt(
        ResponderFixture.message(name, type), new OPTRecord(1232, 0, 0, 0, subnets));
  }

  /// Fills the memory after the query with ones, which must not become part of the address.
  private byte[] send(Transport transport, byte[] query) {
    return fixture.send(transport, List.of(query), 4096, (byte) 0xff).getFirst().orElseThrow();
  }

  private static void assertEndsWithOption(String data, byte[] response) {
    String hex = HexFormat.of().formatHex(response);
    int length = data.length() / 2;
    assertTrue(hex.endsWith("%04x0008%04x%s".formatted(length + 4, length, data)), hex);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SUBNET,
        "00011700cb0070",
        "00012000cb007109",
        "00010000",
        "00020000",
        "00000000",
        "0002380020010db8000001",
        "0002800020010db8000000000000000000000001"
      })
  void aStaticAnswerRepeatsTheOptionWithScopeZero(String data) {
    for (var transport : Transport.values()) {
      byte[] response = send(transport, query(WWW, Type.A, data));
      assertEquals(Rcode.NOERROR, response[3] & 15);
      assertEquals(1, response[7]);
      assertEndsWithOption(data, response);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"none." + ORIGIN, "x.sub." + ORIGIN, "big." + ORIGIN, "other.test.", WWW})
  void responsesWithoutAnAnswerRepeatTheOption(String name) {
    var response = ResponderFixture.parse(send(Transport.UDP, query(name, Type.TXT, SUBNET)));
    var options = response.getOPT().getOptions(EDNSOption.Code.CLIENT_SUBNET);
    assertEquals("00080007" + SUBNET, HexFormat.of().formatHex(options.getFirst().toWire()));
  }

  @Test
  void aResponseHasNoOptionUnlessItsQueryHasOne() {
    send(Transport.UDP, query(WWW, Type.A, SUBNET));
    var response = ResponderFixture.parse(send(Transport.UDP, query(WWW, Type.A)));
    assertEquals(List.of(), response.getOPT().getOptions());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "000118", // shorter than the fixed fields
        "00031800cb0071", // unknown family
        "00000800cb", // an address without a family
        "00011800cb00", // too few address bytes
        "00011800cb007100", // too many address bytes
        "00011700cb0071", // a bit after the source prefix
        "00012100cb00710900", // a prefix longer than the address
        "0002810020010db800000000000000000000000100",
        "00011818cb0071", // a scope in a query
        SUBNET + " " + SUBNET
      })
  void aMalformedOptionGetsFormerrWithoutTheOption(String data) {
    for (var transport : Transport.values()) {
      var response = ResponderFixture.parse(send(transport, query(WWW, Type.A, data.split(" "))));
      assertEquals(Rcode.FORMERR, response.getRcode());
      assertEquals(List.of(), response.getOPT().getOptions());
    }
  }

  @Test
  void changingTheSubnetDoesNotEvadeTheRateLimit() {
    var limits = new RateLimits(5, 5, 5, 5, 5, 1, 24, 56, List.of());
    var limiting =
        new RateLimiting(
            limits, new RatePolicy(0, 0, RatePolicy.Mode.ENFORCE), new RateTable(1 << 10));
    var settings = new ResponderSettings(1232, new byte[0], "", "", false, 100, null, limiting);
    var subnets = IntStream.range(0, 60).mapToObj("00011800cb%02x00"::formatted).toList();
    try (var limited = new ResponderFixture(settings, ORIGIN, ZONE)) {
      var queries = subnets.stream().map(subnet -> query(WWW, Type.A, subnet)).toList();
      byte[] last = limited.send(Transport.UDP, queries).getLast().orElseThrow();
      assertTrue(ResponderFixture.parse(last).getHeader().getFlag(Flags.TC));
      assertEndsWithOption(subnets.getLast(), last);
    }
  }
}
