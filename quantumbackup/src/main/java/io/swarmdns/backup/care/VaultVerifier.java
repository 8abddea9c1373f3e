package io.swarmdns.backup.care;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.RestorePoint;
import io.swarmdns.backup.vault.Retention;
import io.swarmdns.backup.vault.RetentionPolicy;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Verifies, repairs and prunes one cluster's objects in a vault, without a decryption key. It
/// serves the disk of a node and external vaults alike. An instance remembers what it has read. Not
/// thread-safe.
///
/// A damaged object stays in place until a verified copy replaces it, so that a restore notices the
/// damage. An unreadable object is replaced only after a lasting I/O error ([ReadFailures]).
/// Objects that may be foreign are never overwritten.
public final class VaultVerifier {
  private final OwnVault vault;
  private final SignerKeys signer;
  private final Pace pace;
  private final Inspector inspector;
  private final ReadFailures readFailures;
  private CopySources sources;

  /// The optional steps of a run.
  public enum Step {
    /// Reads every object. Other runs compare only the names, sizes and times of the known objects.
    READ_ALL,
    /// Deletes the objects whose retention has ended.
    PRUNE
  }

  /// @param newest the newest backups that the vault must have, each with the log index up to which
  ///   its journal is saved
  /// @param isWanted selects the older restore points that the vault takes from other vaults
  /// @param policy empty while the time is in doubt; the run then deletes nothing, and takes no
  ///   older backup
  /// @param sources the other vaults, by name
  public record Task(
      Map<ObjectName, Long> newest,
      Predicate<ObjectName> isWanted,
      Optional<RetentionPolicy> policy,
      Map<String, ? extends Vault> sources,
      Set<Step> steps) {}

  /// @param damaged the objects that were found damaged or with a lasting I/O error, including
  ///   those that were repaired
  /// @param unreadable the number of objects that could not be read
  /// @param stored the objects that were copied from other vaults
  /// @param losses the backups that this vault alone cannot restore, newest first
  /// @param strayPoints in a shared vault, the defective restore points of the placement groups for
  ///   which this cluster has signed none. Each stops a restore, even after a new backup
  /// @param gaps the intact backups whose journals end before their successors
  /// @param retained the backups of all vaults that the policy keeps
  /// @param expired the other backups of all vaults
  public record Report(
      int objects,
      long bytes,
      List<ObjectName> damaged,
      int unreadable,
      List<ObjectName> stored,
      List<Loss> losses,
      List<ObjectName> strayPoints,
      List<ObjectName> gaps,
      List<RestorePoint> retained,
      List<ObjectName> expired,
      Pruning pruning) {}

  /// @param expired the restore points whose retention has ended
  /// @param deleted the number of deleted objects, or 0 after a failure
  public record Pruning(List<ObjectName> expired, int deleted, Optional<IOException> failure) {
    private static final Pruning NONE = new Pruning(List.of(), 0, Optional.empty());
  }

  /// @param signer the cluster's public signing keys
  public VaultVerifier(OwnVault vault, SignerKeys signer, Pace pace) {
    this.vault = vault;
    this.signer = signer;
    this.pace = pace;
    inspector = new Inspector(vault, signer, pace);
    readFailures = new ReadFailures(vault);
    sources = new CopySources(signer, pace);
  }

  /// Returns whether this instance was created with these arguments.
  public boolean serves(OwnVault other, SignerKeys otherSigner) {
    return vault.equals(other) && signer.equals(otherSigner);
  }

  /// Runs all steps. A failed repair does not prevent pruning, or a full vault would stay full.
  ///
  /// @throws IOException if the vault cannot be listed
  public Report run(Task task) throws IOException, InterruptedException {
    var findings = inspect(task);
    var lastingErrors = readFailures.record(findings);
    var damaged = new ArrayList<>(findings.withVerdict(Verdict.Damaged.class));
    damaged.addAll(lastingErrors);

    sources.use(task.sources);
    var repair = new Repair(vault, findings, sources, lastingErrors);
    for (var point : task.newest.keySet()) {
      var _ = repair.obtain(point);
    }
    repair.completeExisting();
    Predicate<ObjectName> isWanted = name -> task.policy.isPresent() && task.isWanted.test(name);
    var owners =
        findings.points().stream().map(point -> point.name().owner()).collect(Collectors.toSet());
    var points = repair.knownPoints(name -> isWanted.test(name) || owners.contains(name.owner()));
    var retained =
        repair.addRetained(
            points.values().stream().map(Verdict.Point::metadata).toList(),
            isWanted,
            task.policy.orElse(RetentionPolicy.KEEP_ALL));
    if (!repair.stored().isEmpty()) {
      damaged.stream().filter(repair.stored()::contains).forEach(inspector::suspect);
      findings = inspector.readChanges();
    }

    var pruning = Pruning.NONE;
    if (task.steps.contains(Step.PRUNE) && task.policy.isPresent()) {
      pruning = prune(findings, task.policy.get());
      if (pruning.deleted > 0 || pruning.failure.isPresent()) {
        findings = inspector.readChanges();
      }
    }

    var expired = points.keySet().stream().filter(name -> !retained.contains(name)).toList();
    points.putAll(findings.signedPoints());
    var analysis =
        new LossAnalysis(
            findings,
            repair,
            points,
            task.newest,
            name -> isWanted.test(name) && retained.contains(name));
    return new Report(
        findings.verdicts().size(),
        findings.bytes(),
        damaged,
        findings.withVerdict(Verdict.Unreadable.class).size(),
        List.copyOf(repair.stored()),
        analysis.losses(),
        findings.strayPoints(),
        analysis.gaps(),
        retained.stream().map(name -> Objects.requireNonNull(points.get(name)).metadata()).toList(),
        expired,
        pruning);
  }

  private Findings inspect(Task task) throws IOException, InterruptedException {
    boolean readsAll = task.steps.contains(Step.READ_ALL);
    if (readsAll) {
      sources = new CopySources(signer, pace); // The other vaults may have repaired their copies.
    }
    var first = readsAll ? inspector.readAll() : inspector.readChanges();
    // A complete read can take hours, and a read error is often transient.
    return readsAll || !first.withVerdict(Verdict.Unreadable.class).isEmpty()
        ? inspector.readChanges()
        : first;
  }

  private Pruning prune(Findings findings, RetentionPolicy policy) {
    try {
      var retention = Retention.look(vault, findings, policy);
      return new Pruning(retention.expiredPoints(), retention.apply(), Optional.empty());
    } catch (IOException e) {
      return new Pruning(List.of(), 0, Optional.of(e));
    }
  }
}
