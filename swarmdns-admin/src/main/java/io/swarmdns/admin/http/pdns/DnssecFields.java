package io.swarmdns.admin.http.pdns;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.EndSigningRequest;
import io.swarmdns.proto.KeyChange;
import io.swarmdns.proto.Nsec3Hashing;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.SigningPolicy.Denial;
import io.swarmdns.proto.SigningPolicySetting;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.store.Nsec3Parameters;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

/// Reads and applies the fields `dnssec`, `nsec3param` and `presigned` of a PowerDNS zone. A field
/// that the client sends back unchanged has no effect and requires no permission.
record DnssecFields(Settings settings, ZoneInfo zone) {
  private static final Duration SIGNING_POLL = Duration.ofMillis(25);
  private static final int SIGNING_POLLS = 120;

  private static final Pattern NSEC3PARAM =
      Pattern.compile("(\\d{1,3}) ([01]) (\\d{1,5}) (-|(?:[0-9a-f]{2})++)");

  /// The method of denial of existence, which the field `nsec3param` describes.
  private record Chain(Denial denial, Nsec3Hashing hashing) {
    static final Chain NSEC = new Chain(Denial.NSEC, Nsec3Hashing.getDefaultInstance());
  }

  /// Returns whether DNSSEC is enabled for the zone in the settings. The served zone lags behind
  /// this value: signatures appear shortly after signing is enabled, but may disappear only days
  /// after signing is disabled.
  boolean isSigned() {
    return isPresigned() || state().filter(DnssecFields::hasActiveKey).isPresent();
  }

  private static boolean hasActiveKey(SignedZone state) {
    return !state.getEnding()
        && state.getKeysList().stream()
            .anyMatch(key -> !key.hasManual() || key.getManual().getActive());
  }

  Optional<SignedZone> state() {
    return settings.get(Kind.SIGNED_ZONE, zone.getOrigin()).map(Setting::getSignedZone);
  }

  /// The settings may be newer than [#zone], and forget a zone just after its signatures are gone.
  /// Therefore the validity period, which is reported only for pre-signed zones, is preferred.
  private boolean isPresigned() {
    boolean hasOwnSignatures =
        zone.hasPresignedUntilMillis() && zone.getPresignedUntilMillis() == 0;
    return zone.getIsSigned()
        && !hasOwnSignatures
        && state().map(SignedZone::getDormant).orElse(true);
  }

  /// Returns the zone's DNSSEC policy, or the default policy if the cluster does not sign the zone.
  SigningPolicy policy() {
    return settings.signingPolicy(state().orElse(SignedZone.getDefaultInstance()));
  }

  private Chain chain() {
    var hashing = state().map(SignedZone::getNsec3).orElse(Nsec3Hashing.getDefaultInstance());
    return policy().getDenial() == Denial.NSEC || isPresigned()
        ? Chain.NSEC
        : new Chain(policy().getDenial(), hashing);
  }

  String nsec3Parameters() {
    var chain = chain();
    var salt = chain.hashing().getSalt();
    return !isSigned() || chain.equals(Chain.NSEC)
        ? ""
        : "1 %d %d %s"
            .formatted(
                chain.denial() == Denial.NSEC3_OPT_OUT ? 1 : 0,
                chain.hashing().getIterations(),
                salt.isEmpty() ? "-" : HexFormat.of().formatHex(salt.toByteArray()));
  }

  /// Returns the read-only metadata kinds NSEC3PARAM and PRESIGNED, if they have a value.
  Map<String, List<String>> metadata() {
    var metadata = new TreeMap<String, List<String>>();
    if (!nsec3Parameters().isEmpty()) {
      metadata.put("NSEC3PARAM", List.of(nsec3Parameters()));
    }
    if (isPresigned()) {
      metadata.put("PRESIGNED", List.of("1"));
    }
    return metadata;
  }

  /// Rejects invalid fields, before anything is changed.
  void check(ApiCall call, JsonFields fields) {
    if (zone.getRecords() > 0) { // Otherwise the zone is about to be created or transferred.
      checkPresigned(fields);
    }
    if (!fields.flag("dnssec", isSigned())
        && !fields.text("nsec3param", "").isEmpty()
        && !fields.text("nsec3param").equals(nsec3Parameters())) {
      throw ApiException.invalid(
          "NSEC3PARAM value provided for zone '"
              + zone.getOrigin()
              + "', but zone is not DNSSEC secured.");
    }
    if (changesSigning(fields)) {
      call.requireLevel(AdminPolicy.Level.OWNER, "changing DNSSEC settings");
      if (isPresigned()) {
        throw ApiException.invalid(
            "cannot change 'dnssec' or 'nsec3param', because the zone is signed elsewhere; replace its records, or see swarmctl dnssec import");
      }
    }
  }

  /// The cluster serves any signatures that a zone comes with, so `presigned` must only agree with
  /// the zone. A secondary zone may gain or lose its signatures with each transfer.
  private void checkPresigned(JsonFields fields) {
    boolean isWanted = fields.flag("presigned", isPresigned());
    boolean isSignedHere = !isPresigned() && fields.flag("dnssec", isSigned());
    var kind = fields.text("kind", "");
    boolean isSecondary =
        ZoneProperties.isSecondary(
            kind.isEmpty() ? new ZoneJson(settings, zone).kind() : ZoneProperties.kind(kind));
    if (isSecondary ? isWanted && isSignedHere : isWanted != isPresigned()) {
      throw ApiException.invalid(
          "'presigned' cannot be set to "
              + isWanted
              + ": a zone is pre-signed if its records include"
              + " signatures that were made elsewhere; see swarmctl zone import");
    }
  }

