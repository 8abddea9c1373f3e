package io.swarmdns.admin.xfr;

import io.swarmdns.admin.zone.ZoneNotFound;
import io.swarmdns.authority.notify.NotifyAction;
import io.swarmdns.authority.notify.NotifyService;
import io.swarmdns.authority.notify.SecondaryReply;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.ZoneAtSecondaries;
import io.swarmdns.proto.ZoneAtSecondary;
import io.swarmdns.zone.name.DomainName;

/// Sends something to the secondaries of one zone at once, and shows what they answer.
public record SendNotifyHandler(NotifyService secondaries, ZoneLocator places) {

  /// Blocks for some seconds where one does not answer.
  ///
  /// @param group that has the zone
  public ZoneAtSecondaries send(NotifyAction step, GroupContext group, DomainName origin) {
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

  private static ZoneAtSecondary.Builder toProto(SecondaryReply reply) {
    var shown = ZoneAtSecondary.newBuilder();
    return switch (reply) {
      case SecondaryReply.Acknowledged _ -> shown;
      case SecondaryReply.Serial(int serial) -> shown.setSerial(serial);
      case SecondaryReply.Refused(String reason) -> shown.setProblem(reason);
      case SecondaryReply.NoResponse(String reason) -> shown.setProblem(reason);
    };
  }
}
