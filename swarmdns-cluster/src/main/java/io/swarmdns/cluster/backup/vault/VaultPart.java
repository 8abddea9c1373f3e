package io.swarmdns.cluster.backup.vault;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.VaultPlace;
import java.io.IOException;
import java.util.HexFormat;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides whether a cluster writes to the top level of an external vault, or to its own part below
/// `swarms/`. Only a cluster of an earlier release uses the top level, because two clusters could
/// choose it at the same time. Thread-safe.
final class VaultPart {
  private final String name;
  private final ByteString cluster;
  private final Supplier<Settings> settings;
  private final VaultPlace place;

  // They are opened on first use, because creating an S3 client would delay the start of the node.
  private @Nullable OwnVault top;
  private @Nullable OwnVault part;

  /// The choice that holds until the settings record the place.
  private volatile @Nullable Boolean choosesTopLevel;

  /// @param name the vault's name in the settings
  VaultPart(String name, VaultPlace place, ByteString cluster, Supplier<Settings> settings) {
    this.name = name;
    this.cluster = cluster;
    this.settings = settings;
    this.place = place;
  }

  private synchronized OwnVault top() {
    if (top == null) {
      top = place.openExisting();
    }
    return top;
  }

  private synchronized OwnVault part() {
    if (part == null) {
      part = top().part(partName());
    }
    return part;
  }

  private String partName() {
    return HexFormat.of().formatHex(cluster.toByteArray());
  }

  OwnVault open() throws IOException {
    return isTopLevel() ? top() : part();
  }

  boolean isTopLevel() throws IOException {
    var recorded = settings.get().backups().vaultStates().get(name);
    if (recorded != null) {
      return recorded.getTopLevel();
    }
    var known = choosesTopLevel;
    if (known == null) {
      known = hasBackupsAtTopLevel();
      choosesTopLevel = known;
    }
    return known;
  }

  /// @throws IOException if the top level has restore points, but none can be read
  private boolean hasBackupsAtTopLevel() throws IOException {
    var vault = top();
    if (vault.parts().contains(partName())) {
      return false;
    }
    IOException failure = null;
    boolean hasRead = false;
    for (var object : vault.listAll().descendingMap().entrySet()) {
      var point = object.getKey();
      if (point.isPoint() && !object.getValue().isArchived()) {
        try {
          if (StoredContents.claims(
              point, vault.read(point, ObjectName.POINT_BYTES_MAX), cluster)) {
            return true;
          }
          hasRead = true;
        } catch (IOException e) {
          failure = e;
        }
      }
    }
    if (failure != null && !hasRead) {
      throw failure;
    }
    return false;
  }
}
