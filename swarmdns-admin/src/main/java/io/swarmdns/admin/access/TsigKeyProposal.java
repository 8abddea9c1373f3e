package io.swarmdns.admin.access;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.settings.Settings;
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
import java.util.EnumSet;
import java.util.Optional;

/// A TSIG key that a client has asked to store, with the result of its validation.
///
/// @param rejection the error message if the key is invalid; empty if the key is valid
public record TsigKeyProposal(Setting setting, String rejection) {
  private static final String DEFAULT_ALGORITHM = TsigAlgorithm.HMAC_SHA256.toString();
  private static final int SECRET_BYTES_MAX = 1_024;

  /// @param random generates the secret if the request contains none
  public static TsigKeyProposal of(NewKey key, Settings now, SecureRandom random, long nowMillis) {
    try {
      var algorithm =
          algorithm(key.getAlgorithm().isEmpty() ? DEFAULT_ALGORITHM : key.getAlgorithm());
      if (algorithm == TsigAlgorithm.HMAC_MD5 && !TsigKeyHandler.allowsHmacMd5(now)) {
        throw new IllegalArgumentException(
            "TSIG algorithm hmac-md5 is not supported; it is obsolete (RFC 8945), so create an hmac-sha256 key for"
                + " both servers, or allow it with: swarmctl key hmac-md5 allow");
      }
      var secret = key.getSecret().isEmpty() ? secret(algorithm, random) : key.getSecret();
      if (secret.size() > SECRET_BYTES_MAX) {
        throw new IllegalArgumentException(
            "the secret is longer than " + SECRET_BYTES_MAX + " bytes");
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
        throw new IllegalArgumentException("a TSIG key needs a name, such as transfer.example.org");
      }
      return name;
    } catch (TextRefused e) {
      throw new IllegalArgumentException("invalid TSIG key name: " + e.getMessage(), e);
    }
  }

  private static TsigAlgorithm algorithm(String text) {
    return TsigAlgorithm.named(text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "TSIG algorithm "
                    + Arguments.printable(text)
                    + " is not supported; create a new key for both servers with one of "
                    + EnumSet.complementOf(EnumSet.of(TsigAlgorithm.HMAC_MD5))));
  }

  private static ByteString secret(TsigAlgorithm algorithm, SecureRandom random) {
    byte[] secret = new byte[algorithm.macBytes()];
    random.nextBytes(secret);
    return ByteString.copyFrom(secret);
  }

  boolean isHmacMd5() {
    return TsigKeyHandler.isHmacMd5(setting);
  }

  SettingKey key() {
    return setting.getKey();
  }

  /// Returns the stored key that has the same name, if any.
  Optional<Setting> existing(Settings now) {
    return now.get(Kind.TSIG_KEY, key().getName());
  }

  /// Returns whether a key with the same name, algorithm and secret is stored, regardless of its
  /// creation time.
  public boolean isStoredIn(Settings now) {
    return existing(now).map(Setting::getTsigKey).filter(this::isSame).isPresent();
  }

  private boolean isSame(TsigKey other) {
    return setting.getTsigKey().getAlgorithm().equals(other.getAlgorithm())
        && setting.getTsigKey().getSecret().equals(other.getSecret());
  }

  /// Returns the outcome for this key. Call this after the acceptable keys have been committed to
  /// the settings.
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
      return "a different TSIG key with this name already exists; choose another"
          + " name, and add a grant for the new key alongside the old one";
    }
    return now.all(Kind.TSIG_KEY).size() >= TsigKeyHandler.KEYS_MAX
        ? "the limit of "
            + TsigKeyHandler.KEYS_MAX
            + " TSIG keys has been reached; delete an unused key first"
        : "the TSIG key is not visible on this node yet; check with swarmctl key list";
  }
}
