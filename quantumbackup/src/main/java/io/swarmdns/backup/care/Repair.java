package io.swarmdns.backup.care;

import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.RestorePoint;
import io.swarmdns.backup.vault.RetainedBackups;
import io.swarmdns.backup.vault.RetentionPolicy;
import io.swarmdns.proto.Lineage;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Replaces a vault's damaged objects, and stores its missing backups and journal segments. Only
/// verified copies are stored: retention could keep a forged restore point instead of a genuine
/// one. An instance serves one run.
final class Repair {
  private static final String NO_COPY = "no other vault has an intact copy";

  /// After this many refusals of new objects, the run downloads no more of them.
  private static final int REFUSALS_MAX = 3;

  private final OwnVault vault;
  private final CopySources sources;
  private final Findings findings;
  private final Set<ObjectName> lastingErrors;
  private final Map<ObjectName, Verdict> verdicts;
  private final Set<ObjectName> stored = new LinkedHashSet<>();

  /// The reason for which each object could not be stored.
  private final Map<ObjectName, String> failures = new TreeMap<>();

  private final Set<ObjectName> refused = new HashSet<>();
  private final List<IOException> writeFailures = new ArrayList<>();

  /// @param lastingErrors the unreadable objects that may be replaced; see [ReadFailures]
  Repair(OwnVault vault, Findings findings, CopySources sources, Set<ObjectName> lastingErrors) {
    this.lastingErrors = lastingErrors;
    this.vault = vault;
    this.findings = findings;
    this.sources = sources;
    verdicts = new HashMap<>(findings.verdicts());
  }

  Set<ObjectName> stored() {
    return stored;
  }

  boolean hasLastingError(ObjectName name) {
    return lastingErrors.contains(name);
  }

  Map<ObjectName, String> failures() {
    return failures;
  }

  /// Returns the objects that another vault has supplied, but that this vault has not accepted.
  Set<ObjectName> refused() {
    return refused;
  }

  /// Completes the restore points and journal segments that the vault already has.
  void completeExisting() throws InterruptedException {
    // The descending order starts with the newest restore points, in case the vault becomes full.
    for (var name : findings.verdicts().descendingKeySet()) {
      if ((name.isPoint() || name.span().isPresent()) && !findings.isHidden(name)) {
        var _ = obtain(name);
      }
    }
  }

  /// Returns the restore points of this vault, and those that other vaults offer.
  Map<ObjectName, Verdict.Point> knownPoints(Predicate<ObjectName> isRelevant)
      throws InterruptedException {
    var points = new TreeMap<ObjectName, Verdict.Point>();
    verdicts.forEach((name, verdict) -> {
      if (verdict instanceof Verdict.Point point) {
        points.put(name, point);
      }
    });
    for (var name : sources.list(ObjectName.POINTS)) {
      if (!points.containsKey(name) && isRelevant.test(name)) {
        sources.point(name).ifPresent(point -> points.put(name, point));
      }
    }
    return points;
  }

  /// Stores the backups that the policy keeps, and the journals of all backups in the vault.
  ///
  /// @param isWanted selects the restore points that this vault should have
  /// @return the restore points that the policy keeps
  Set<ObjectName> addRetained(
      List<RestorePoint> points, Predicate<ObjectName> isWanted, RetentionPolicy policy)
      throws InterruptedException {
    var segments = new TreeSet<>(findings.segments());
    // A segment that is defective here can replace no other one.
    sources.list(ObjectName.JOURNALS).stream()
        .filter(name -> !verdicts.containsKey(name))
        .forEach(segments::add);
    var byIndex = wantedByIndex(points, isWanted);
    var incomplete = new HashSet<ObjectName>();
    while (true) {
      var retained =
          new RetainedBackups(
              points,
              point -> !incomplete.contains(point.name()),
              segments,
              this::lineage,
              policy,
              RetainedBackups.UNLOCKED);
      boolean hasNewFailure = false;
      for (var name : retained.points().descendingSet()) {
        if (isWanted.test(name) && !obtain(name)) {
          hasNewFailure |= incomplete.add(name);
        }
      }
      for (var name : List.copyOf(segments)) {
        if (retained.needs(name) && followsWantedPoint(name, byIndex) && !obtain(name)) {
          hasNewFailure |= segments.remove(name);
        }
      }
      // After a failure, the policy may keep an older backup, or the parts of a merged segment.
      if (!hasNewFailure) {
        return retained.points();
      }
    }
  }

  /// For each owner, whether this vault has or should have the restore point at each log index.
  private Map<String, NavigableMap<Long, Boolean>> wantedByIndex(
      List<RestorePoint> points, Predicate<ObjectName> isWanted) {
    var owners = new HashMap<String, NavigableMap<Long, Boolean>>();
    for (var point : points) {
      owners
          .computeIfAbsent(point.name().owner(), _ -> new TreeMap<>())
          .merge(
              point.index(),
              isIntact(point.name()) || isWanted.test(point.name()),
              Boolean::logicalOr);
    }
    return owners;
  }

