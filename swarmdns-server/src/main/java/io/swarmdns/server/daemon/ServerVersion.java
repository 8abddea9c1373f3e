package io.swarmdns.server.daemon;

import java.util.Objects;
import picocli.CommandLine.IVersionProvider;

/// The versions of this program and of what it runs on.
public final class ServerVersion implements IVersionProvider {
  /// Ours, from the archive's manifest.
  static String current() {
    return Objects.requireNonNullElse(
        ServerVersion.class.getPackage().getImplementationVersion(), "development");
  }

  /// Of Java and the system.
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
    return new String[] {"SwarmDNS " + current(), platform()};
  }
}
