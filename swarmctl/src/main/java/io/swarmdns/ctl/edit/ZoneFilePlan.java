package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanSummary;
import java.time.Duration;

/// What importing a zone file would change, and the import that changes just that: it is refused
/// when the zone is another one by then.
public record ZoneFilePlan(ImportHeader header, ZoneFileUpload text, ZoneChangePlan plan) {
  /// An upload at this pace is slow, but not hopeless.
  private static final long BYTES_PER_MILLI_MIN = 500;

  /// Asks the swarm, and shows the plan to people.
  public static ZoneFilePlan request(
      CommandSession session, ImportHeader header, ZoneFileUpload text)
      throws InterruptedException {
    Duration timeout =
        session.cluster().timeout().plus(Duration.ofMillis(text.bytes() / BYTES_PER_MILLI_MIN));
    var pieces = session.cluster().stream(admin -> text.plan(admin, header), timeout);
    return new ZoneFilePlan(header, text, ZoneChangePlan.show(session, pieces, text.name()));
  }

  public ZoneImportCall toImport() {
    PlanSummary summary = plan.summary();
    var fixed = header.toBuilder();
    if (summary.getZoneIsNew()) {
      fixed.setMustBeNew(true).clearExpectedSerial();
    } else {
      fixed.setExpectedSerial(summary.getFromSerial());
    }
    return new ZoneImportCall(fixed.build(), text);
  }
}
