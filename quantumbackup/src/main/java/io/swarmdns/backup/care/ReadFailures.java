package io.swarmdns.backup.care;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Distinguishes an object with a lasting I/O error, such as a bad sector, from a transient error
/// and from an outage of the whole vault. Not thread-safe.
final class ReadFailures {
  /// The number of consecutive runs after which an error is considered lasting.
  static final int RUNS_MIN = 3;

  private final OwnVault vault;
  private final Map<ObjectName, Integer> failedRuns = new HashMap<>();

  ReadFailures(OwnVault vault) {
    this.vault = vault;
  }

  /// Records the findings of one run, and returns the objects with a lasting error.
  Set<ObjectName> record(Findings findings) {
    var failing = findings.withIoError();
    if (!failing.isEmpty() && !canReadAnotherObject(findings)) {
      failing = List.of();
    }
    failedRuns.keySet().retainAll(Set.copyOf(failing));
    failing.forEach(name -> failedRuns.merge(name, 1, Integer::sum));
    return failing.stream()
        .filter(name -> failedRuns.getOrDefault(name, 0) >= RUNS_MIN)
        .collect(Collectors.toSet());
  }

  /// The verdicts on intact objects can be older than an outage, so one object is read again.
  private boolean canReadAnotherObject(Findings findings) {
    var smallest =
        findings.verdicts().entrySet().stream()
            .filter(object -> object.getValue().isIntact())
            .map(Map.Entry::getKey)
            .min(Comparator.comparingLong(findings::size));
    try {
      return smallest.isPresent()
          && vault.read(smallest.get(), ObjectName.OBJECT_BYTES_MAX).length > 0;
    } catch (IOException _) {
      return false;
    }
  }
}
