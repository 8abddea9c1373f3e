package io.swarmdns.ctl.command;

import io.swarmdns.proto.ZonePrivacyRequest;
import picocli.CommandLine.Option;

/// The `--include-private` option of grants, secondary servers and catalogs.
public final class IncludePrivateOption {
  @Option(
      names = "--include-private",
      description = "Also cover the private zones that are not named exactly.")
  private boolean isGiven;

  /// Returns whether the option is given. Fails if a node does not support private zones, because
  /// an older node would ignore the option.
  public boolean checked(CommandSession session) throws InterruptedException {
    return checked(session, isGiven);
  }

  /// Like [#checked(CommandSession)], for a command that declares the option itself.
  public static boolean checked(CommandSession session, boolean isGiven)
      throws InterruptedException {
    if (isGiven) {
      var request = ZonePrivacyRequest.newBuilder().setCheckOnly(true).build();
      session.cluster().call(admin -> admin.setZonePrivacy(request));
    }
    return isGiven;
  }
}
