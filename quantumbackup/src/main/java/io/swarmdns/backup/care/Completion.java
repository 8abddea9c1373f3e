package io.swarmdns.backup.care;

import io.swarmdns.backup.archive.ObjectChecks;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.vault.CoveredJournals;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Retention;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Gets for a vault, from others, what it should have and lacks. What the swarm has not signed is
/// not taken: a point that somebody made up could take the place of a real one, which would then be
/// deleted before its time.
public final class Completion {
  private static final int POINT_BYTES_MAX = 16 << 20;
  private static final int OBJECT_BYTES_MAX = 1 << 30;

  private final DirectoryVault vault;
  private final JoinedVault others;
  private final SignerKeys signer;
  private final Pace pace;
  private final StoredContents contents = new StoredContents();

  /// @param others that may have what is missing
  /// @param signer of the swarm
  public Completion(
      DirectoryVault vault, List<? extends Vault> others, SignerKeys signer, Pace pace) {
    this.vault = vault;
    this.others = new JoinedVault(List.copyOf(others), new ObjectChecks(signer));
    this.signer = signer;
    this.pace = pace;
  }

  /// Gets what the vault's own points take, and what was put aside.
  ///
  /// @return what nobody has
  /// @throws io.swarmdns.backup.vault.VaultFullException when there is no room for it
  public List<ObjectName> mend() throws IOException, InterruptedException {
    var missing = new TreeSet<>(vault.aside());
    for (ObjectName point : vault.list(ObjectName.POINTS)) {
      missing.addAll(contents.point(vault.read(point, POINT_BYTES_MAX)).objects());
    }
    var left = new ArrayList<ObjectName>();
    for (ObjectName name : missing) { // by name, so that points come last
      if (!get(name)) {
        left.add(name);
      }
    }
    return left;
  }

  /// Gets what others have saved of a placement group before this vault was among those that keep
  /// it: the points that it would have kept, and their journals.
  ///
  /// @return how many points
  /// @throws io.swarmdns.backup.vault.VaultFullException when there is no room for it
  public int inherit(int group, Keeping keeping, long nowSeconds)
      throws IOException, InterruptedException {
    String points = ObjectName.points(group);
    var offered = new HashSet<ObjectName>();
    for (ObjectName point : offered(points)) {
      if (fetch(point).isPresent()) { // what somebody made up counts for nothing
        offered.add(point);
      }
    }
    var all = new ArrayList<>(vault.list(points));
    all.addAll(offered);
    int count = 0;
    for (ObjectName point : Retention.kept(all, keeping, nowSeconds)) {
      if (offered.contains(point) && get(point)) {
        count++;
      }
    }
    var retention = Retention.look(vault, keeping, contents, nowSeconds);
    var journals = new ArrayList<>(others.list(ObjectName.journal(group)));
    journals.removeAll(CoveredJournals.among(journals));
    for (ObjectName journal : journals) {
      if (retention.needs(journal)) {
        get(journal);
      }
    }
    return count;
  }

  private List<ObjectName> offered(String start) throws IOException {
    return others.list(start).stream().filter(name -> !vault.has(name)).toList();
  }

  /// Gets an object, and before it what it takes.
  ///
  /// @return whether it is there now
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
      return Optional.empty(); // it is not there, or damaged everywhere
    }
  }
}
