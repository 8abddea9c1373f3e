package io.swarmdns.zone.steer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.text.Prefix;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The guard is a pure function, so these tests open no socket.
class AddressGuardTest {
  private static final InetAddress NODE = InetAddress.ofLiteral("192.0.2.53");

  private static AddressGuard guard(String... allowNetworks) {
    return new AddressGuard(
        Stream.of(allowNetworks).map(Prefix::parse).toList(),
        socket ->
            socket.getAddress().equals(NODE) && AddressGuard.isControlPort(socket.getPort(), 7530));
  }

  private static List<InetAddress> addresses(String texts) {
    return Stream.of(texts.split("\\s+", -1)).map(InetAddress::ofLiteral).toList();
  }

  @Test
  void restrictedAddressesAreRefusedInEveryForm() {
    var restricted =
        """
        127.0.0.1 127.255.255.255 ::1 0.0.0.0 0.1.2.3 :: 169.254.169.254 fe80::1 febf::1 224.0.0.1
        239.255.255.255 255.255.255.255 ff02::1 100.100.100.200 168.63.129.16 fd00:ec2::254
        ::ffff:127.0.0.1 ::127.0.0.1 ::ffff:0:127.0.0.1 64:ff9b::169.254.169.254 2002:7f00:1::1\
        """;
    for (var address : addresses(restricted)) {
      assertTrue(guard().refusal(address, 80, Reach.ANY).isPresent(), address.toString());
      assertFalse(AddressGuard.isPublic(address), address.toString());
    }
  }

  @Test
  void aMappedAddressIsUnwrappedEvenIfJavaKeptItAsIpv6() throws UnknownHostException {
    byte[] bytes = HexFormat.of().parseHex("00000000000000000000ffff7f000001");
    var refusal = guard().refusal(Inet6Address.getByAddress(null, bytes, 0), 80, Reach.ANY);
    assertTrue(refusal.orElseThrow().contains("loopback"));
  }

  @Test
  void privateAddressesAreOpenOnlyToUnscopedKeys() {
    var internal =
        """
        10.0.0.1 172.16.0.0 172.31.255.255 192.168.1.1 100.64.0.1 198.19.0.1 240.0.0.1 fc00::1
        fec0::1 2001::1 64:ff9b::10.0.0.1 64:ff9b:1::1 2002:a00:1::\
        """;
    for (var address : addresses(internal)) {
      assertEquals(Optional.empty(), guard().refusal(address, 80, Reach.ANY));
      var permissive = guard("0.0.0.0/0", "::/0");
      assertTrue(permissive.refusal(address, 80, Reach.PUBLIC_ONLY).isPresent(), "" + address);
    }
  }

  @Test
  void publicAddressesAreOpenToAllKeys() {
    var open = "192.0.2.1 172.15.255.255 172.32.0.0 128.0.0.0 2001:db8::1 64:ff9b::192.0.2.1";
    for (var address : addresses(open)) {
      assertEquals(Optional.empty(), guard().refusal(address, 80, Reach.PUBLIC_ONLY));
    }
  }

  @Test
  void anAllowedNetworkOpensOnlyItsOwnAddresses() {
    var guard = guard("127.0.1.0/24");
    assertEquals(
        Optional.empty(), guard.refusal(InetAddress.ofLiteral("127.0.1.9"), 80, Reach.ANY));
    assertEquals(
        Optional.of(
            "127.0.2.9 is a loopback address; to check it, add the address to"
                + " health.allow-networks on every node"),
        guard.refusal(InetAddress.ofLiteral("127.0.2.9"), 80, Reach.ANY));
  }

  @Test
  void theControlPortsOfANodeAreRefused() {
    assertEquals(
        List.of(7530, 7595),
        Stream.of(7529, 7530, 7595, 7596)
            .filter(port -> guard().refusal(NODE, port, Reach.ANY).isPresent())
            .toList());
    assertTrue(
        guard().refusal(InetAddress.ofLiteral("64:ff9b::192.0.2.53"), 7531, Reach.ANY).isPresent());
    assertEquals(Optional.empty(), guard("192.0.2.53").refusal(NODE, 7530, Reach.ANY));
    assertTrue(guard("192.0.2.53").refusal(NODE, 7530, Reach.PUBLIC_ONLY).isPresent());
  }
}
