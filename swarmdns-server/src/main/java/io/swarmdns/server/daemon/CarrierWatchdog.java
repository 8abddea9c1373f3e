package io.swarmdns.server.daemon;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import jdk.management.VirtualThreadSchedulerMXBean;

/// Keeps spare carrier threads available. A virtual thread keeps its carrier during file I/O, so a
/// few writes to a hung disk would otherwise stop the health checks, the admin service and the
/// comparison with peers. The limit rises in advance, because a scheduler that has already stalled
/// does not start new carriers promptly.
final class CarrierWatchdog {
  /// The delay between calls of [#check].
  static final Duration INTERVAL = Duration.ofSeconds(1);

  static final int SPARE_CARRIERS = 8;

  /// The default maximum size of the JDK's scheduler.
  private static final int CARRIERS_MAX = 256;

  private CarrierWatchdog() {}

  static void check() {
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    int wanted = Math.min(CARRIERS_MAX, scheduler.getMountedVirtualThreadCount() + SPARE_CARRIERS);
    scheduler.setParallelism(Math.max(wanted, Runtime.getRuntime().availableProcessors()));
  }
}
