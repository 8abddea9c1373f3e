package io.swarmdns.backup.archive;

import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;

/// Distinguishes intact copies of backup objects from damaged copies. An object is verified by the
/// hash in its name, or else by its signature.
///
/// @param signer the cluster's public signing keys
public record ObjectChecks(SignerKeys signer) implements JoinedVault.Check {
  @Override
  public boolean isGood(ObjectName name, byte[] bytes) {
    try {
      StoredContents.check(name, bytes, signer);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public boolean isForeign(ObjectName name, byte[] bytes) {
    return ObjectOwner.isForeign(name, bytes, signer);
  }
}
