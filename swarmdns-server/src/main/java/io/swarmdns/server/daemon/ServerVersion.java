package io.swarmdns.server.daemon;

import io.swarmdns.system.BuildInfo;
import picocli.CommandLine.IVersionProvider;

/// Reports the versions of SwarmDNS, Java and the operating system, and the commit.
public final class ServerVersion implements IVersionProvider {
  /// Describes the Java version, the operating system and the number of processors.
  static String platform() {
    return "Java "
        + Runtime.version()
        + ", "
        + System.getProperty("os.name")
        + " "
        + System.getProperty("os.version")
        + " "
        + System.getProperty("os.arch")
        + ", "
        + Runtime.getRuntime().availableProcessors()
        + " processors";
  }

  @Override
  public String[] getVersion() {
    return new String[] {
      "SwarmDNS " + BuildInfo.version(), platform(), "Commit " + BuildInfo.commit()
    };
  }
}
