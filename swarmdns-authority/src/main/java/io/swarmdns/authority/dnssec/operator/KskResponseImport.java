package io.swarmdns.authority.dnssec.operator;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.OfflineKsks;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.OfflineSignatures;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.offline.KeyRequest;
import io.swarmdns.zone.offline.KeyRequest.Role;
import io.swarmdns.zone.offline.KeyResponse;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.Stream;

/// Validates the response of an offline KSK to a signing request, and adds the signatures in the
/// response to the zone's signing state.
public record KskResponseImport(ZoneId id, KeyResponse response, long nowMillis) {
  private KeyRequest request() {
    return response.request();
  }

  /// Returns the signing state with the response's signatures added. The KSK that signed the
  /// response is also added if it is new.
  ///
  /// @throws IllegalArgumentException if the response does not match the zone or is out of date.
  ///   The message continues a sentence that begins with "the response".
  public SignedZone applyTo(SignedZone zone, SigningPolicy policy) {
    requireCurrent(zone);
    var next = zone.toBuilder().setOffline(signatures());
    for (byte[] ksk : request().of(Role.KSK)) {
      if (zone.getKeysList().stream().noneMatch(key -> isOffline(key, ksk))) {
        next.addKeys(OfflineKsks.key(ksk, Stage.COMING, nowMillis));
      }
    }
    if (!OfflineKsks.haveSigned(id.origin(), next.build(), policy, nowMillis)) {
      throw new IllegalArgumentException(
          "does not cover the zone's current keys; create a new"
              + " request with: swarmctl dnssec request "
              + ShellCommand.word(id)
              + " FILE");
    }
    return next.build();
  }

  private void requireCurrent(SignedZone zone) {
    if (!request().zone().equals(id.origin())) {
      throw new IllegalArgumentException("is for a different zone, " + request().zone());
    }
    if (request().untilSeconds() * 1_000 <= nowMillis) {
      throw new IllegalArgumentException(
          "expired at "
              + Instant.ofEpochSecond(request().untilSeconds())
              + "; create a new request with: swarmctl dnssec request "
              + ShellCommand.word(id)
              + " FILE");
    }
    if (request().writtenSeconds() * 1_000 < zone.getOffline().getRequestedMillis()) {
      throw new IllegalArgumentException(
          "is older than the response already imported, which was requested at "
              + Instant.ofEpochMilli(zone.getOffline().getRequestedMillis()));
    }
    for (var key : zone.getKeysList()) {
      if (key.getOffline()
          && ksks().noneMatch(data -> isOffline(key, data))
          && ZoneKeys.signsKeys(key)) {
        throw new IllegalArgumentException(
            "is not signed by the zone's current KSK (key tag " + ZoneKeys.tag(key) + ")");
      }
    }
  }

  private Stream<byte[]> ksks() {
    return Stream.of(Role.KSK, Role.FORMER_KSK).flatMap(role -> request().of(role).stream());
  }

  private static boolean isOffline(SigningKey key, byte[] data) {
    return key.getOffline() && Arrays.equals(ZoneKeys.dnskeyRdata(key), data);
  }

  private OfflineSignatures signatures() {
    var signatures =
        OfflineSignatures.newBuilder()
            .setRequestedMillis(request().writtenSeconds() * 1_000)
            .setUntilMillis(request().untilSeconds() * 1_000)
            .setTtlSeconds(request().ttlSeconds());
    for (var each : response.signatures()) {
      signatures.addSignatures(
          OfflineSignatures.Signature.newBuilder()
              .setRecords(OfflineKsks.hash(each.signer(), each.type(), each.records()))
              .setData(ByteString.copyFrom(each.data())));
    }
    return signatures.build();
  }
}
