package io.swarmdns.admin.declare;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.access.TsigKeyHandler;
import io.swarmdns.admin.access.TsigKeyProposal;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.SettingReferences;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredApiKey;
import io.swarmdns.proto.DeclaredKey;
import io.swarmdns.proto.DeclaredSecret;
import io.swarmdns.proto.PutKeysRequest.NewKey;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.DomainName;
import java.util.Base64;
import java.util.HexFormat;

/// Adds the declared TSIG keys and API keys to a draft. No message contains a secret.
record KeyDeclarations(Draft draft) {
  private static final String HASH_PREFIX = "sha256:";

  /// 28 random letters and digits have about 23 different characters.
  private static final int DISTINCT_CHARACTERS_MIN = 10;

  /// Adds the secrets to an export.
  static void addSecrets(Settings now, Declarations.Builder to) {
    for (var key : to.getKeysBuilderList()) {
      var secret = now.get(Kind.TSIG_KEY, key.getName()).orElseThrow().getTsigKey().getSecret();
      key.getSecretBuilder().setValue(Base64.getEncoder().encodeToString(secret.toByteArray()));
    }
    for (var key : to.getApiKeysBuilderList()) {
      var hash =
          now.get(Kind.API_KEY, key.getKey().getName()).orElseThrow().getApiKey().getSecretHash();
      key.getSecretBuilder().setValue(HASH_PREFIX + HexFormat.of().formatHex(hash.toByteArray()));
    }
  }

  /// Turns the secrets of a request into unresolved references, so that its preview cannot confirm
  /// a guess.
  static ApplySettingsRequest withoutSecrets(ApplySettingsRequest request) {
    var stripped = request.toBuilder().setSecretsOptional(true);
    var reference = DeclaredSecret.newBuilder().setEnv("unresolved").build();
    for (var key : stripped.getSettingsBuilder().getKeysBuilderList()) {
      if (!key.getSecret().getValue().isEmpty()) {
        key.setSecret(reference);
      }
    }
    for (var key : stripped.getSettingsBuilder().getApiKeysBuilderList()) {
      if (!key.getSecret().getValue().isEmpty()) {
        key.setSecret(reference);
      }
    }
    return stripped.build();
  }

  void add() {
    var wanted = draft.wanted();
    if (wanted.hasAllowHmacMd5() || (draft.pruning.covers("keys") && !draft.scope.isLimited())) {
      SettingsChanges.policy(
              draft.now(), policy -> policy.setHmacMd5Allowed(wanted.getAllowHmacMd5()))
          .ifPresent(draft::apply);
    }
    draft.each("keys", wanted.getKeysList(), this::addTsigKey);
    draft.pruning.select("keys", Kind.TSIG_KEY).forEach(draft::remove);
    draft.requireAtMost(TsigKeyHandler.KEYS_MAX, Kind.TSIG_KEY, "TSIG keys");
    if (!TsigKeyHandler.allowsHmacMd5(draft.now())
        && draft.now().all(Kind.TSIG_KEY).stream().anyMatch(TsigKeyHandler::isHmacMd5)) {
      draft.error("a TSIG key still uses hmac-md5; declare allow-hmac-md5: true");
    }

    draft.each("api_keys", wanted.getApiKeysList(), this::addApiKey);
    draft.pruning.select("api_keys", Kind.API_KEY).forEach(this::revoke);
    draft.requireAtMost(ApiKeys.KEYS_MAX, Kind.API_KEY, "API keys");
    var change = SettingsChange.newBuilder();
    draft.differences().forEach(each -> change.mergeFrom(each.change()));
    new SettingReferences(draft.before).sharedSecret(change.build()).ifPresent(draft::error);
  }

  private void addTsigKey(DeclaredKey wanted) {
    var id =
        Settings.key(Kind.TSIG_KEY, Arguments.owner(wanted.getName(), DomainName.ROOT).toString());
    var old = draft.claim(id);
    var text = wanted.getSecret().getValue();
    var key =
        NewKey.newBuilder()
            .setName(wanted.getName())
            .setAlgorithm(wanted.getAlgorithm())
            .setSecret(
                text.isEmpty()
                    ? old.orElse(SettingDifference.ABSENT).getTsigKey().getSecret()
                    : base64(text));
    var proposal =
        TsigKeyProposal.of(
            key.build(), draft.now(), draft.context.random(), draft.context.clock().millis());
    if (!proposal.rejection().isEmpty()) {
      throw Arguments.invalid(proposal.rejection());
    }
    if (!proposal.isStoredIn(draft.now())) {
      draft.set(proposal.setting().toBuilder());
    }
    if (key.getSecret().isEmpty() && wanted.hasSecret()) {
      rejectUnresolved(id, wanted.getSecret());
    }
  }

