package io.swarmdns.ctl.command;

import io.swarmdns.system.BuildInfo;
import picocli.CommandLine.IVersionProvider;

/// Provides the SwarmDNS and Java versions and the commit for `--version`.
public final class SwarmctlVersion implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {
      "SwarmDNS " + BuildInfo.version() + ", swarmctl",
      "Java " + Runtime.version(),
      "Commit " + BuildInfo.commit()
    };
  }
}