  private static boolean followsWantedPoint(
      ObjectName segment, Map<String, NavigableMap<Long, Boolean>> owners) {
    var byIndex = owners.get(segment.owner());
    return byIndex != null && RetainedBackups.followsKeptPoint(segment, byIndex);
  }

  private Optional<Lineage> lineage(ObjectName segment) throws IOException {
    if (findings.verdicts().containsKey(segment)) {
      return findings.lineage(segment);
    }
    try {
      var copy = sources.fetch(segment).orElseThrow(() -> new IOException(NO_COPY));
      return Optional.of(StoredContents.lineage(segment, copy.bytes()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /// Makes an object usable, after the objects to which it refers.
  ///
  /// @return whether the vault now has all these objects intact
  boolean obtain(ObjectName name) throws InterruptedException {
    var verdict = verdicts.get(name);
    if (verdict != null && verdict.isIntact()) {
      boolean isComplete = obtainAll(verdict.references());
      if (findings.isHidden(name)
          && !stored.contains(name)
          && writeFailures.size() < REFUSALS_MAX) {
        reveal(name);
      }
      return isComplete;
    }
    boolean isProtected =
        verdict instanceof Verdict.Foreign
            || verdict instanceof Verdict.Unattributed
            || (verdict instanceof Verdict.Unreadable && !hasLastingError(name));
    if (isProtected || failures.containsKey(name)) {
      return false;
    }
    if (verdict == null && writeFailures.size() >= REFUSALS_MAX) {
      return refuse(name, writeFailures.getLast());
    }
    var copy = sources.fetch(name);
    if (copy.isEmpty() && verdict != null) {
      copy = sources.fetchEarlier(vault, name);
    }
    if (copy.isEmpty()) {
      failures.put(name, NO_COPY);
      return false;
    }
    if (verdict instanceof Verdict.Unreadable && mayHaveOtherWriter(name, copy.get())) {
      failures.put(name, "it may belong to another cluster (repair or delete it by hand)");
      return false;
    }
    var references = copy.get().verdict().references();
    // The packs of a backup that cannot be completed would be deleted and downloaded again every
    // day.
    var unavailable =
        references.stream()
            .filter(other -> !isIntact(other) && !sources.mayHave(other))
            .findFirst();
    if (verdict == null && unavailable.isPresent()) {
      failures.put(name, "no vault has an intact copy of " + unavailable.get());
      return false;
    }
    boolean isComplete = obtainAll(references);
    if (verdict == null && !isComplete) {
      var missing = references.stream().filter(other -> !isIntact(other)).findFirst().orElseThrow();
      failures.put(
          name,
          missing + " cannot be stored: " + failures.getOrDefault(missing, "it is unreadable"));
      if (references.stream().noneMatch(this::hasNoCopy)) {
        refused.add(name);
      }
      return false;
    }
    return store(name, copy.get()) && isComplete;
  }

  /// A hash in the name determines the content. Any other name can also be used by another cluster,
  /// or by a clone of this one.
  private boolean mayHaveOtherWriter(ObjectName unreadable, CopySources.Copy copy) {
    return unreadable.hash().isEmpty()
        && (findings.isShared() || findings.size(unreadable) != copy.bytes().length);
  }

  /// Stores a deleted object again. A restore can read its earlier version, but a copy of the
  /// bucket or a lifecycle rule would lose it.
  private void reveal(ObjectName name) throws InterruptedException {
    var copy = sources.fetch(name);
    try {
      var _ =
          vault.put(
              name,
              copy.isPresent()
                  ? copy.get().bytes()
                  : vault.read(name, ObjectName.OBJECT_BYTES_MAX));
      stored.add(name);
    } catch (IOException e) {
      writeFailures.add(e);
    }
  }

  private boolean hasNoCopy(ObjectName name) {
    return NO_COPY.equals(failures.get(name));
  }

  private boolean isIntact(ObjectName name) {
    var verdict = verdicts.get(name);
    return verdict != null && verdict.isIntact();
  }

  private boolean obtainAll(List<ObjectName> names) throws InterruptedException {
    boolean isComplete = true;
    for (var name : names) {
      isComplete &= obtain(name);
    }
    return isComplete;
  }

  private boolean store(ObjectName name, CopySources.Copy copy) {
    try {
      if (verdicts.containsKey(name)) {
        vault.replace(name, copy.bytes());
      } else {
        var _ = vault.put(name, copy.bytes());
      }
      verdicts.put(name, copy.verdict());
      stored.add(name);
      return true;
    } catch (IOException e) {
      if (!verdicts.containsKey(name)) {
        writeFailures.add(e);
      }
      return refuse(name, e);
    }
  }

  private boolean refuse(ObjectName name, IOException cause) {
    failures.put(name, "the vault has refused an intact copy: " + ExceptionText.of(cause));
    refused.add(name);
    return false;
  }
}
