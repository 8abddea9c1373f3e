package io.swarmdns.authority.submit;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.edit.ChangesetRefused;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.ZoneId;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/// Changes replicated settings with optimistic concurrency control. The writer reads the settings,
/// computes a change, and submits the change on the condition that the affected settings are
/// unchanged. After a conflict, the writer starts again. Thread-safe; the methods block.
public record SettingsWriter(
    LeaderClient leader, GroupState state, ReplicatedLog log, SecureRandom random) {
  /// The comment that the audit log stores with every change of settings by the current call.
  public static final Context.Key<String> COMMENT = Context.keyWithDefault("swarmdns-comment", "");

  private static final int ATTEMPTS_MAX = 5;

  /// How long to wait for the outcome of a change. This is longer than the timeout of
  /// [LeaderClient].
  private static final long COMMIT_TIMEOUT_SECONDS = 30;

  /// How long to wait for this node to apply an entry that is already committed.
  private static final long APPLIED_MAX_MILLIS = 5_000;

  private static final long POLL_MILLIS = 5;

  /// The outcome of a settings change.
  public sealed interface Outcome {
    /// The change was committed, or no change was needed. This node has applied the change, unless
    /// it lags far behind.
    record Committed() implements Outcome {}

    /// The change was rejected or, if `kind` is `KIND_UNSPECIFIED`, its outcome is unknown.
    record Failed(Refused.Kind kind, String reason) implements Outcome {
      /// Returns the rejection for a request that needed an idempotent change. If the outcome is
      /// unknown, the client can retry.
      Refused retryable(ZoneId zone, String problem) {
        var known = kind == Refused.Kind.KIND_UNSPECIFIED ? Refused.Kind.NO_LEADER : kind;
        return Refusals.of(known, zone, problem + ": " + reason, "");
      }
    }
  }

  /// Commits a settings change, or throws a gRPC status exception with the reason for the failure.
  ///
  /// @param decide computes the change from the current settings; returns empty if no change is
  ///   needed
  public void change(String author, Function<Settings, Optional<SettingsChange.Builder>> decide)
      throws InterruptedException {
    change(author, decide, _ -> {});
  }

  /// Like [#change(String, Function)], for a `decide` function that has side effects.
  ///
  /// @param conflicted receives each change that was rejected because the settings had changed
  public void change(
      String author,
      Function<Settings, Optional<SettingsChange.Builder>> decide,
      Consumer<SettingsChange> conflicted)
      throws InterruptedException {
    if (tryChange(author, decide, conflicted) instanceof Outcome.Failed(var kind, var reason)) {
      throw GrpcError.of(status(kind), reason);
    }
  }

  /// Returns a `decide` function for a change that was computed from one setting. The change is
  /// omitted if that setting has changed meanwhile.
  public static Function<Settings, Optional<SettingsChange.Builder>> ifCurrent(
      Setting setting, SettingsChange.Builder change) {
    change.addExpected(setting);
    return now ->
        setting.equals(now.byKey().get(setting.getKey())) ? Optional.of(change) : Optional.empty();
  }

  /// Converts a rejection to the gRPC status exception that fails a call.
  public static StatusRuntimeException failure(Refused refused) {
    var trailers = new Metadata();
    trailers.put(
        Metadata.Key.of("swarmdns-refusal", Metadata.ASCII_STRING_MARSHALLER),
        refused.getKind().name());
    return status(refused.getKind())
        .withDescription(Refusals.text(refused))
        .withCause(refused.getKind() == Refused.Kind.GUARDED ? new ChangesetRefused(refused) : null)
        .asRuntimeException(trailers);
  }

  private static Status status(Refused.Kind kind) {
    return switch (kind) {
      case PRECONDITION, STALE, MOVING -> Status.ABORTED;
      case OVERLOADED, DISK_FULL, HEAP_FULL, TOO_LARGE -> Status.RESOURCE_EXHAUSTED;
      case INTERNAL -> Status.INTERNAL;
      case NOT_ALLOWED -> Status.PERMISSION_DENIED;
      case NO_LEADER, KIND_UNSPECIFIED, UNRECOGNIZED -> Status.UNAVAILABLE;
      case NO_SUCH_ZONE,
          ZONE_EXISTS,
          SERIAL,
          MALFORMED,
          INVALID,
          FOLLOWS_FILE,
          HAS_PRIMARY,
          GUARDED,
          NO_SUCH_SERIAL,
          OTHER_GROUP,
          EXPIRED ->
          Status.FAILED_PRECONDITION;
    };
  }

  /// Attempts a settings change and returns the outcome. If the outcome is unknown, the caller can
  /// safely call this method again with the same `decide` function.
  public Outcome tryChange(
      String author, Function<Settings, Optional<SettingsChange.Builder>> decide)
      throws InterruptedException {
    var outcome = tryChange(author, decide, _ -> {});
    if (outcome instanceof Outcome.Failed(var _, var reason)) {
      TaskMonitor.failRun("cannot change the cluster's settings: " + reason);
    }
    return outcome;
  }

  private Outcome tryChange(
      String author,
      Function<Settings, Optional<SettingsChange.Builder>> decide,
      Consumer<SettingsChange> conflicted)
      throws InterruptedException {
    Outcome last = new Outcome.Failed(Refused.Kind.STALE, "the change was not attempted");
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      var change = decide.apply(state.settings());
      if (change.isEmpty()) {
        return new Outcome.Committed();
      }
      var wanted = change.get().build();
      var request =
          wanted.toBuilder()
              .setAuthor(author)
              .setComment((wanted.getComment() + " " + COMMENT.get()).strip())
              .setRequestId(EditRequest.newId(random))
              .build();
      last = submit(request);
      if (!(last instanceof Outcome.Failed(var kind, var _)) || kind != Refused.Kind.PRECONDITION) {
        return last;
      }
      conflicted.accept(request);
      awaitApplied(log.status().committedIndex()); // catch up before the next attempt
    }
    return last;
  }

  private Outcome submit(SettingsChange change) throws InterruptedException {
    EditOutcome outcome;
    try {
      outcome = leader.change(change).get(COMMIT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      outcome = new EditOutcome.Unknown(ExceptionText.of(e));
    }
    return switch (outcome) {
      case EditOutcome.Committed(long index, var _, boolean _) -> {
        awaitApplied(index);
        yield new Outcome.Committed();
      }
      case EditOutcome.Rejected(var refused) ->
          new Outcome.Failed(refused.getKind(), Refusals.text(refused));
      case EditOutcome.NotLeader _ ->
          new Outcome.Failed(Refused.Kind.NO_LEADER, "there is currently no leader: retry later");
      case EditOutcome.Unknown(String reason) ->
          new Outcome.Failed(
              Refused.Kind.KIND_UNSPECIFIED,
              "the change may or may not have been applied ("
                  + reason
                  + "): check the current state, and retry if necessary");
    };
  }

  /// Waits for up to five seconds until this node has applied the log up to the given index. The
  /// index can also be that of an internal entry of the log, such as a membership change.
  public void awaitApplied(long index) throws InterruptedException {
    for (long left = APPLIED_MAX_MILLIS;
        left > 0 && log.status().appliedIndex() < index;
        left -= POLL_MILLIS) {
      Thread.sleep(POLL_MILLIS);
    }
  }
}
