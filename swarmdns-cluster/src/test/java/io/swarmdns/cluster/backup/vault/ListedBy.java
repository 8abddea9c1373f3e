package io.swarmdns.cluster.backup.vault;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import java.io.IOException;
import java.util.List;

/// A vault whose listings a test supplies.
public record ListedBy(Vault vault, Lister lister) implements Vault {
  @FunctionalInterface
  public interface Lister {
    List<ObjectName> list(String start) throws IOException;
  }

  @Override
  public List<ObjectName> list(String start) throws IOException {
    return lister.list(start);
  }

  @Override
  public boolean has(ObjectName name) throws IOException {
    return list(name.text()).contains(name);
  }

  @Override
  public byte[] read(ObjectName name, int bytesMax) throws IOException {
    return vault.read(name, bytesMax);
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    return vault.put(name, bytes);
  }
}
