package io.swarmdns.ctl.zone;

import io.grpc.Deadline;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.swarm.ChangeSummaries;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.system.Plural;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Describes the small changes in a zone's history, so that a person can choose one to undo.
final class HistorySummaries {
  /// The time for all entries. Each summary takes one call.
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Deadline deadline = Deadline.after(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  private final Set<Integer> newerSerials = new HashSet<>();
  private final Map<HistoryEntry, String> summaries = new HashMap<>();
  private int unread;

  /// Reads the summary of the next older entry.
  void read(CommandSession session, String zone, HistoryEntry entry) throws InterruptedException {
    // A serial can repeat after a deletion, and a diff selects its newest occurrence.
    boolean hasDiff =
        entry.getSerial() != entry.getSerialBefore() && newerSerials.add(entry.getSerial());
    boolean isEdit = !entry.getCreated() && !entry.getDeleted() && !entry.getWholeZone();
    if (!hasDiff || !isEdit || entry.getRrsetsAuthored() == 0) {
      return;
    }
    if (deadline.isExpired()) {
      unread++;
      return;
    }
    try {
      summaries.put(
          entry,
          session
              .cluster()
              .call(admin -> ChangeSummaries.summary(admin.withDeadline(deadline), zone, entry)));
    } catch (CommandFailure e) {
      // A deleted zone has a history, but no diffs.
      unread += e.exitCode() == ExitCode.REFUSED ? 0 : 1;
    }
  }

  Optional<String> of(HistoryEntry entry) {
    return Optional.ofNullable(summaries.get(entry));
  }

  /// Returns a warning about the entries that could not be read; empty if there are none.
  String warning() {
    return unread == 0
        ? ""
        : "the records of %s could not be read within %d s; select fewer changes with --limit, or use swarmctl zone diff"
            .formatted(Plural.of(unread, "change"), TIMEOUT.toSeconds());
  }
}
