package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LeaderLinkTest {
  private long nanos;
  private final LeaderLink link = new LeaderLink(() -> nanos);

  private boolean isBrokenLater(boolean follows, boolean isConnected) {
    nanos += LeaderLink.CONNECT_MAX.toNanos();
    link.update(follows, isConnected);
    return link.isBroken();
  }

  @Test
  void theLinkIsBrokenWhileAFollowerStaysDisconnected() {
    assertFalse(isBrokenLater(false, false));
    assertFalse(isBrokenLater(true, false));
    assertTrue(isBrokenLater(true, false));
    assertFalse(isBrokenLater(true, true));
  }
}
