package io.swarmdns.admin.dnssec;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.dnssec.operator.ExternalKeyOperations;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.proto.ForeignKeysChange;
import io.swarmdns.proto.SignatureRequest;
import io.swarmdns.proto.SignatureText;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.offline.KeyResponse;
import io.swarmdns.zone.offline.RequestText;
import java.time.Duration;

/// Handles the admin calls for DNSSEC keys that the cluster does not hold: offline KSKs, and the
/// keys of other providers in a multi-signer setup (RFC 8901).
public record ExternalKeyHandler(AdminContext context, DnssecHandler signing) {
  private static final int DAYS_DEFAULT = 180;
  private static final int DAYS_MAX = 1_100;

  private ExternalKeyOperations zones() {
    return new ExternalKeyOperations(signing.zones());
  }

  private ZoneId requireSigned(Actor actor, String name) {
    var zone = actor.requireZone(name);
    signing.show(zone);
    return zone;
  }

  public SignatureText requestSignatures(Actor actor, SignatureRequest request)
      throws InterruptedException {
    var id = requireSigned(actor, request.getOrigin());
    int days = request.getDays() == 0 ? DAYS_DEFAULT : request.getDays();
    if (days < 0 || days > DAYS_MAX) {
      throw Arguments.invalid("a signing request must cover 1 to " + DAYS_MAX + " days");
    }
    try (var zone = signing.requireLease(id)) {
      var written =
          zones()
              .createKskRequest(
                  actor.author(), zone.get(), Duration.ofDays(days), request.getOnline());
      return SignatureText.newBuilder()
          .setOrigin(id.toString())
          .setText(RequestText.write(written, id.view()))
          .setSum(RequestText.sum(written, id.view()))
          .setUntilMillis(1_000 * written.untilSeconds())
          .build();
    } catch (IllegalArgumentException e) {
      throw Arguments.failedPrecondition(String.valueOf(e.getMessage()));
    }
  }

  public ZoneSigning importSignatures(Actor actor, SignatureText response)
      throws InterruptedException {
    var zone = requireSigned(actor, response.getOrigin());
    try {
      var named = KeyResponse.zone(response.getText());
      if (!named.equals(zone)) {
        throw new IllegalArgumentException("is for a different zone, " + named);
      }
      return signing.showIfSigned(
          zone, zones().importKskResponse(actor.author(), zone, response.getText()));
    } catch (IllegalArgumentException e) {
      throw Arguments.failedPrecondition("the response " + e.getMessage());
    }
  }

  public ZoneSigning changeForeignKeys(Actor actor, ForeignKeysChange change)
      throws InterruptedException {
    var zone = requireSigned(actor, change.getOrigin());
    try {
      boolean isSigned = zones().changeForeignKeys(actor.author(), zone, change);
      return signing.showIfSigned(zone, isSigned).toBuilder()
          .addAllDiagnostics(
              FindingCode.DNSSEC.ofEach(zones().skippedKeys(zone, change.getAddList())))
          .build();
    } catch (IllegalArgumentException e) {
      throw Arguments.failedPrecondition(String.valueOf(e.getMessage()));
    }
  }
}
