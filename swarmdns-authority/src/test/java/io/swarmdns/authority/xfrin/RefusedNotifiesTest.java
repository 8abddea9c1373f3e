package io.swarmdns.authority.xfrin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.xfrin.RefusedNotifies.Refusal;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RefusedNotifiesTest {
  private static final ZoneId ZONE = ZoneId.parse("a.test.");

  private Instant now = Instant.EPOCH;
  private final RefusedNotifies refusals = new RefusedNotifies(() -> now);

  private static Requester sender(int number) {
    return new Requester(InetAddress.ofLiteral("192.0.2." + number), Optional.empty());
  }

  @Test
  void aRetransmissionIsNotSentToTheOtherNodes() {
    var refusal = new Refusal(ZONE, sender(1));
    refusals.addLocal(refusal);
    assertEquals(List.of(refusal), refusals.takeUnsent());
    refusals.addLocal(refusal);
    assertEquals(List.of(), refusals.takeUnsent());
    now = now.plus(RefusedNotifies.REPEAT_INTERVAL);
    refusals.addLocal(refusal);
    assertEquals(List.of(refusal), refusals.takeUnsent());
  }

  @Test
  void aRefusalExpires() {
    refusals.add(new Refusal(ZONE, sender(1)));
    now = now.plus(RefusedNotifies.RETENTION);
    assertEquals(Map.of(sender(1), Instant.EPOCH), refusals.senders(ZONE));
    now = now.plusSeconds(1);
    assertEquals(Map.of(), refusals.senders(ZONE));
  }

  @Test
  void onlyTheNewestSendersAndZonesAreKept() {
    for (int i = 0; i <= RefusedNotifies.SENDERS_PER_ZONE_MAX; i++) {
      refusals.add(new Refusal(ZONE, sender(i)));
    }
    assertEquals(RefusedNotifies.SENDERS_PER_ZONE_MAX, refusals.senders(ZONE).size());
    assertFalse(refusals.senders(ZONE).containsKey(sender(0)));
    for (int i = 0; i < RefusedNotifies.ZONES_MAX; i++) {
      refusals.addLocal(new Refusal(ZoneId.parse("z" + i + ".test."), sender(1)));
    }
    assertEquals(Map.of(), refusals.senders(ZONE));
    assertEquals(NotifyForwarder.ZONES_MAX, refusals.takeUnsent().size());
  }

  @Test
  void theSuggestedGrantRequiresTheKeyOfASignedNotify() {
    var signed = new Requester(sender(1).address(), Optional.of(DomainName.parse("k.")));
    var reason = RefusedNotifies.reason(ZoneId.parse("a`b.test."), signed);
    assertTrue(reason.endsWith("grant notify 'a`b.test.' --from 192.0.2.1 --key k."), reason);
  }
}
