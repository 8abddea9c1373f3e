package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.GetZoneDefaultsRequest;
import io.swarmdns.proto.ZoneDefaults;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Requests the cluster's defaults for zones when a command first needs them. Not thread-safe.
public final class ClusterZoneDefaults {
  private final CommandSession session;
  private @Nullable ZoneDefaults defaults;

  public ClusterZoneDefaults(CommandSession session) {
    this.session = session;
  }

  ZoneDefaults get() {
    if (defaults == null) {
      try {
        var request = GetZoneDefaultsRequest.getDefaultInstance();
        defaults = session.cluster().call(admin -> admin.getZoneDefaults(request));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw CommandFailure.failed("interrupted while reading the defaults for zones");
      }
    }
    return defaults;
  }

  public List<String> nameServers() {
    return get().getNameServersList();
  }
}
