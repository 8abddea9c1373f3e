package io.swarmdns.zone.text;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/// A file, and how it looked just before it was read: enough to tell later whether it has changed.
///
/// Size and time of writing do not tell: a deployment may give all files the same time, and a file
/// system may use the inode of a deleted file for the next one. The time of change (ctime) does,
/// since only the kernel sets it. Where a file system keeps none, the content decides.
///
/// @param path the file as named, symbolic links not resolved: a link that points elsewhere now is
///   a change
/// @param sizeBytes its size; -1 when it could not be read, so that its appearance is a change
/// @param changeTime when it was last changed
/// @param identity its inode, or where that and the time do not tell, a digest of its content. Not
///   the device: its number may be another one after a restart of the machine
public record SourceFile(Path path, long sizeBytes, FileTime changeTime, String identity) {
  private static final FileTime NEVER = FileTime.fromMillis(0);

  /// The kernel's time for files goes on in steps of up to this (with 100 ticks a second). Since
  /// Linux 6.13 it does so only for files that nobody looks at.
  private static final Duration CLOCK_STEP = Duration.ofMillis(10);

  /// How the file looks now; never fails.
  public static SourceFile look(Path path) {
    try {
      return FileStatus.of(path).looks();
    } catch (IOException e) {
      return new SourceFile(path, -1, NEVER, "");
    }
  }

  /// Whether the file looks different now.
  public boolean changed() {
    return !equals(look(path));
  }

  /// Waits until whatever is written to the file from now on changes how it looks: a few
  /// milliseconds if it was changed a moment ago. To be called before it is read.
  void awaitClockStep() {
    LockSupport.parkNanos(untilClockStep(Instant.now()).toNanos());
  }

  /// The time that [#awaitClockStep] waits.
  Duration untilClockStep(Instant now) {
    var age = Duration.between(changeTime.toInstant(), now);
    // A change time in the future comes from the clock of another machine.
    return age.isNegative() || age.compareTo(CLOCK_STEP) >= 0
        ? Duration.ZERO
        : CLOCK_STEP.minus(age);
  }
}
