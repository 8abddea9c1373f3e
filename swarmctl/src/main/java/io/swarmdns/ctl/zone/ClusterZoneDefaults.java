package io.swarmdns.ctl.zone;

import io.grpc.Status;
import io.grpc.StatusException;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.AdminGrpc.AdminBlockingV2Stub;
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
        defaults = session.cluster().call(ClusterZoneDefaults::request);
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

  private static ZoneDefaults request(AdminBlockingV2Stub admin) throws StatusException {
    try {
      return admin.getZoneDefaults(GetZoneDefaultsRequest.getDefaultInstance());
    } catch (StatusException e) {
      if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
        throw e;
      }
      return ZoneDefaults.getDefaultInstance(); // The first release has no defaults.
    }
  }
}
