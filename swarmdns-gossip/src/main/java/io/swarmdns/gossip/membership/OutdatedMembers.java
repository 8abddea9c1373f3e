package io.swarmdns.gossip.membership;

import io.swarmdns.proto.MemberId;
import io.swarmdns.proto.MembershipRecord;
import io.swarmdns.proto.MembershipTable;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;

/// Finds the members that have not confirmed this node's current incarnation number, and may
/// therefore have outdated metadata about this node. Thread-safe.
///
/// Scalecube fetches changed metadata only once, and [FrameFilter] accepts no update from a third
/// node. After a failed fetch, only a SYNC between the same two nodes repairs the metadata. With 20
/// members, scalecube's random choice of a partner would need ten SYNC intervals on average.
final class OutdatedMembers {
  private final String selfId;

  /// This node's incarnation number in the latest table of each member, by member name.
  private final Map<String, Integer> confirmed = new ConcurrentHashMap<>();

  OutdatedMembers(MemberIdentity self) {
    selfId = self.toString();
  }

  /// Records the unfiltered table from a member's SYNC or SYNC_ACK.
  void recordTable(String member, MembershipTable table) {
    ownIncarnation(table)
        .ifPresentOrElse(number -> confirmed.put(member, number), () -> confirmed.remove(member));
  }

  /// Returns the addresses of the outdated live members in this node's own table, and forgets
  /// former members.
  List<String> addresses(MembershipTable table) {
    confirmed
        .keySet()
        .retainAll(
            table.getRecordsList().stream().map(record -> record.getMember().getName()).toList());
    var current = ownIncarnation(table);
    if (current.isEmpty()) {
      return List.of(); // This node is leaving.
    }
    return table.getRecordsList().stream()
        .filter(OutdatedMembers::isAlive)
        .map(MembershipRecord::getMember)
        .filter(member -> !member.getId().equals(selfId))
        .filter(member -> confirmed.getOrDefault(member.getName(), -1) < current.getAsInt())
        .map(MemberId::getAddress)
        .toList();
  }

  /// Considers only an ALIVE record, which scalecube stores after it has fetched the metadata.
  private OptionalInt ownIncarnation(MembershipTable table) {
    return table.getRecordsList().stream()
        .filter(record -> isAlive(record) && record.getMember().getId().equals(selfId))
        .mapToInt(MembershipRecord::getIncarnation)
        .findAny();
  }

  private static boolean isAlive(MembershipRecord record) {
    return record.getStatus() == MembershipRecord.Status.ALIVE;
  }
}
