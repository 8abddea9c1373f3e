package io.swarmdns.transport.probe;

import io.swarmdns.zone.steer.TargetCheck;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;

/// Resolves the host name of a target.
@FunctionalInterface
public interface HostResolver {
  /// Blocks until the resolvers have answered.
  ///
  /// @return the addresses; empty if the name does not exist or has no address
  /// @throws IOException if the resolvers fail
  List<InetAddress> resolve(TargetCheck check) throws IOException;
}
