package io.swarmdns.authority.state;

import io.swarmdns.proto.Setting;
import io.swarmdns.proto.Succession;
import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.function.UnaryOperator;

/// How zones go on that come out of a backup: with other serials, and a step in their histories
/// that says so.
///
/// @param timeMillis when that is; milliseconds since 1970
/// @param author who restores them
/// @param settings makes those of the former swarm what the next one can use
/// @param successions by which recipients of former backups believe those to come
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

  /// Chooses serials.
  @FunctionalInterface
  public interface Serials {
    /// @param serial the one that the zone has in the backup
    int next(DomainName origin, int serial);
  }
}
