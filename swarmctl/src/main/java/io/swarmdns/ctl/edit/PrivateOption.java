package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.proto.ZonePrivacyRequest;
import picocli.CommandLine.Option;

/// The `--private` option of the commands that create zones.
public final class PrivateOption {
  @Option(
      names = "--private",
      description =
          "Create the zone as private: it answers only clients with a query grant; see swarmctl"
              + " grant query. An existing zone must already be private.")
  private boolean isPrivate;

  public boolean isGiven() {
    return isPrivate;
  }

  /// Fails unless every node supports the option. This must precede the request, because an older
  /// node would ignore the request's `private` field and create a public zone.
  public void requireSupport(CommandSession session) throws InterruptedException {
    if (isPrivate) {
      var request = ZonePrivacyRequest.newBuilder().setCheckOnly(true).build();
      session.cluster().call(admin -> admin.setZonePrivacy(request));
    }
  }
}
