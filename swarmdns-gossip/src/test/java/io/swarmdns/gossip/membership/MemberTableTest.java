package io.swarmdns.gossip.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.gossip.membership.MembershipListener.Departure;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Phase;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class MemberTableTest {

  private static Member draining(long boot) {
    var metadata = NodeMetadata.newBuilder().setPhase(Phase.DRAINING).build();
    return new Member("n3", "e", boot, new HostPort("127.0.0.1", 1), metadata, Instant.EPOCH);
  }

  @ParameterizedTest
  @EnumSource(Departure.class)
  void lateMetadataIsIgnoredOnlyAfterAGracefulLeave(Departure why) {
    var table = new MemberTable();
    table.put(draining(1));
    table.remove("n3", 1, why);

    assertEquals(why == Departure.LEAVING, table.hasAlreadyLeft(draining(1)));
    assertFalse(table.hasAlreadyLeft(draining(2)));
  }
}
