package io.swarmdns.cluster.audit;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records the changes of a placement group in the audit files, and logs the changes that were
/// submitted through this node. Every node of the group records the same entries, so the audit log
/// survives the loss of a node or tampering with one node's files.
///
/// Used only by the thread that applies log entries.
public final class AuditRecorder implements GroupState.AuditListener {
  private static final Logger LOG = LoggerFactory.getLogger(AuditRecorder.class);

  /// How long to wait after a failed write before retrying. Each retry has to read a whole file.
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  private final AuditFiles files;
  private final AuditFiles routineFiles;
  private final int group;
  private final Predicate<String> logsAuditFor;
  private final AuditLogger logger;

  /// The time until which audit entries are dropped after a disk failure. Only valid while
  /// `failing` is set.
  private long retryNanos;

  private final TaskMonitor monitor = new TaskMonitor("audit log");

  /// @param files the audit files of this group
  /// @param logsAuditFor given the name of the node through which a change was submitted, tests
  ///   whether to write the change to this node's server log
  public AuditRecorder(
      AuditFiles files, int group, Predicate<String> logsAuditFor, AuditLogger logger) {
    this.files = files;
    routineFiles = files.routine();
    this.group = group;
    this.logsAuditFor = logsAuditFor;
    this.logger = logger;
  }

  @Override
  public void onChanges(List<AuditEntry.Builder> changes) {
    var requested = new ArrayList<AuditEntry>(changes.size());
    var routine = new ArrayList<AuditEntry>();
    for (int number = 0; number < changes.size(); number++) {
      var change = changes.get(number).setGroup(group).setNumber(number).build();
      (change.getRoutine() ? routine : requested).add(change);
    }
    record(requested, files);
    record(routine, routineFiles);
  }

  private void record(List<AuditEntry> numbered, AuditFiles to) {
    if (numbered.isEmpty()) {
      return;
    }
    if (!monitor.isFailing() || System.nanoTime() - retryNanos > 0) {
      try {
        if (!to.append(numbered)) {
          return; // the node is replaying its log
        }
        monitor.succeeded();
      } catch (IOException e) {
        if (!monitor.isFailing()) {
          LOG.warn(
              "cannot write the audit log; changes are not recorded on"
                  + " this node until writing succeeds again: {}",
              ExceptionText.of(e));
        }
        monitor.failed("the last change was not recorded: " + ExceptionText.of(e));
        retryNanos = System.nanoTime() + RETRY_INTERVAL.toNanos();
      }
    }
    for (var change : numbered) {
      if (logsAuditFor.test(change.getNode())) {
        logger.log(change);
      }
    }
  }

  public Optional<TaskFailure> failure() {
    return monitor.failure();
  }
}
