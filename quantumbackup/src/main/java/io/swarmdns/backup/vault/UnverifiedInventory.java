package io.swarmdns.backup.vault;

import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Attributes all objects of a vault to one cluster, and assumes that they are intact. This serves
/// [Retention#look(OwnVault, Keeping, Contents, long)], whose caller provides no signer.
record UnverifiedInventory(
    OwnVault vault, Contents contents, List<RestorePoint> points, List<ObjectName> names)
    implements Inventory {

  /// @throws IOException if a restore point cannot be read
  static UnverifiedInventory of(OwnVault vault, Contents contents) throws IOException {
    var names = vault.list("");
    var points = new ArrayList<RestorePoint>();
    for (var name : names) {
      if (name.isPoint()) {
        points.add(
            RestorePoint.parse(name, vault.read(name, ObjectName.POINT_BYTES_MAX), contents));
      }
    }
    return new UnverifiedInventory(vault, contents, points, names);
  }

  @Override
  public List<ObjectName> segments() {
    return owned(ObjectName.JOURNALS);
  }

  @Override
  public Optional<Lineage> lineage(ObjectName segment) throws IOException {
    return Optional.of(contents.lineage(segment, vault.read(segment, ObjectName.OBJECT_BYTES_MAX)));
  }

  @Override
  public boolean isComplete(RestorePoint point) {
    return true;
  }

  @Override
  public List<ObjectName> owned(String start) {
    return names.stream().filter(name -> name.text().startsWith(start)).toList();
  }

  @Override
  public Optional<ObjectName> keyOf(ObjectName segment) throws IOException {
    return Optional.of(contents.keyOfJournal(vault.readPrefix(segment, Retention.BEGINNING_BYTES)));
  }

  @Override
  public boolean hasUnknownPoints() {
    return false;
  }

  @Override
  public boolean hasUnknownSegments() {
    return false;
  }

  @Override
  public boolean isShared() {
    return false;
  }
}
