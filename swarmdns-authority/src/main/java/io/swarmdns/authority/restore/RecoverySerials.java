package io.swarmdns.authority.restore;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.zone.canonical.SerialChange;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.UnsignedZonemd;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Raises the serials of a placement group that is recovered from a copy which may lack
/// acknowledged changes. A secondary server that has a lost serial would otherwise stop
/// transferring the zone, and would receive a wrong IXFR once that serial is used again.
///
/// The same zones are raised as in a restore ([SerialRaiser]). The result consists of ordinary log
/// entries, so that surviving nodes and backup journals can continue from their current state.
///
/// @param cluster the cluster's settings
public record RecoverySerials(Settings cluster, Instant now) {
  /// The author of the changes in the zones' histories.
  public static final String AUTHOR = "recovery";

  private static final Logger LOG = LoggerFactory.getLogger(RecoverySerials.class);
  private static final int MARGIN = 1_000;

  /// The maximum increase of a serial. Too large an increase would compare as lower in serial
  /// arithmetic, and this limit leaves room for several recoveries.
  private static final long STEP_MAX = 1 << 28;

  /// An entry is finished at this size, which keeps the entry well below the log's limit.
  private static final int ENTRY_BYTES = 256 << 10;

  /// Returns an increase that exceeds the serials published during a period without records. These
  /// serials are assumed to have grown by at most one per second, plus 1,000. A negative period
  /// comes from a wrong clock, and hides the real one.
  public static int step(long unknownMillis) {
    return (int) Math.clamp(MARGIN + Math.abs(unknownMillis) / 1_000, MARGIN, STEP_MAX);
  }

  /// Returns the serialized log entries that raise the serials.
  ///
  /// @param group the recovered state, which must not change during the call
  public List<byte[]> entries(GroupState group) {
    var entries = new ArrayList<byte[]>();
    var batch = ChangesetBatch.newBuilder();
    int bytes = 0;
    for (var zone : group.store.current().zones()) {
      if (controlsSerial(cluster, zone.current())) {
        var changeset = raise(zone.current(), group.position().timeMillis());
        batch.addChangesets(changeset);
        bytes += changeset.getSerializedSize();
      }
      if (bytes >= ENTRY_BYTES) {
        entries.add(entry(batch));
        batch.clear();
        bytes = 0;
      }
    }
    if (bytes > 0) {
      entries.add(entry(batch));
    }
    return entries;
  }

  /// Whether the zone's serial is set by the cluster, not by a primary server or external signer.
  public static boolean controlsSerial(Settings cluster, ZoneVersion zone) {
    var id = zone.id();
    boolean isSignedExternally = zone.isSigned() && cluster.signedZone(zone.keyOwner()).isEmpty();
    return !isSignedExternally && !SnapshotStreams.hasPrimarySerial(id, cluster, cluster);
  }

  /// Returns a serial above those that a zone may have had since it had `serial`.
  ///
  /// @param knownUntilMillis the time of the last change in the recovered placement group
  public int above(int serial, long knownUntilMillis) {
    // With dated serials, a lost change may have advanced the serial to the current date.
    int today = SerialArithmetic.ofDay(LocalDate.ofInstant(now, ZoneOffset.UTC));
    int base =
        cluster.zoneDefaults().getDatedSerials() ? SerialArithmetic.higher(today, serial) : serial;
    return SerialArithmetic.raised(base, step(now.toEpochMilli() - knownUntilMillis));
  }

  private FinishedChangeset raise(ZoneVersion zone, long knownUntilMillis) {
    var result = raised(zone, above(zone.serial(), knownUntilMillis));
    return FinishedChangeset.newBuilder()
        .setAuthor(AUTHOR)
        .setSource(Source.RECOVERY)
        .setComment("serial raised above lost changes")
        .addZones(ZoneMessages.message(result))
        .build();
  }

  /// Returns the edit that gives a zone another serial, and logs the loss of a ZONEMD record.
  static ZoneResult.Edited raised(ZoneVersion zone, int serial) {
    var result = (ZoneResult.Edited) SerialChange.result(zone, serial);
    UnsignedZonemd.removalWarning(zone, result.changes()).ifPresent(LOG::warn);
    return result;
  }

  private byte[] entry(ChangesetBatch.Builder batch) {
    return entry().setChangesets(batch).build().toByteArray();
  }

  /// Returns the entry that records the recovery in the group's lineage, so that later backups
  /// supersede the former voters' backups.
  public byte[] marker() {
    return entry().setRecovery(true).build().toByteArray();
  }

  private LogEntry.Builder entry() {
    return LogEntry.newBuilder()
        .setFormat(cluster.offlineFormat())
        .setTimeMillis(now.toEpochMilli());
  }
}
