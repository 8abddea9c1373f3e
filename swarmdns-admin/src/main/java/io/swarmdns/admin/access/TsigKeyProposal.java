package io.swarmdns.admin.access;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.tsig.TsigAlgorithm;
import io.swarmdns.proto.PutKeysReply.Outcome;
import io.swarmdns.proto.PutKeysRequest.NewKey;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.TextRefused;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/// A key that somebody wants the swarm to have.
///
/// @param rejection for people: why it cannot be one; empty: it can
record TsigKeyProposal(Setting setting, String rejection) {
  private static final String DEFAULT_ALGORITHM = TsigAlgorithm.HMAC_SHA256.toString();
  private static final int SECRET_BYTES_MAX = 1_024;

  /// @param random makes the secret, if none is given
  static TsigKeyProposal of(NewKey key, SecureRandom random, long nowMillis) {
    try {
      var algorithm =
          algorithm(key.getAlgorithm().isEmpty() ? DEFAULT_ALGORITHM : key.getAlgorithm());
      var secret = key.getSecret().isEmpty() ? secret(algorithm, random) : key.getSecret();
      if (secret.size() > SECRET_BYTES_MAX) {
        throw new IllegalArgumentException("a secret of more than " + SECRET_BYTES_MAX + " bytes");
      }
      var made =
          TsigKey.newBuilder()
              .setAlgorithm(algorithm.toString())
              .setSecret(secret)
              .setCreatedMillis(nowMillis);
      var name = Settings.key(Kind.TSIG_KEY, name(key.getName()).toString());
      return new TsigKeyProposal(Setting.newBuilder().setKey(name).setTsigKey(made).build(), "");
    } catch (IllegalArgumentException e) {
      var name = Settings.key(Kind.TSIG_KEY, key.getName());
      return new TsigKeyProposal(
          Setting.newBuilder().setKey(name).build(), String.valueOf(e.getMessage()));
    }
  }

  private static DomainName name(String text) {
    try {
      var name = OwnerText.parse(text, DomainName.ROOT);
      if (name.equals(DomainName.ROOT)) {
        throw new IllegalArgumentException("a key has a name, such as transfer.example.org");
      }
      return name;
    } catch (TextRefused e) {
      throw new IllegalArgumentException("this is no key's name: " + e.getMessage(), e);
    }
  }

  private static TsigAlgorithm algorithm(String text) {
    return TsigAlgorithm.named(text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                Arguments.printable(text)
                    + " is not supported: make a new key for both sides, with one of "
                    + List.of(TsigAlgorithm.values())));
  }

  private static ByteString secret(TsigAlgorithm algorithm, SecureRandom random) {
    byte[] secret = new byte[algorithm.macBytes()];
    random.nextBytes(secret);
    return ByteString.copyFrom(secret);
  }

  SettingKey key() {
    return setting.getKey();
  }

  /// The key of this name that is there already.
  Optional<Setting> existing(Settings now) {
    return now.get(Kind.TSIG_KEY, key().getName());
  }

  /// Whether the settings have it, whenever it was made.
  boolean isStoredIn(Settings now) {
    return existing(now).map(Setting::getTsigKey).filter(this::isSame).isPresent();
  }

  private boolean isSame(TsigKey other) {
    return setting.getTsigKey().getAlgorithm().equals(other.getAlgorithm())
        && setting.getTsigKey().getSecret().equals(other.getSecret());
  }

  /// What has become of it, now that all that can be are in the settings.
  Outcome outcome(Settings now) {
    if (rejection.isEmpty() && isStoredIn(now)) {
      return Outcome.newBuilder().setKey(TsigKeyHandler.info(existing(now).orElseThrow())).build();
    }
    return Outcome.newBuilder()
        .setKey(TsigKeyHandler.info(setting).clearSecret())
        .setRefused(rejection.isEmpty() ? failureReason(now) : rejection)
        .build();
  }

  private String failureReason(Settings now) {
    if (existing(now).isPresent()) {
      return "another key of this name is there: choose another name, and grant the new key beside"
          + " the old one";
    }
    return now.all(Kind.TSIG_KEY).size() >= TsigKeyHandler.KEYS_MAX
        ? "there are " + TsigKeyHandler.KEYS_MAX + " keys: delete some"
        : "it is not there yet: look with swarmctl key list";
  }
}
