package io.swarmdns.ctl.zone;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.PrimarySource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import picocli.CommandLine.Option;

/// `--from` and the related options, which specify the primary servers of a secondary zone.
public final class PrimaryOptions {
  @Option(
      names = "--from",
      split = ",",
      paramLabel = "ADDRESS",
      description = {
        "Primary server to transfer from (AXFR, IXFR). Separate several servers with commas: if one fails, the next is tried.",
        "Examples: 192.0.2.1, [2001:db8::1]:5353"
      })
  private List<String> addresses = new ArrayList<>();

  @Option(
      names = "--key",
      paramLabel = "KEY",
      defaultValue = "",
      description =
          "TSIG key that signs the requests to the primary servers; see swarmctl key list.")
  private String key = "";

  @Option(
      names = "--tls",
      paramLabel = "NAME",
      defaultValue = "",
      description =
          "Transfer over TLS (XoT), on port 853 by default. The primary server's"
              + " certificate must be valid for this name and issued by a trusted CA.")
  private String name = "";

  @Option(
      names = "--tls-pin",
      paramLabel = "PIN",
      defaultValue = "",
      description =
          "Transfer over TLS (XoT) and pin the primary server's public key. PIN is"
              + " the SHA-256 hash of the key in base64, as printed by kdig +tls.")
  private String pin = "";

  @Option(
      names = "--zonemd",
      description =
          "Accept a transfer only if the zone has a ZONEMD record (RFC"
              + " 8976) whose digest matches the zone's content.")
  private boolean zonemd;

  @Option(
      names = "--validate-dnssec",
      description =
          "Accept a transfer only if the zone is signed, and its signatures and NSEC or NSEC3 chain are valid. Otherwise the last valid version is served.")
  private boolean validateDnssec;

  @Option(
      names = "--forward-updates",
      split = ",",
      paramLabel = "KEY",
      description =
          "With views: also forward the updates with these TSIG keys, because the primary server"
              + " selects the same view for them as for transfers. KEY can be 'unsigned' or 'all'.")
  private List<String> updateKeys = new ArrayList<>();

  /// Whether `--from` was given.
  public boolean areGiven() {
    return !addresses.isEmpty();
  }

  /// @throws CommandFailure if an option requires `--from`, or the TLS options are invalid
  public void check() {
    if (addresses.isEmpty() && !key.isEmpty()) {
      throw CommandFailure.usage("--key requires --from");
    }
    if (addresses.isEmpty() && !(name + pin).isEmpty()) {
      throw CommandFailure.usage("--tls and --tls-pin require --from");
    }
    if (addresses.isEmpty() && validateDnssec) {
      throw CommandFailure.usage("--validate-dnssec requires --from");
    }
    if (addresses.isEmpty() && zonemd) {
      throw CommandFailure.usage("--zonemd requires --from");
    }
    if (addresses.isEmpty() && !updateKeys.isEmpty()) {
      throw CommandFailure.usage("--forward-updates requires --from");
    }
    if (!name.isEmpty() && !pin.isEmpty()) {
      throw CommandFailure.usage("--tls and --tls-pin cannot be used together");
    }
    if (!pin.isEmpty()) {
      trust(); // report an invalid pin before contacting a node
    }
  }

  /// Returns the request that these options describe.
  public FollowPrimariesRequest.Builder request(CommandSession session, String origin)
      throws InterruptedException {
    var request =
        FollowPrimariesRequest.newBuilder()
            .setOrigin(origin)
            .addAllAddresses(addresses)
            .setKey(key)
            .setZonemd(zonemd)
            .setValidateDnssec(validateDnssec)
            .addAllUpdateKeys(updateKeys);
    return (name + pin).isEmpty() ? request : request.setTrust(trust());
  }

  private PrimarySource.Trust trust() {
    try {
      return PrimarySource.Trust.newBuilder()
          .setName(name)
          .setPin(ByteString.copyFrom(Base64.getDecoder().decode(pin)))
          .build();
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage("--tls-pin: '" + pin + "' is not valid base64");
    }
  }
}
