package io.swarmdns.ctl.record;

import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.input.RdataInput;
import picocli.CommandLine.Command;

/// `swarmctl record reset`.
@Command(
    name = "reset",
    description = "Drops overrides of an overlay zone, so that it inherits those records again.",
    preprocessor = ZonesOption.ZonePlaceholder.class,
    footer = {
      "",
      "In an overlay, record set, add and delete override whole RRsets, which then no longer follow"
          + " the base zone. To list the overrides, use swarmctl zone diff ZONE --view VIEW.",
      "",
      "Examples:",
      "  swarmctl record reset example.org www A --view office   # the A records of www",
      "  swarmctl record reset example.org www --view office     # all records of www"
    })
final class RecordResetCommand extends RecordEditCommand {
  @Override
  void checkRecordArguments() {
    if (hasData() || ttlArgument().isPresent()) {
      throw CommandFailure.usage("record reset applies to whole RRsets; omit the TTL and DATA");
    }
  }

  @Override
  Operation operation(RdataInput typed, OwnerState existing) {
    var key = RRsetKey.newBuilder().setOwner(typed.owner()).setType(type());
    return Operation.newBuilder().setReset(key).build();
  }
}
