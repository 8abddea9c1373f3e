package io.swarmdns.ctl.swarm;

import io.grpc.Status;
import io.grpc.StatusException;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.proto.AdminGrpc.AdminBlockingV2Stub;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.AuditedZone;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.system.Plural;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;

/// Describes the records that the edits in the audit log have changed. The audit log has no
/// records, so they are read from each zone's history, which the node restricts to the entries that
/// the caller may read.
public final class ChangeSummaries {
  /// The audit log must stay available while a placement group is unreachable.
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final int HISTORY_ENTRIES_MAX = 1_000;
  private static final int RRSETS_MAX = 3;
  private static final int CONCURRENT_GROUPS_MAX = 32;

  /// After these errors, an entry with only its serial is complete for this caller.
  private static final Set<Status.Code> GONE_OR_DENIED =
      Set.of(Status.Code.NOT_FOUND, Status.Code.PERMISSION_DENIED);

  private record Edit(AuditEntry entry, AuditedZone zone) {}

  private final Map<String, List<HistoryEntry>> histories = new ConcurrentHashMap<>();
  private final Map<Edit, String> summaries = new ConcurrentHashMap<>();
  private final Set<Edit> unread = ConcurrentHashMap.newKeySet();

  /// Reads the summaries of these entries, as far as the timeout allows. The placement groups are
  /// read concurrently, so that an unreachable group does not use up the time of the others.
  void read(AdminBlockingV2Stub node, List<AuditEntry> entries) {
    var admin = node.withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    var byGroup = new HashMap<Integer, List<Edit>>();
    for (var entry : entries) {
      for (var zone : entry.getZonesList()) {
        if (!entry.getRoutine() && zone.getRrsetsChanged() > 0) {
          byGroup
              .computeIfAbsent(entry.getGroup(), _ -> new ArrayList<>())
              .add(new Edit(entry, zone));
        }
      }
    }
    byGroup.values().stream()
        .gather(Gatherers.mapConcurrent(CONCURRENT_GROUPS_MAX, edits -> readGroup(admin, edits)))
        .forEach(unread::addAll);
  }

  /// Returns the edits that could not be read.
  private List<Edit> readGroup(AdminBlockingV2Stub admin, List<Edit> edits) {
    var failed = new ArrayList<Edit>();
    for (var edit : edits) {
      try {
        read(admin, edit);
      } catch (StatusException e) {
        if (GONE_OR_DENIED.contains(e.getStatus().getCode())) {
          histories.putIfAbsent(edit.zone().getOrigin(), List.of());
        } else {
          failed.add(edit);
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return edits;
      }
    }
    return failed;
  }

  /// Returns a warning about the changes whose records could not be read; empty if there are none.
  String warning() {
    if (unread.isEmpty()) {
      return "";
    }
    var zones = unread.stream().map(edit -> edit.zone().getOrigin()).distinct().sorted().toList();
    return "the records of %s are not shown, because the history of %s was not available within %d s; see swarmctl status, or select fewer changes with --zone or --limit"
        .formatted(
            Plural.of(unread.size(), "change"), Cells.abbreviate(zones), TIMEOUT.toSeconds());
  }

  /// Returns a summary such as `www A 192.0.2.1 -> 192.0.2.2`, if the change is in the history.
  Optional<String> of(AuditEntry entry, AuditedZone zone) {
    return Optional.ofNullable(summaries.get(new Edit(entry, zone)));
  }

  private void read(AdminBlockingV2Stub admin, Edit edit)
      throws StatusException, InterruptedException {
    String origin = edit.zone().getOrigin();
    var history = history(admin, origin);
    // A serial can repeat after a deletion, and GetDiff selects its newest occurrence.
    var change =
        history.stream()
            .filter(entry -> entry.getSerial() == edit.zone().getSerial())
            .findFirst()
            .filter(entry -> entry.getRequestId().equals(edit.entry().getRequestId()))
            .filter(entry -> entry.getRrsetsAuthored() > 0);
    if (change.isEmpty()) {
      return;
    }
    summaries.put(edit, summary(admin, origin, change.get()));
  }

  /// Describes the records that a change in a zone's history has changed, or counts its RRsets. The
  /// change must be the newest one with its serial.
  public static String summary(AdminBlockingV2Stub admin, String origin, HistoryEntry change)
      throws StatusException, InterruptedException {
    int count = change.getRrsetsAuthored();
    var rrsets =
        count > RRSETS_MAX
            ? List.<String>of()
            : DiffSummary.of(diff(admin, origin, change), ZoneId.parse(origin).origin());
    // The counts differ if a comment or the SOA record has changed.
    return rrsets.size() == count ? String.join(", ", rrsets) : Plural.of(count, "RRset");
  }

  private List<HistoryEntry> history(AdminBlockingV2Stub admin, String origin)
      throws StatusException {
    var history = histories.get(origin);
    if (history == null) {
      var request = HistoryRequest.newBuilder().setOrigin(origin).setPageSize(HISTORY_ENTRIES_MAX);
      history = admin.getHistory(request.build()).getEntriesList();
      histories.put(origin, history);
    }
    return history;
  }

  /// Returns no lines if the diff is incomplete.
  private static List<String> diff(AdminBlockingV2Stub admin, String origin, HistoryEntry change)
      throws StatusException, InterruptedException {
    var request =
        DiffRequest.newBuilder()
            .setOrigin(origin)
            .setFromSerial(change.getSerialBefore())
            .setToSerial(change.getSerial())
            .setWithoutWarnings(true);
    var lines = new ArrayList<String>();
    boolean isComplete = true;
    var pieces = admin.getDiff(request.build());
    for (var piece = pieces.read(); piece != null; piece = pieces.read()) {
      isComplete &= !piece.getSummary().getLinesLeftOut();
      piece.getLines().lines().forEach(lines::add);
    }
    return isComplete ? lines : List.of();
  }
}