  private boolean changesSigning(JsonFields fields) {
    boolean isWanted = fields.flag("dnssec", isSigned());
    return isWanted != isSigned() || isWanted && !chain(fields).equals(chain());
  }

  private Chain chain(JsonFields fields) {
    if (!fields.has("nsec3param")) {
      // Disabling DNSSEC resets the field, even while the zone is still signed.
      return state().filter(SignedZone::getEnding).isPresent() ? defaultChain() : chain();
    }
    var text = fields.text("nsec3param").strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
    try {
      return text.isEmpty() ? Chain.NSEC : parse(text);
    } catch (IllegalArgumentException e) {
      throw ApiException.invalid(
          "NSEC3PARAMs provided for zone '"
              + zone.getOrigin()
              + "' are invalid. "
              + e.getMessage());
    }
  }

  private Chain defaultChain() {
    var policy = settings.signingPolicy(SignedZone.getDefaultInstance());
    return new Chain(policy.getDenial(), Nsec3Hashing.getDefaultInstance());
  }

  private static Chain parse(String nsec3param) {
    var parts = NSEC3PARAM.matcher(nsec3param);
    if (!parts.matches() || Integer.parseInt(parts.group(1)) != 1) {
      throw new IllegalArgumentException(
          "Expected the hash algorithm 1, the flags 0 or 1, the iterations and the salt, as in '1 0 0 -'");
    }
    var parameters =
        Nsec3Parameters.forSigning(
            Integer.parseInt(parts.group(3)),
            HexFormat.of().parseHex(parts.group(4).replace("-", "")));
    return new Chain(
        parts.group(2).equals("1") ? Denial.NSEC3_OPT_OUT : Denial.NSEC3,
        Nsec3Hashing.newBuilder()
            .setIterations(parameters.iterations())
            .setSalt(ByteString.copyFrom(parameters.salt()))
            .build());
  }

  void apply(ApiCall call, JsonFields fields) throws InterruptedException {
    checkPresigned(fields);
    if (!changesSigning(fields)) {
      return;
    }
    if (fields.flag("dnssec", true)) {
      sign(call, chain(fields));
    } else if (state().isPresent()) {
      call.admin().endSigning(EndSigningRequest.newBuilder().setOrigin(zone.getOrigin()).build());
    }
  }

  /// Like [#apply], for a zone that the zone defaults may have signed. Without `dnssec: true`, an
  /// empty `nsec3param` only describes the unsigned zone that the client expects.
  void applyToNewZone(ApiCall call, JsonFields fields) throws InterruptedException {
    if (fields.flag("dnssec", false)) {
      apply(call, fields);
    } else {
      checkPresigned(fields);
    }
    if (state().filter(SignedZone::getByDefault).isPresent()) {
      awaitSignatures(call);
    }
  }

  private void sign(ApiCall call, Chain chain) throws InterruptedException {
    var zoneToSign = this;
    if (!isSigned()
        && state().filter(state -> state.getManual() && state.getStripping()).isPresent()) {
      // Like PowerDNS, add a key instead of activating one.
      var key = KeyChange.newBuilder().setActive(true).setPublished(true);
      key.getAddBuilder().setFlags(KeyData.ZONE_KEY | KeyData.ENTRY_POINT);
      call.admin()
          .signZone(
              SignZoneRequest.newBuilder().setOrigin(zone.getOrigin()).setKeyChange(key).build());
      call.catchUp();
      zoneToSign = new DnssecFields(call.settings(), zone);
    }
    var request =
        zoneToSign.request(call, zoneToSign.policy().toBuilder().setDenial(chain.denial()));
    if (!chain.hashing().equals(Nsec3Hashing.getDefaultInstance())
        || state().filter(SignedZone::hasNsec3).isPresent()) {
      request.setNsec3(chain.hashing());
    }
    call.admin().signZone(request.build());
    awaitSignatures(call);
  }

  /// PowerDNS signs on the fly, so its clients expect signatures at once. A large zone continues in
  /// the background.
  private void awaitSignatures(ApiCall call) throws InterruptedException {
    // A request that creates the zone does not name it in the path.
    var reader = new GetZoneAction(call, ZoneId.parse(zone.getOrigin()));
    for (int polls = 0; polls < SIGNING_POLLS && !reader.info().getIsSigned(); polls++) {
      Thread.sleep(SIGNING_POLL);
    }
  }

  /// Returns a request to sign the zone with the given policy. A policy that differs from [#policy]
  /// is first stored under a generated name.
  SignZoneRequest.Builder request(ApiCall call, SigningPolicy.Builder policy)
      throws InterruptedException {
    var request = SignZoneRequest.newBuilder().setOrigin(zone.getOrigin());
    var wanted = policy.build();
    if (!wanted.equals(policy())) {
      var name = "api-" + UUID.nameUUIDFromBytes(wanted.toByteArray()).toString().substring(0, 8);
      var setting = SigningPolicySetting.newBuilder().setName(name).setPolicy(wanted);
      call.admin().setSigningPolicy(setting.build());
      call.edits().awaitSettings();
      request.setPolicy(name);
    }
    return request;
  }
}
