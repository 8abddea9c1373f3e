package io.swarmdns.ctl.edit;

import io.swarmdns.proto.Committed;
import io.swarmdns.proto.LiveOutcome;
import io.swarmdns.proto.Refused;
import java.util.List;
import java.util.Optional;

/// How an edit has ended.
public sealed interface SubmissionResult {
  /// Durable on a majority.
  ///
  /// @param live who answers with it; empty when nobody waited for that
  record Done(Committed committed, Optional<LiveOutcome> live) implements SubmissionResult {}

  /// Durable, but until the time was up nobody told whether it is live.
  record LiveUnknown(Committed committed, String why) implements SubmissionResult {}

  /// Nothing was done.
  record Rejected(Refused refused) implements SubmissionResult {}

  /// It may have been done, or be done any moment.
  record Unknown(String why) implements SubmissionResult {}

  /// No node has heard of it.
  record NotSent(List<String> why) implements SubmissionResult {}

  /// Whether the swarm has no room, so that the next edit of many would fare no better.
  default boolean isOutOfCapacity() {
    return this instanceof Rejected(var refused)
        && (refused.getKind() == Refused.Kind.HEAP_FULL
            || refused.getKind() == Refused.Kind.DISK_FULL);
  }
}
