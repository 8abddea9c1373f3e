package io.swarmdns.system;

import java.util.Objects;

/// Identifies the running build of SwarmDNS.
public final class BuildInfo {
  private BuildInfo() {}

  /// Returns the version from the jar's manifest, or `development` if there is none.
  public static String version() {
    return Objects.requireNonNullElse(
        BuildInfo.class.getPackage().getImplementationVersion(), "development");
  }

  /// Returns the Git commit, which the launcher reads from the installation, or `unknown`.
  public static String commit() {
    return System.getProperty("swarmdns.commit", "unknown");
  }
}
