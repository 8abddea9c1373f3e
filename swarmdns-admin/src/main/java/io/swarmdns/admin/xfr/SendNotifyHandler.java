package io.swarmdns.admin.xfr;

import io.swarmdns.admin.zone.ZoneNotFound;
import io.swarmdns.authority.submit.GroupParts;
import io.swarmdns.authority.submit.ZonePlaces;
import io.swarmdns.authority.notify.Reply;
import io.swarmdns.authority.notify.Secondaries;
import io.swarmdns.authority.notify.Step;
import io.swarmdns.proto.ZoneAtSecondaries;
import io.swarmdns.proto.ZoneAtSecondary;
import io.swarmdns.zone.name.DomainName;

/// Sends something to the secondaries of one zone at once, and shows what they answer.
public record SendNotifyHandler(Secondaries secondaries, ZonePlaces places) {

  /// Blocks for some seconds where one does not answer.
  ///
  /// @param group that has the zone
  public ZoneAtSecondaries send(Step step, GroupParts group, DomainName origin) {
    int serial;
    try (var zone =
        group.store().lease(origin).orElseThrow(() -> ZoneNotFound.failure(places, origin))) {
      serial = zone.get().serial();
    }
    var shown = ZoneAtSecondaries.newBuilder().setOrigin(origin.toString()).setSerial(serial);
    secondaries
        .send(step, origin, group.number(), serial)
        .forEach((server, reply) ->
            shown.addSecondaries(toProto(reply).setAddress(server.address().toString())));
    return shown.build();
  }

  private static ZoneAtSecondary.Builder toProto(Reply reply) {
    var shown = ZoneAtSecondary.newBuilder();
    return switch (reply) {
      case Reply.Heard _ -> shown;
      case Reply.Has(int serial) -> shown.setSerial(serial);
      case Reply.Refused(String reason) -> shown.setProblem(reason);
      case Reply.Silent(String reason) -> shown.setProblem(reason);
    };
  }
}
