package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanSummary;
import java.time.Duration;

/// The preview of a zone file import. [#toImport] returns an import that applies exactly the
/// previewed changes. The cluster rejects that import if the zone has changed since the preview.
public record ZoneFilePlan(ImportHeader header, ZoneFileUpload text, ZoneChangePlan plan) {
  /// The slowest expected upload rate. The timeout is extended by the time that the upload takes at
  /// this rate.
  private static final long BYTES_PER_MILLI_MIN = 500;

  /// Requests the plan from the cluster and prints it.
  public static ZoneFilePlan request(
      CommandSession session, ImportHeader header, ZoneFileUpload text)
      throws InterruptedException {
    Duration timeout =
        session.cluster().timeout().plus(Duration.ofMillis(text.bytes() / BYTES_PER_MILLI_MIN));
    var pieces = session.cluster().stream(admin -> text.plan(admin, header), timeout);
    return new ZoneFilePlan(header, text, ZoneChangePlan.show(session, pieces, text.name()));
  }

  /// Whether the import creates a private zone. Older nodes report neither `$PRIVATE` nor the
  /// effects of a new zone, so the file is searched for the directive if the effects are absent.
  public boolean createsPrivateZone() {
    var summary = plan.summary();
    if (!summary.getZoneIsNew()) {
      return false;
    }
    return header.getPrivate()
        || (summary.hasEffects() ? summary.getPrivate() : text.hasPrivateDirective());
  }

  public ZoneImportCall toImport() {
    PlanSummary summary = plan.summary();
    var fixed = header.toBuilder().clearPlannedBase().clearPlannedView().clearPlannedPrivate();
    if (summary.getZoneIsNew()) {
      fixed.setMustBeNew(true).clearExpectedSerial();
    } else {
      fixed.setExpectedSerial(summary.getFromSerial());
    }
    return new ZoneImportCall(fixed.build(), text);
  }
}