  private static ByteString base64(String text) {
    try {
      return ByteString.copyFrom(Base64.getDecoder().decode(text.replaceAll("(?<=\\S)\\s+", "")));
    } catch (IllegalArgumentException _) {
      throw Arguments.invalid(
          "the secret of a TSIG key must consist only of base64 text, as from: openssl rand -base64 32");
    }
  }

  private void rejectUnresolved(SettingKey key, DeclaredSecret secret) {
    boolean hasReference = !secret.getFile().isEmpty() || !secret.getEnv().isEmpty();
    if (!(hasReference && draft.request.getDryRun() && draft.request.getSecretsOptional())) {
      throw Arguments.invalid(
          SettingDifference.subject(key)
              + " is new, so it needs its secret; "
              + (hasReference ? "add --secrets DIR" : "declare secret-file or secret-env"));
    }
  }

  private void addApiKey(DeclaredApiKey wanted) {
    var id = Settings.key(Kind.API_KEY, Arguments.name(wanted.getKey().getName()));
    var old =
        draft
            .claim(id)
            .map(Setting::getApiKey)
            .orElseGet(() ->
                ApiKey.newBuilder()
                    .setCreatedBy(draft.actor.author())
                    .setCreatedMillis(draft.context.clock().notBehind().millis())
                    .build());
    if (old.getPurpose() != ApiKey.Purpose.PROGRAM
        || wanted.getKey().getPurpose() != ApiKey.Purpose.PROGRAM) {
      throw Arguments.invalid("sign-in sessions and invitations cannot be declared");
    }
    var key =
        ApiKeys.permissions(wanted.getKey())
            .setName(id.getName())
            .setExpiresMillis(wanted.getKey().getExpiresMillis())
            .setCreatedBy(old.getCreatedBy())
            .setCreatedMillis(old.getCreatedMillis())
            .setUsedMillis(old.getUsedMillis())
            .setSecretHash(
                wanted.getSecret().getValue().isEmpty()
                    ? old.getSecretHash()
                    : hash(id, wanted.getSecret().getValue()));
    if (key.getSecretHash().isEmpty()) {
      rejectUnresolved(id, wanted.getSecret());
      key.setSecretHash(id.getNameBytes()); // Keeps the keys of a preview distinct.
    }
    if (key.build().equals(old)) {
      return;
    }
    if (key.getManageCluster() || old.getManageCluster()) {
      draft.requireClusterManager();
    }
    if (key.getExpiresMillis() != 0 && key.getExpiresMillis() <= draft.context.clock().millis()) {
      draft.warn(SettingDifference.subject(id) + " has already expired");
    }
    draft.set(Setting.newBuilder().setKey(id).setApiKey(key));
  }

  private ByteString hash(SettingKey id, String secret) {
    if (secret.matches(HASH_PREFIX + "\\p{XDigit}{64}")) {
      return ByteString.fromHex(secret.substring(HASH_PREFIX.length()));
    }
    if (!ApiKeys.SECRET.matcher(secret).matches()) {
      throw Arguments.invalid(
          "the secret of an API key must be 'swk' followed by 28 random letters and digits, or a hash from an export");
    }
    var hash = ApiKeys.hash(secret);
    var stored = draft.before.byKey().getOrDefault(id, SettingDifference.ABSENT).getApiKey();
    if (secret.chars().distinct().count() < DISTINCT_CHARACTERS_MIN) {
      var message =
          "the secret of " + SettingDifference.subject(id) + " is not random, so it can be guessed";
      draft.report(
          stored.getSecretHash().equals(hash)
              ? FindingCode.SETTINGS.of(message)
              : FindingCode.WEAK_SECRET.of(message).toBuilder()
                  .setAdvice("generate it from random letters and digits")
                  .build());
    }
    return hash;
  }

  private void revoke(Setting key) {
    var revocation = ApiKeys.revocation(draft.before, key);
    if (draft.actor.level() == Level.OWNER
        && Caller.current() instanceof Caller.KeyHolder(var name)
        && revocation.getRemoveList().contains(Settings.key(Kind.API_KEY, name))) {
      draft.pruning.keepForSafety(
          SettingDifference.subject(key.getKey()) + ", on which your own access depends");
    } else {
      draft.apply(revocation);
    }
  }
}
