package io.swarmdns.zone.offline;

import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.offline.KeyRequest.ListedKey;
import io.swarmdns.zone.offline.KeyRequest.Role;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.ZoneKey;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.text.RdataText;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/// The response from an offline KSK: a key request together with the requested signatures.
///
/// @param request the request, updated to list the KSKs that signed it
public record KeyResponse(KeyRequest request, List<Signed> signatures) {
  private static final String KIND = "swarmdns-key-response";
  private static final String SIGNATURE = "signature";

  /// One signature from an offline KSK, together with the signed RRset.
  ///
  /// @param signer the DNSKEY RDATA of the signing key
  /// @param type the type of the signed RRset
  /// @param data the RDATA of the RRSIG record
  public record Signed(byte[] signer, int type, RRsetData records, byte[] data) {}

  public KeyResponse {
    signatures = List.copyOf(signatures);
  }

  /// Creates all requested signatures.
  ///
  /// @param ksks every offline KSK listed in the request, and optionally one new KSK, which starts
  ///   a rollover
  /// @throws IllegalArgumentException if a listed KSK is missing or the new KSK cannot be used
  public static KeyResponse sign(KeyRequest request, List<ZoneKey> ksks) {
    var answered = request.with(roles(request, ksks));
    var signatures =
        OfflineKeySet.of(answered).stream()
            .map(set -> {
              var signer =
                  ksks.stream()
                      .filter(key -> Arrays.equals(key.data(), set.signer()))
                      .findFirst()
                      .orElseThrow();
              byte[] data = set.signed(request.zone(), signer::sign);
              return new Signed(set.signer(), set.type(), set.records(), data);
            })
            .toList();
    return new KeyResponse(answered, signatures);
  }

  private static List<ListedKey> roles(KeyRequest request, List<ZoneKey> ksks) {
    var known = request.keys().stream().filter(KeyResponse::isOffline).toList();
    for (var key : known) {
      if (ksks.stream().noneMatch(ksk -> Arrays.equals(ksk.data(), key.data()))) {
        throw new IllegalArgumentException(
            "the request must be signed by the KSK with key tag "
                + KeyData.tag(key.data())
                + "; specify its file with --key");
      }
    }
    var added =
        ksks.stream()
            .map(ZoneKey::data)
            .filter(data -> known.stream().noneMatch(key -> Arrays.equals(key.data(), data)))
            .toList();
    if (added.isEmpty()) {
      return known;
    }
    requireOne(request, added);
    return Stream.concat(
            known.stream().map(key -> new ListedKey(Role.FORMER_KSK, key.data())),
            Stream.of(new ListedKey(Role.KSK, added.getFirst())))
        .toList();
  }

  private static boolean isOffline(ListedKey key) {
    return key.role() == Role.KSK || key.role() == Role.FORMER_KSK;
  }

  /// Validates the new KSK. Only one KSK can be added, and only while no other KSK rollover is in
  /// progress.
  private static void requireOne(KeyRequest request, List<byte[]> added) {
    byte[] next = added.getFirst();
    int tag = KeyData.tag(next);
    boolean isMoving =
        !request.of(Role.KSK).isEmpty() && !request.entryPoints(Role.SWARM).isEmpty();
    if (added.size() > 1 || !request.of(Role.FORMER_KSK).isEmpty() || isMoving) {
      throw new IllegalArgumentException(
          "cannot add KSK "
              + tag
              + ": only one KSK rollover can be in progress at a"
              + " time; add the key with a later request");
    }
    for (var key : request.keys()) {
      if (Arrays.equals(key.data(), 2, key.data().length, next, 2, next.length)) {
        throw new IllegalArgumentException(
            "key "
                + tag
                + " cannot be the offline KSK because the zone already uses it;"
                + " use a different key, or create one with --new-key");
      }
      if (KeyData.algorithm(key.data()) != KeyData.algorithm(next)) {
        throw new IllegalArgumentException(
            "the new KSK must use the same algorithm as the zone's keys: "
                + SigningAlgorithm.of(KeyData.algorithm(key.data())).map(Enum::name).orElse("?"));
      }
    }
  }

  /// Formats the response for the zone in the given view.
  public String write(String view) {
    var zone = new ZoneId(request.zone(), view);
    var sheet = RequestText.document(KIND, request, view);
    for (var each : signatures) {
      sheet.add(SIGNATURE, RdataText.of(RrType.RRSIG, each.data()));
    }
    return sheet.text(
        List.of(
            "Signatures from the offline KSK of " + zone + ", to be imported with:",
            "  swarmctl dnssec import-response " + ShellCommand.word(zone) + " THIS-FILE"));
  }

  /// Returns the zone that a response is for; see [#read].
  public static ZoneId zone(String text) {
    return RequestText.zone(ChecksummedText.parse(KIND, text));
  }

  /// Parses a response and verifies its signatures.
  ///
  /// @throws IllegalArgumentException if the response is invalid; the message has no subject, so
  ///   that the caller can prefix it with "the response"
  public static KeyResponse read(String text) {
    var sheet = ChecksummedText.parse(KIND, text);
    var request = RequestText.request(sheet);
    var sets = OfflineKeySet.of(request);
    var given = sheet.values(SIGNATURE);
    if (sets.size() != given.size() || request.of(Role.KSK).isEmpty()) {
      throw new IllegalArgumentException("does not contain all the requested signatures");
    }
    var signatures = new ArrayList<Signed>();
    for (int i = 0; i < sets.size(); i++) {
      var set = sets.get(i);
      byte[] signature = Base64.getDecoder().decode(given.get(i).replaceAll(".* ", ""));
      byte[] data =
          set.signed(request.zone(), message -> verified(set.signer(), message, signature));
      signatures.add(new Signed(set.signer(), set.type(), set.records(), data));
    }
    return new KeyResponse(request, signatures);
  }

  private static byte[] verified(byte[] signer, byte[] message, byte[] signature) {
    try {
      var algorithm =
          SigningAlgorithm.of(KeyData.algorithm(signer))
              .orElseThrow(() ->
                  new IllegalArgumentException("contains a key with an unsupported algorithm"));
      var check = Signature.getInstance(algorithm.signatures());
      check.initVerify(KeyData.publicKey(signer));
      check.update(message);
      if (check.verify(signature)) {
        return signature;
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("contains a malformed signature", e);
    }
    throw new IllegalArgumentException(
        "contains a signature that does not verify with key " + KeyData.tag(signer));
  }
}
