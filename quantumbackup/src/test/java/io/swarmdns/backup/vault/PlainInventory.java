package io.swarmdns.backup.vault;

import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The intact objects of one cluster, in a simplified format without signatures. A restore point
/// consists of its log index and the names of the objects that it references, one per line. A
/// journal segment contains the name of its key.
final class PlainInventory implements Inventory {
  private final Vault vault;
  private final LineageFormat lineages;
  private final List<ObjectName> names;
  private final List<RestorePoint> points = new ArrayList<>();

  /// Derives the lineage of an object from its text.
  @FunctionalInterface
  interface LineageFormat {
    Lineage read(ObjectName name, String text) throws IOException;
  }

  PlainInventory(Vault vault) throws IOException {
    this(vault, (_, _) -> Lineage.getDefaultInstance());
  }

  PlainInventory(Vault vault, LineageFormat lineages) throws IOException {
    this.vault = vault;
    this.lineages = lineages;
    names = vault.list("");
    for (var name : vault.list(ObjectName.POINTS)) {
      var text = text(vault, name);
      long index = Long.parseLong(text.lines().findFirst().orElseThrow());
      var objects = text.lines().skip(1).map(ObjectName::new).toList();
      points.add(
          new RestorePoint(name, index, lineages.read(name, text), PointDates.NONE, objects));
    }
  }

  private static String text(Vault vault, ObjectName name) throws IOException {
    return new String(vault.read(name, ObjectName.POINT_BYTES_MAX), StandardCharsets.UTF_8);
  }

  @Override
  public List<RestorePoint> points() {
    return points;
  }

  @Override
  public List<ObjectName> segments() {
    return owned(ObjectName.JOURNALS);
  }

  @Override
  public Optional<Lineage> lineage(ObjectName segment) throws IOException {
    return Optional.of(lineages.read(segment, text(vault, segment)));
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
    return Optional.of(new ObjectName(text(vault, segment)));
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
