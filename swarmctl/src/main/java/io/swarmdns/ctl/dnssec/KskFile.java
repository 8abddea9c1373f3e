package io.swarmdns.ctl.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.zone.offline.KeyRequest;
import io.swarmdns.zone.offline.KeyRequest.Role;
import io.swarmdns.zone.sign.JavaSignatures;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.ZoneKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.regex.Pattern;

/// Files with a KSK on the machine where it is kept.
///
/// @param request that it is to sign
record KskFile(KeyRequest request) {
  private static final int FLAGS = KeyData.ZONE_KEY | KeyData.ENTRY_POINT;
  private static final Pattern NAME = Pattern.compile("K(.+\\.)\\+\\d{3}\\+\\d{5}\\.private");

  /// Of the zone's keys, and so of the KSK.
  private SigningAlgorithm algorithm() {
    return request.of(Role.SWARM).stream()
        .flatMap(data -> SigningAlgorithm.of(KeyData.algorithm(data)).stream())
        .findFirst()
        .orElseThrow(() -> CommandFailure.refused("the request names no key"));
  }

  ZoneKey read(Path file) throws IOException {
    var name = NAME.matcher(String.valueOf(file.getFileName()));
    if (name.matches() && !name.group(1).equalsIgnoreCase(request.zone().toString())) {
      throw CommandFailure.refused(
          file + " is a key of " + name.group(1) + "; the request is for " + request.zone());
    }
    return key(
        file.toString(),
        PrivateKeyParser.read(
            file.toString(), Files.readString(file, StandardCharsets.ISO_8859_1)));
  }

  /// @param name for messages
  /// @param encoded PKCS #8
  ZoneKey key(String name, byte[] encoded) {
    try {
      var key = algorithm().privateKey(encoded);
      byte[] data = KeyData.of(FLAGS, algorithm().number(), DnskeyPublicKey.of(algorithm(), key));
      return new ZoneKey(data, new JavaSignatures(algorithm(), key));
    } catch (GeneralSecurityException e) {
      throw CommandFailure.refused(
          name
              + " is no key of the zone's algorithm, which is "
              + algorithm()
              + ": "
              + e.getMessage());
    }
  }

  /// Another KSK. Its tag is none that the zone has: people tell keys apart by that.
  ZoneKeyPair create() {
    var tags = request.keys().stream().map(key -> KeyData.tag(key.data())).toList();
    while (true) {
      var pair = algorithm().generate();
      byte[] publicKey = algorithm().publicKeyData(pair.getPublic());
      if (!tags.contains(KeyData.tag(KeyData.of(FLAGS, algorithm().number(), publicKey)))) {
        return ZoneKeyPair.newBuilder()
            .setFlags(FLAGS)
            .setAlgorithm(algorithm().number())
            .setPublicKey(ByteString.copyFrom(publicKey))
            .setPrivateKey(ByteString.copyFrom(pair.getPrivate().getEncoded()))
            .build();
      }
    }
  }
}
