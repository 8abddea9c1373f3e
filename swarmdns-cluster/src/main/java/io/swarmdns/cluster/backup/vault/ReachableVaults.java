package io.swarmdns.cluster.backup.vault;

import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A combined view of all reachable vaults. An object that is missing or damaged on this node is
/// read from another node or from an external vault. Reachability is probed once, when the other
/// vaults are first needed. Use an instance for a single operation on a single thread.
public final class ReachableVaults implements Vault {
  private final Vault local;
  private final Supplier<Map<String, Vault>> probe;
  private final JoinedVault.Check check;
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

  private JoinedVault all() {
    return new JoinedVault(List.copyOf(byHolder().values()), check);
  }

  @Override
  public List<ObjectName> list(String start) throws IOException {
    try {
      return all().list(start);
    } catch (IOException e) {
      reachable = null; // a vault has become unreachable since the probe
      return all().list(start);
    }
  }

  @Override
  public boolean has(ObjectName name) throws IOException {
    return local.has(name) || list(name.text()).contains(name);
  }

  @Override
  public byte[] read(ObjectName name, int bytesMax) throws IOException {
    if (local.has(name)) {
      try {
        byte[] bytes = local.read(name, bytesMax);
        if (check.isGood(name, bytes)) {
          return bytes;
        }
      } catch (IOException e) {
        // The local copy is damaged or was deleted. Try all vaults, which reports any error.
      }
    }
    return all().read(name, bytesMax);
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    return local.put(name, bytes);
  }
}
