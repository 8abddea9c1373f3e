package io.swarmdns.backup.care;

import io.swarmdns.backup.vault.DamagedObjectException;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Fetches verified copies of objects from other vaults, and from the earlier versions that a
/// bucket keeps. It remembers the verified restore points, and the copies that are damaged or
/// foreign, so that they are not downloaded again. Not thread-safe.
final class CopySources {
  /// Stands for the vault under repair. No other vault has an empty name.
  private static final String TARGET = "";

  private final SignerKeys signer;
  private final Pace pace;
  private final Map<ObjectName, Verdict.Point> points = new HashMap<>();
  private final Set<Location> rejected = new HashSet<>();
  private final Map<String, Vault> vaults = new LinkedHashMap<>();

  private record Location(String vault, ObjectName name) {}

  /// An intact object of this cluster.
  @SuppressWarnings("ArrayRecordComponent") // The bytes are passed on once, and never compared.
  record Copy(byte[] bytes, Verdict verdict) {}

  CopySources(SignerKeys signer, Pace pace) {
    this.signer = signer;
    this.pace = pace;
  }

  /// Sets the vaults for the following calls, by name.
  void use(Map<String, ? extends Vault> reachable) {
    vaults.clear();
    vaults.putAll(reachable);
  }

  /// Lists the objects that any vault offers. A vault that fails offers nothing, and reports that
  /// failure itself.
  NavigableSet<ObjectName> list(String start) {
    var names = new TreeSet<ObjectName>();
    vaults.forEach((source, vault) -> {
      try {
        vault.list(start).stream()
            .filter(name -> !rejected.contains(new Location(source, name)))
            .forEach(names::add);
      } catch (IOException _) {
        // The other vaults can still supply their objects.
      }
    });
    return names;
  }

  /// Returns whether a vault may have an intact copy, without downloading the copy.
  boolean mayHave(ObjectName name) {
    for (var source : vaults.entrySet()) {
      try {
        if (!rejected.contains(new Location(source.getKey(), name))
            && source.getValue().lacking(List.of(name)).isEmpty()) {
          return true;
        }
      } catch (IOException _) {
        // A vault that fails now could not supply the copy either.
      }
    }
    return false;
  }

  Optional<Verdict.Point> point(ObjectName name) throws InterruptedException {
    if (!points.containsKey(name)) {
      fetch(name).ifPresent(copy -> points.put(name, (Verdict.Point) copy.verdict));
    }
    return Optional.ofNullable(points.get(name));
  }

  /// Returns an empty result if no vault can supply an intact copy now.
  Optional<Copy> fetch(ObjectName name) throws InterruptedException {
    for (var source : vaults.entrySet()) {
      var location = new Location(source.getKey(), name);
      if (rejected.contains(location)) {
        continue;
      }
      try {
        var copy = readCurrent(source.getValue(), name);
        if (copy.isEmpty()) {
          copy = readEarlier(source.getValue(), location);
        }
        if (copy.isPresent()) {
          return copy;
        }
      } catch (IOException _) {
        // The next run tries this vault again.
      }
    }
    return Optional.empty();
  }

  /// Returns an intact earlier version of a defective object in the vault under repair.
  Optional<Copy> fetchEarlier(Vault target, ObjectName name) throws InterruptedException {
    var location = new Location(TARGET, name);
    try {
      return rejected.contains(location) ? Optional.empty() : readEarlier(target, location);
    } catch (IOException _) {
      return Optional.empty(); // The next run tries again.
    }
  }

  /// Returns an empty result if the object is damaged or foreign.
  private Optional<Copy> readCurrent(Vault vault, ObjectName name)
      throws IOException, InterruptedException {
    try {
      return verify(name, vault.read(name, ObjectName.OBJECT_BYTES_MAX));
    } catch (DamagedObjectException _) {
      return Optional.empty();
    }
  }

  /// This is the last attempt for a location, which is rejected if it has no intact version.
  private Optional<Copy> readEarlier(Vault vault, Location location)
      throws IOException, InterruptedException {
    var intact =
        vault.readEarlierVersion(
            location.name,
            ObjectName.OBJECT_BYTES_MAX,
            bytes -> Verdict.of(location.name, bytes, signer).isIntact());
    if (intact.isEmpty()) {
      rejected.add(location);
      return Optional.empty();
    }
    return verify(location.name, intact.get());
  }

  private Optional<Copy> verify(ObjectName name, byte[] bytes) throws InterruptedException {
    pace.take(bytes.length);
    var verdict = Verdict.of(name, bytes, signer);
    return verdict.isIntact() ? Optional.of(new Copy(bytes, verdict)) : Optional.empty();
  }
}
