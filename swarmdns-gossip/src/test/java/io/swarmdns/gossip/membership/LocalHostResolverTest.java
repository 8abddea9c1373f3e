package io.swarmdns.gossip.membership;

import static org.junit.jupiter.api.Assertions.assertSame;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class LocalHostResolverTest {
  @Test
  void theLocalHostIsFoundWithoutTheSystemsResolver() throws Exception {
    // The system's resolver would create another object, even for the same address.
    assertSame(InetAddress.getLoopbackAddress(), InetAddress.getLocalHost());
  }
}
