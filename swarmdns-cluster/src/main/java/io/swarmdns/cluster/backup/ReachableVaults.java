package io.swarmdns.cluster.backup;

import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// All vaults that answer, read as one: what this node lacks, or has damaged, comes from another
/// node, or from a vault that is no node's. For one run of one thread: whether they answer is asked
/// once, when something is not here.
public final class ReachableVaults implements Vault {
  private final Vault local;
  private final Supplier<Map<String, Vault>> probe;
  private final JoinedVault.Check check;
  private @Nullable Map<String, Vault> reachable;

  /// @param local this node's
  /// @param probe all that answer now, this node's among them, each by the name of who has it
  public ReachableVaults(Vault local, Supplier<Map<String, Vault>> probe, JoinedVault.Check check) {
    this.local = local;
    this.probe = probe;
    this.check = check;
  }

  /// Each by the name of who has it.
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
      reachable = null; // one has ended since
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
        // Damaged, or gone since: the others are asked, and then tell what is wrong.
      }
    }
    return all().read(name, bytesMax);
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    return local.put(name, bytes);
  }
}
