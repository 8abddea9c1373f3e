package io.swarmdns.cluster.backup.vault;

import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A combined view of all reachable vaults. An object that is missing or damaged on this node is
/// read from another node or from an external vault. Reachability is probed once, when the other
/// vaults are first needed. Use an instance for a single operation on a single thread.
///
/// A vault that cannot be listed is left out from then on, so that it does not block the others. An
/// object is then no longer known to be absent, and [#warnings] names the vault.
public final class ReachableVaults implements Vault {
  private final Vault local;
  private final Supplier<Map<String, Vault>> probe;
  private final JoinedVault.Check check;
  private final Map<String, String> unlisted = new TreeMap<>();
  private @Nullable Map<String, Vault> reachable;

  /// @param local this node's vault
  /// @param probe supplies the currently reachable vaults by the name of their holder, including
  ///   this node's vault
  public ReachableVaults(Vault local, Supplier<Map<String, Vault>> probe, JoinedVault.Check check) {
    this.local = local;
    this.probe = probe;
    this.check = check;
  }

  /// Returns the reachable vaults by the name of their holder.
  public Map<String, Vault> byHolder() {
    var known = reachable;
    if (known == null) {
      known = probe.get();
      reachable = known;
    }
    return known;
  }

  /// Describes each vault that was left out after an error.
  public List<String> warnings() {
    return List.copyOf(unlisted.values());
  }

  /// Verifies the result of [#read], which is a damaged copy if no vault has an intact one.
  boolean isIntact(ObjectName name, byte[] bytes) {
    return check.isGood(name, bytes);
  }

  private Map<String, Vault> working() {
    var working = new TreeMap<>(byHolder());
    working.keySet().removeAll(unlisted.keySet());
    return working;
  }

  /// @throws IOException if no vault can be listed
  @Override
  public List<ObjectName> list(String start) throws IOException {
    var names = new TreeSet<ObjectName>();
    for (var holder : working().entrySet()) {
      try {
        names.addAll(holder.getValue().list(start));
      } catch (IOException e) {
        unlisted.put(
            holder.getKey(),
            "cannot list the backups on " + holder.getKey() + ": " + ExceptionText.of(e));
      }
    }
    if (working().isEmpty()) {
      throw new IOException(String.join("; ", warnings()));
    }
    return List.copyOf(names);
  }

  @Override
  public boolean has(ObjectName name) throws IOException {
    try {
      if (local.has(name)) {
        return true;
      }
    } catch (IOException _) {
      // The listing includes the local vault, and records its error.
    }
    if (list(name.text()).contains(name)) {
      return true;
    }
    requireAllListed(name);
    return false;
  }

  @Override
  public byte[] read(ObjectName name, int bytesMax) throws IOException {
    try {
      byte[] bytes = local.read(name, bytesMax);
      if (check.isGood(name, bytes)) {
        return bytes;
      }
    } catch (IOException _) {
      // The local copy is damaged or missing. Try all vaults, which reports any error.
    }
    try {
      return new JoinedVault(List.copyOf(working().values()), check).read(name, bytesMax);
    } catch (NoSuchFileException e) {
      requireAllListed(name);
      throw e;
    }
  }

  private void requireAllListed(ObjectName name) throws IOException {
    if (!unlisted.isEmpty()) {
      throw new IOException(
          "cannot find backup object " + name + "; " + String.join("; ", warnings()));
    }
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    return local.put(name, bytes);
  }
}
