package io.swarmdns.backup.care;

import io.swarmdns.backup.archive.ObjectChecks;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.vault.BackupAges;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.RetainedBackups;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.Internal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Fetches a vault's missing objects from other vaults.
///
/// Objects that fail verification are rejected. If a forged restore point were accepted, the
/// retention policy could keep the forgery and delete a genuine restore point too early.
public final class Completion {
  private static final int OBJECT_BYTES_MAX = 1 << 30;

  private final DirectoryVault vault;
  private final JoinedVault others;
  private final SignerKeys signer;
  private final Pace pace;
  private final StoredContents contents = new StoredContents();

  /// Prepares to complete `vault`.
  ///
  /// @param others the vaults that may have the missing objects
  /// @param signer the cluster's public signing keys
  public Completion(
      DirectoryVault vault, List<? extends Vault> others, SignerKeys signer, Pace pace) {
    this.vault = vault;
    this.others = new JoinedVault(List.copyOf(others), new ObjectChecks(signer));
    this.signer = signer;
    this.pace = pace;
  }

  /// Fetches the missing objects that the vault's restore points refer to, and replacements for
  /// quarantined objects.
  ///
  /// @return the objects that no other vault could provide
  /// @throws io.swarmdns.backup.vault.VaultFullException if the vault has no space for the objects
  public List<ObjectName> mend() throws IOException, InterruptedException {
    var missing = new TreeSet<>(vault.aside());
    for (ObjectName point : vault.list(ObjectName.POINTS)) {
      missing.addAll(contents.point(vault.read(point, ObjectName.POINT_BYTES_MAX)).objects());
    }
    var left = new ArrayList<ObjectName>();
    for (ObjectName name : missing) { // in name order, so restore points come last
      if (!get(name)) {
        left.add(name);
      }
    }
    return left;
  }

  /// Fetches a placement group's older backups, which were made before this vault began to receive
  /// that group's backups. Fetches only the restore points that the retention policy keeps, and
  /// their journal segments.
  ///
  /// @return the number of restore points fetched
  /// @throws io.swarmdns.backup.vault.VaultFullException if the vault has no space for the objects
  public int inherit(int group, Keeping keeping, long nowSeconds)
      throws IOException, InterruptedException {
    return inherit(group, keeping, BackupAges.byCalendar(nowSeconds));
  }

  @Internal
  public int inherit(int group, Keeping keeping, BackupAges ages)
      throws IOException, InterruptedException {
    String points = ObjectName.points(group);
    var offered = new HashSet<ObjectName>();
    for (ObjectName point : offered(points)) {
      if (fetch(point).isPresent()) { // ignore forged restore points
        offered.add(point);
      }
    }
    var all = new ArrayList<>(vault.list(points));
    all.addAll(offered);
    var joined = new JoinedVault(List.of(vault, others), others.check());
    var retained = new RetainedBackups(joined, all, contents, keeping, ages, Long.MAX_VALUE);
    int count = 0;
    for (ObjectName point : retained.points()) {
      if (offered.contains(point) && get(point)) {
        count++;
      }
    }
    for (ObjectName journal : others.list(ObjectName.journal(group))) {
      if (retained.needs(journal)) {
        get(journal);
      }
    }
    return count;
  }

  private List<ObjectName> offered(String start) throws IOException {
    return others.list(start).stream().filter(name -> !vault.has(name)).toList();
  }

  /// Fetches an object, after first fetching the objects that it refers to.
  ///
  /// @return whether the vault now has the object
  private boolean get(ObjectName name) throws IOException, InterruptedException {
    if (vault.has(name)) {
      return true;
    }
    var bytes = fetch(name);
    if (bytes.isEmpty()) {
      return false;
    }
    for (ObjectName taken : referencedBy(name, bytes.get())) {
      if (!get(taken)) {
        return false;
      }
    }
    vault.put(name, bytes.get());
    return true;
  }

  private List<ObjectName> referencedBy(ObjectName name, byte[] bytes) throws IOException {
    if (name.isPoint()) {
      return contents.point(bytes).objects();
    }
    return name.span().isPresent() ? List.of(contents.keyOfJournal(bytes)) : List.of();
  }

  private Optional<byte[]> fetch(ObjectName name) throws InterruptedException {
    try {
      byte[] bytes = others.read(name, OBJECT_BYTES_MAX);
      pace.take(bytes.length);
      StoredContents.check(name, bytes, signer);
      return Optional.of(bytes);
    } catch (IOException e) {
      return Optional.empty(); // every copy is missing or damaged
    }
  }
}
