package io.swarmdns.cluster.backup.vault;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// A read-only view of a vault that lists only the restore points and journal segments that existed
/// when [#addGroup] was called. Not thread-safe.
public final class ListedVault implements Vault {
  private final Vault vault;
  private final Set<ObjectName> names = new TreeSet<>();

  public ListedVault(Vault vault) {
    this.vault = vault;
  }

  /// Lists the objects of a placement group.
  public void addGroup(int group) throws IOException {
    // Journals come first, because a segment can depend on a point that was stored just before it.
    names.addAll(vault.list(ObjectName.journal(group)));
    names.addAll(vault.list(ObjectName.points(group)));
  }

  @Override
  public List<ObjectName> list(String start) throws IOException {
    return ObjectName.parse(start).isPresent()
        ? vault.list(start)
        : names.stream().filter(name -> name.text().startsWith(start)).toList();
  }

  @Override
  public boolean has(ObjectName name) throws IOException {
    return vault.has(name);
  }

  @Override
  public byte[] read(ObjectName name, int bytesMax) throws IOException {
    return vault.read(name, bytesMax);
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    throw new IOException("this view of a vault is read-only");
  }
}
