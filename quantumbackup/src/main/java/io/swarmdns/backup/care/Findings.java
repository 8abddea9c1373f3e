package io.swarmdns.backup.care;

import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.vault.Inventory;
import io.swarmdns.backup.vault.ListedObject;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.RestorePoint;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// The verdicts on all objects of a vault, from one inspection.
final class Findings implements Inventory {
  private final OwnVault vault;
  private final SignerKeys signer;
  private final NavigableMap<ObjectName, Verdict> verdicts;
  private final Map<ObjectName, ListedObject> listed;
  private final boolean isShared;
  private final boolean hasUnknownPoints;

  Findings(
      OwnVault vault,
      SignerKeys signer,
      NavigableMap<ObjectName, Verdict> verdicts,
      Map<ObjectName, ListedObject> listed) {
    this.vault = vault;
    this.signer = signer;
    this.verdicts = verdicts;
    this.listed = listed;
    isShared =
        !withVerdict(Verdict.Foreign.class).isEmpty()
            || !withVerdict(Verdict.Unattributed.class).isEmpty();
    hasUnknownPoints = defective().stream().anyMatch(ObjectName::isPoint);
  }

  NavigableMap<ObjectName, Verdict> verdicts() {
    return verdicts;
  }

  /// Returns the total size of all objects.
  long bytes() {
    return listed.values().stream().mapToLong(ListedObject::size).sum();
  }

  /// Returns the listed size of an object that has a verdict.
  long size(ObjectName name) {
    return Objects.requireNonNull(listed.get(name)).size();
  }

  List<ObjectName> withIoError() {
    return verdicts.keySet().stream()
        .filter(
            name -> verdicts.get(name) instanceof Verdict.Unreadable failure && failure.isIoError())
        .toList();
  }

  /// See [ListedObject#isHidden].
  boolean isHidden(ObjectName name) {
    var object = listed.get(name);
    return object != null && object.isHidden();
  }

  List<ObjectName> withVerdict(Class<? extends Verdict> type) {
    return verdicts.keySet().stream().filter(name -> type.isInstance(verdicts.get(name))).toList();
  }

  /// Returns the objects that a restore can neither use nor skip.
  List<ObjectName> defective() {
    var names = new ArrayList<>(withVerdict(Verdict.Damaged.class));
    names.addAll(withVerdict(Verdict.Unattributed.class));
    names.addAll(withVerdict(Verdict.Unreadable.class));
    return names;
  }

  /// See [VaultVerifier.Report].
  List<ObjectName> strayPoints() {
    if (!isShared) {
      return List.of();
    }
    var owners = new HashSet<String>();
    signedPoints().keySet().forEach(point -> owners.add(point.owner()));
    return defective().stream()
        .filter(name -> name.isPoint() && !name.isOfFiles() && !owners.contains(name.owner()))
        .toList();
  }

  /// Returns whether an object and all objects to which it refers are intact.
  boolean isUsable(ObjectName name) {
    var verdict = verdicts.get(name);
    return verdict != null
        && verdict.isIntact()
        && verdict.references().stream().allMatch(this::isUsable);
  }

  Map<ObjectName, Verdict.Point> signedPoints() {
    var points = new TreeMap<ObjectName, Verdict.Point>();
    verdicts.forEach((name, verdict) -> {
      if (verdict instanceof Verdict.Point point) {
        points.put(name, point);
      }
    });
    return points;
  }

  @Override
  public List<RestorePoint> points() {
    return signedPoints().values().stream().map(Verdict.Point::metadata).toList();
  }

  @Override
  public List<ObjectName> segments() {
    return withVerdict(Verdict.Segment.class).stream().filter(this::isUsable).toList();
  }

  @Override
  public Optional<Lineage> lineage(ObjectName segment) throws IOException {
    if (!(verdicts.get(segment) instanceof Verdict.Segment)) {
      throw new IOException(segment + " is not intact");
    }
    byte[] content = vault.read(segment, ObjectName.OBJECT_BYTES_MAX);
    StoredContents.check(segment, content, signer);
    return Optional.of(StoredContents.lineage(segment, content));
  }

  @Override
  public boolean isComplete(RestorePoint point) {
    return isUsable(point.name());
  }

  @Override
  public List<ObjectName> owned(String start) {
    return verdicts.keySet().stream()
        .filter(name -> name.text().startsWith(start) && isOwned(name))
        .toList();
  }

  /// The owner of a pack follows from the restore points.
  private boolean isOwned(ObjectName name) {
    var verdict = Objects.requireNonNull(verdicts.get(name));
    return name.hash().isPresent()
        || verdict.isIntact()
        || (verdict instanceof Verdict.Damaged && !isShared);
  }

  @Override
  public Optional<ObjectName> keyOf(ObjectName segment) {
    return verdicts.get(segment) instanceof Verdict.Segment(var key)
        ? Optional.of(key)
        : Optional.empty();
  }

  @Override
  public boolean hasUnknownPoints() {
    return hasUnknownPoints;
  }

  @Override
  public boolean hasUnknownSegments() {
    return defective().stream().anyMatch(name -> name.span().isPresent());
  }

  @Override
  public boolean isShared() {
    return isShared;
  }
}
