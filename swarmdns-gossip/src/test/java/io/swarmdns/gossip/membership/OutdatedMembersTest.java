package io.swarmdns.gossip.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.proto.MemberId;
import io.swarmdns.proto.MembershipRecord;
import io.swarmdns.proto.MembershipTable;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutdatedMembersTest {
  @Test
  void aReturningMemberMustConfirmAgain() {
    var outdated = new OutdatedMembers(identity("self"));
    var both = table("self", "peer");
    outdated.recordTable("peer", both);
    assertEquals(List.of(), outdated.addresses(both));

    assertEquals(List.of(), outdated.addresses(table("self")));

    assertEquals(List.of("peer:7531"), outdated.addresses(both));
  }

  private static MemberIdentity identity(String name) {
    return new MemberIdentity(name, "0".repeat(32), 1);
  }

  private static MembershipTable table(String... names) {
    var table = MembershipTable.newBuilder();
    for (var name : names) {
      var member =
          MemberId.newBuilder()
              .setId(identity(name).toString())
              .setName(name)
              .setAddress(name + ":7531");
      table.addRecords(
          MembershipRecord.newBuilder().setMember(member).setStatus(MembershipRecord.Status.ALIVE));
    }
    return table.build();
  }
}
