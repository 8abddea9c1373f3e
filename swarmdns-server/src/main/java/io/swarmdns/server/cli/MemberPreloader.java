package io.swarmdns.server.cli;

import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.channel.ChannelTls;
import io.swarmdns.proto.Setting;
import java.lang.management.ManagementFactory;

/// Initializes the libraries that a cluster member needs for its identity, its logs and TLS, while
/// the main thread creates the node and reads the zones.
final class MemberPreloader {
  private MemberPreloader() {}

  static void start(ClusterFiles files) {
    Thread.ofPlatform().daemon().name("tls-preload").start(ChannelTls::preload);
    Thread.ofPlatform()
        .daemon()
        .name("log-preload")
        .start(() -> {
          // In the order in which the start needs them.
          files.identity().preload();
          var _ = Setting.getDescriptor();
          var _ = ManagementFactory.getPlatformMBeanServer(); // Ratis always registers with JMX.
        });
  }
}
