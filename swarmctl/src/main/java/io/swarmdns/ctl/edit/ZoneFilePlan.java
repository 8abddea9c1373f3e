package io.swarmdns.ctl.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.connect.ResponseIterator;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import java.time.Duration;
import java.util.Objects;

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
    return new ZoneFilePlan(
        header, text, ZoneChangePlan.show(session, pieces(session, header, text), text.name()));
  }

  private static ResponseIterator<PlanPiece> pieces(
      CommandSession session, ImportHeader header, ZoneFileUpload text)
      throws InterruptedException {
    Duration timeout =
        session.cluster().timeout().plus(Duration.ofMillis(text.bytes() / BYTES_PER_MILLI_MIN));
    return session.cluster().stream(admin -> text.plan(admin, header), timeout);
  }

  /// Requests the plan again without printing it, and returns the node's digest.
  public ByteString currentDigest(CommandSession session) throws InterruptedException {
    try (var pieces = pieces(session, header, text)) {
      return Objects.requireNonNullElse(pieces.next(), PlanPiece.getDefaultInstance())
          .getSummary()
          .getDigest();
    }
  }

  /// Whether the import creates a private zone.
  public boolean createsPrivateZone() {
    var summary = plan.summary();
    return summary.getZoneIsNew() && (header.getPrivate() || summary.getPrivate());
  }

  public ZoneImportCall toImport() {
    PlanSummary summary = plan.summary();
    var fixed =
        header.toBuilder()
            .clearPlannedBase()
            .clearPlannedView()
            .clearPlannedPrivate()
            .clearPlannedGuards()
            .clearPlannedSettings()
            .clearInPlan()
            .clearReportWarnings(); // The preview has shown them.
    if (summary.getZoneIsNew()) {
      fixed.setMustBeNew(true).clearExpectedSerial();
    } else {
      fixed.setExpectedSerial(summary.getFromSerial());
    }
    return new ZoneImportCall(fixed.build(), text);
  }

  /// Like [#toImport], but tolerates concurrent changes that the import would not revert, such as
  /// DHCP leases.
  public ZoneImportCall toTolerantImport() {
    var exact = toImport();
    var digest = plan.summary().getDigest();
    return digest.isEmpty() || header.hasExpectedSerial()
        ? exact
        : new ZoneImportCall(
            exact.header().toBuilder().clearExpectedSerial().setExpectedDigest(digest).build(),
            text);
  }

  /// Identifies the planned changes. For a new zone, they follow from the file and the serial.
  public ByteString digest() {
    var summary = plan.summary();
    return summary.getDigest().isEmpty()
        ? text.digest().concat(ByteString.copyFromUtf8(Integer.toString(summary.getFromSerial())))
        : summary.getDigest();
  }
}
