package io.swarmdns.authority.restore;

import io.swarmdns.proto.Setting;
import io.swarmdns.proto.Succession;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.function.UnaryOperator;

/// Options for restoring zones from a backup into a new cluster. Each restored zone gets a history
/// record that documents the restore, and a new serial if the cluster controls the zone's serial.
///
/// @param timeMillis the time of the restore, in milliseconds since 1970
/// @param author the author to record in the zone histories
/// @param settings converts a setting of the former cluster for use in the new cluster
/// @param successions authenticated statements that name the new cluster's backup signing key as
///   the successor of the former cluster's key, so that backup recipients trust the new backups
public record RestoreOptions(
    Serials serials,
    long timeMillis,
    String author,
    String comment,
    List<Succession> successions,
    UnaryOperator<Setting> settings) {
  public RestoreOptions {
    successions = List.copyOf(successions);
  }

  /// Chooses the new SOA serial of each restored zone.
  @FunctionalInterface
  public interface Serials {
    /// Returns the serial that the restored zone gets.
    ///
    /// @param serial the zone's serial in the backup
    int next(ZoneId zone, int serial);
  }
}
