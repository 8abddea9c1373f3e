package io.swarmdns.ctl.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.text.TextFiles;
import io.swarmdns.zone.offline.KeyRequest;
import io.swarmdns.zone.offline.KeyRequest.Role;
import io.swarmdns.zone.sign.DnskeyPublicKey;
import io.swarmdns.zone.sign.JavaSignatures;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.ZoneKey;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.regex.Pattern;

/// Reads or generates an offline KSK. This class runs on the machine that keeps the KSK, outside
/// the cluster.
///
/// @param request the key signing request that the KSK will sign
record KskFile(KeyRequest request) {
  private static final int FLAGS = KeyData.ZONE_KEY | KeyData.ENTRY_POINT;
  private static final Pattern NAME = Pattern.compile("K(.+\\.)\\+\\d{3}\\+\\d{5}\\.private");

  /// Returns the algorithm of the zone's keys, which the KSK must also use.
  private SigningAlgorithm algorithm() {
    return request.of(Role.SWARM).stream()
        .flatMap(data -> SigningAlgorithm.of(KeyData.algorithm(data)).stream())
        .findFirst()
        .orElseThrow(() ->
            CommandFailure.refused(
                "the key signing request contains no key with a supported algorithm"));
  }

  ZoneKey read(Path file) throws IOException {
    var name = NAME.matcher(String.valueOf(file.getFileName()));
    if (name.matches() && !name.group(1).equalsIgnoreCase(request.zone().toString())) {
      throw CommandFailure.refused(
          file + " is a key for " + name.group(1) + ", but the request is for " + request.zone());
    }
    return key(file.toString(), PrivateKeyParser.read(file.toString(), TextFiles.read(file)));
  }

  /// @param name the key's name in messages
  /// @param encoded the private key in PKCS #8 format
  ZoneKey key(String name, byte[] encoded) {
    try {
      var key = algorithm().privateKey(encoded);
      byte[] data = KeyData.of(FLAGS, algorithm().number(), DnskeyPublicKey.of(algorithm(), key));
      return new ZoneKey(data, new JavaSignatures(algorithm(), key));
    } catch (GeneralSecurityException e) {
      throw CommandFailure.refused(
          name
              + " is not a key of the zone's algorithm, "
              + algorithm()
              + ": "
              + ExceptionText.of(e));
    }
  }

  /// Generates a KSK whose key tag differs from all tags in the request, because operators identify
  /// keys by tag.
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
