package io.swarmdns.cluster.backup.vault;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.ObjectChecks;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies that an external vault accepts this node's writes, and shows this node the newest
/// restore point of each group, with its locks. Every node runs this check, but only one runs the
/// [VaultMaintenance], which verifies the content. One thread at a time calls [#poll].
final class VaultCheck {
  static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(VaultCheck.class);
  private static final Duration FULL_INTERVAL = Duration.ofHours(1);
  private static final Duration REQUEST_MAX = Duration.ofSeconds(40);

  /// Applies to a bucket that refuses to report its default retention.
  private static final Duration ASSUMED_LOCK = Duration.ofDays(2);

  private final ExternalVault vault;
  private final LongSupplier nanoTime;
  private final TaskMonitor access;
  private final TaskMonitor content;
  private final Set<ObjectName> verified = new HashSet<>();
  private Expected checked = Expected.NOTHING;
  private long fullCheckNanos;

  /// Stays until a restart, so that the removal of a default retention is reported.
  private Duration requiredLock = Duration.ZERO;

  private boolean isLockAssumed;
  private volatile Optional<Duration> lock = Optional.empty();
  private volatile boolean isLockUnverified;

  /// @param points the newest restore point of each group
  /// @param signer the only keys that a restore accepts by default
  /// @param requests the number of requested backups, so that `backup now` starts a check
  record Expected(Map<Integer, ObjectName> points, SignerKeys signer, int requests) {
    static final Expected NOTHING = new Expected(Map.of(), SignerKeys.getDefaultInstance(), 0);

    static Expected of(Settings settings) {
      var points = new TreeMap<Integer, ObjectName>();
      settings
          .backups()
          .savedGroups()
          .forEach(
              (group, saved) -> points.put(group, ObjectName.ofPoint(group, saved.getSequence())));
      return settings
          .backups()
          .backupSigner()
          .map(keys ->
              new Expected(
                  points,
                  keys.toBuilder().clearOtherSigners().build(),
                  settings.backupsRequested()))
          .orElse(NOTHING);
    }
  }

  VaultCheck(ExternalVault vault, LongSupplier nanoTime) {
    this.vault = vault;
    this.nanoTime = nanoTime;
    access = new TaskMonitor("check of vault " + vault.name(), nanoTime).allow(REQUEST_MAX);
    content = new TaskMonitor("backup check", nanoTime);
    fullCheckNanos = nanoTime.getAsLong();
    if (vault.place() instanceof VaultPlace.Bucket bucket && bucket.lockDays() > 0) {
      lock = Optional.of(Duration.ofDays(bucket.lockDays()));
    }
  }

  ExternalVault vault() {
    return vault;
  }

  /// Returns the period for which the vault locks new objects.
  Optional<Duration> lock() {
    return lock;
  }

  boolean isHanging() {
    return access.isHanging();
  }

  boolean isUsable() {
    return !access.isFailing() && !access.isHanging();
  }

  boolean isIncomplete() {
    return content.isFailing();
  }

  /// Runs the check if it is due. Blocks.
  void poll(Expected expected) {
    boolean isFullCheckDue =
        nanoTime.getAsLong() - fullCheckNanos >= 0 || !expected.signer().equals(checked.signer());
    if (isFullCheckDue) {
      fullCheckNanos = nanoTime.getAsLong() + FULL_INTERVAL.toNanos();
      verified.clear();
    }
    if (vault.pollSuspicion()
        || isFullCheckDue
        || access.isFailing()
        || content.isFailing()
        || !expected.equals(checked)) {
      checked = expected;
      access.run(this::check);
    }
  }

  private void check() throws IOException {
    TaskMonitor.step("a request");
    if (access.isFailing()) {
      verified.clear();
    }
    var opened = vault.open();
    opened.checkWritable();
    updateLock(opened.lockSeconds());
    vault.writeFailure().ifPresent(access::failed);
    verified.retainAll(checked.points().values());
    for (var point : checked.points().entrySet()) {
      var defect =
          verified.contains(point.getValue())
              ? Optional.<String>empty()
              : findDefect(opened, point.getValue());
      if (defect.isPresent()) {
        content.failed(
            "the newest backup of placement group %d in vault %s %s"
                .formatted(point.getKey(), vault.name(), defect.get()));
        return;
      }
      verified.add(point.getValue());
    }
    if (!checked.equals(Expected.NOTHING)) { // A node without a leader has checked no backup.
      content.succeeded();
    }
  }

  private void updateLock(long seconds) {
    if (isLockAssumed && seconds != OwnVault.UNKNOWN_LOCK) {
      isLockAssumed = false;
      lock = Optional.empty();
    }
    if (seconds > 0) {
      requiredLock = Duration.ofSeconds(seconds);
      lock = Optional.of(requiredLock);
    } else if (seconds == OwnVault.UNKNOWN_LOCK && lock.isEmpty()) {
      isLockAssumed = true;
      lock = Optional.of(ASSUMED_LOCK);
      LOG.warn(
          "{} may lock objects, so unchanged data is backed up daily; allow s3:GetBucketObjectLockConfiguration",
          vault.name());
    }
  }

  private Optional<String> findDefect(OwnVault from, ObjectName point) throws IOException {
    if (!from.lacking(List.of(point)).isEmpty()) {
      return Optional.of("is missing");
    }
    var checks = new ObjectChecks(checked.signer());
    byte[] bytes = from.read(point, ObjectName.POINT_BYTES_MAX);
    if (!checks.isGood(point, bytes)) {
      return Optional.of("has no signature that a restore would accept");
    }
    return requiredLock.isPositive() ? findUnlocked(from, point, bytes) : Optional.empty();
  }

  private Optional<String> findUnlocked(OwnVault from, ObjectName point, byte[] bytes)
      throws IOException {
    var objects = new ArrayList<>(StoredContents.point(bytes).objects());
    objects.add(point);
    for (var name : objects) {
      TaskMonitor.step("a request");
      OwnVault.LockStatus status;
      try {
        status = from.lockStatus(name);
      } catch (NoSuchFileException _) {
        return Optional.of("lacks " + name);
      }
      isLockUnverified = status == OwnVault.LockStatus.UNKNOWN;
      if (status == OwnVault.LockStatus.UNLOCKED) {
        return Optional.of(
            "has no Object Lock on "
                + name
                + "; check that the store supports locks and that the bucket has them enabled, and restart the node if you have turned them off");
      }
    }
    return Optional.empty();
  }

  Optional<Problem> warning() {
    var subject = "vault " + vault.name();
    return access
        .failure()
        .map(failure ->
            new Problem(
                ProblemKind.VAULT_UNUSABLE,
                subject
                    + " accepts no backups: "
                    + failure.cause().replaceFirst("^s3://\\S+: ", ""),
                advice()))
        .or(() ->
            content
                .failure()
                .map(failure -> new Problem(ProblemKind.VAULT_INCOMPLETE, failure.cause())))
        .or(() ->
            Optional.of(
                    new Problem(
                        ProblemKind.LOCK_UNVERIFIED,
                        subject + " does not reveal whether its backups are locked"))
                .filter(_ -> isLockUnverified))
        .map(warning -> warning.about(subject));
  }

  private String advice() {
    var remedy = ProblemKind.VAULT_UNUSABLE.remedy();
    return vault.place() instanceof VaultPlace.Bucket bucket && bucket.credentials().isPresent()
        ? remedy + ". Changes of " + bucket.credentials().get() + " need no restart"
        : remedy;
  }
}
