package io.swarmdns.authority.sim;

import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.raft.log.ForwardingLog;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/// Throws exceptions and errors from the editor's collaborators, at every stage of a change.
final class EditorFaults {
  enum Stage {
    LEADERSHIP("Editor.begin", 3),
    ORDERING("EditPreparer.needsEmptyPipeline", 2),
    AGE_CHECK("EditPreparer.checkAge", 40),
    TRANSLATION("RequestTranslator.translate", 100),
    PRECONDITIONS("RequestTranslator.preconditions", 3),
    SIGNING("ProposedVersions.propose", 30),
    SERIAL("ProposedVersions.propose", 30),
    VALIDATION("ProposedVersions.propose", 20),
    ENCODING("RequestTranslator.toLogMessage", 15),
    ENTRY_TIME("Editor.nextTimeMillis", 40),
    ENTRY_FORMAT("Editor.format", 40),
    APPEND("Editor.propose", 40),
    CONFIRMATION("RejectionQueue.confirm", 20);

    /// The method that is on the stack during this stage.
    private final String method;

    /// One call in this many fails.
    private final int oneIn;

    Stage(String method, int oneIn) {
      this.method = method;
      this.oneIn = oneIn;
    }
  }

  private final SplittableRandom random;
  private final Set<Stage> fired = EnumSet.noneOf(Stage.class);
  private final boolean enabled;
  private boolean active;

  private EditorFaults(long seed, boolean enabled) {
    random = new SplittableRandom(seed);
    this.enabled = enabled;
  }

  static EditorFaults none() {
    return new EditorFaults(0, false);
  }

  static EditorFaults of(long seed) {
    return new EditorFaults(seed, true);
  }

  boolean isEnabled() {
    return enabled;
  }

  void start() {
    active = enabled;
  }

  void stop() {
    active = false;
  }

  /// The stages in which a fault has been injected.
  Set<Stage> fired() {
    return fired;
  }

  /// Randomly throws an exception or error if the caller is in one of these stages.
  void at(Stage... stages) {
    for (var stage : stages) {
      if (active && random.nextInt(stage.oneIn) == 0 && isOnStack(stage.method)) {
        fired.add(stage);
        if (random.nextInt(4) == 0) {
          throw new StackOverflowError("injected at " + stage);
        }
        throw new IllegalArgumentException("injected at " + stage);
      }
    }
  }

  private static boolean isOnStack(String method) {
    return StackWalker.getInstance()
        .walk(frames ->
            frames.anyMatch(frame ->
                (frame.getClassName() + "." + frame.getMethodName()).endsWith("." + method)));
  }

  void injectInto(ZoneStore store, GroupState state) {
    if (!enabled) {
      return;
    }
    store.signBy(_ -> {
      at(Stage.SIGNING);
      return Optional.empty();
    });
    store.serials(last -> {
      at(Stage.SERIAL);
      return SerialArithmetic.next(last);
    });
    state.setClusterSettings(() -> {
      at(Stage.ORDERING, Stage.TRANSLATION, Stage.PRECONDITIONS);
      return state.settings();
    });
    state.setZoneFiles(
        new GroupContents.ZoneFiles(
            "",
            _ -> {
              at(Stage.ENCODING);
              return false;
            }));
  }

  InstantSource clock(InstantSource clock) {
    return () -> {
      at(Stage.AGE_CHECK, Stage.ENTRY_TIME);
      return clock.instant();
    };
  }

  ZoneValidator validator(ZoneValidator validator) {
    return new ZoneValidator() {
      @Override
      public List<EditError> errors(ZoneVersion version) {
        at(Stage.VALIDATION);
        return validator.errors(version);
      }

      @Override
      public List<EditError> errorsAt(ZoneVersion version, List<DomainName> edited) {
        at(Stage.VALIDATION);
        return validator.errorsAt(version, edited);
      }

      @Override
      public List<EditError> unsignedBy(
          ZoneVersion before, ZoneVersion after, List<RRsetChange> edited) {
        return validator.unsignedBy(before, after, edited);
      }
    };
  }

  ReplicatedLog log(ReplicatedLog log) {
    return new ForwardingLog() {
      @Override
      public ReplicatedLog log() {
        return log;
      }

      @Override
      public CompletableFuture<Long> propose(byte[] entry) {
        at(Stage.APPEND);
        return log.propose(entry);
      }

      @Override
      public CompletableFuture<Void> broadcastCommit() {
        at(Stage.CONFIRMATION);
        return log.broadcastCommit();
      }
    };
  }
}
