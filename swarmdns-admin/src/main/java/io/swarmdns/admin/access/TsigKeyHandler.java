package io.swarmdns.admin.access;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.settings.SettingReferences;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.tsig.TsigAlgorithm;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.HmacMd5Setting;
import io.swarmdns.proto.KeyRequest;
import io.swarmdns.proto.ListKeysReply;
import io.swarmdns.proto.PutKeysReply;
import io.swarmdns.proto.PutKeysRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SharedKeyInfo;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates, lists, shows and deletes TSIG keys (RFC 8945).
public record TsigKeyHandler(AdminContext context) {
  private static final Logger LOG = LoggerFactory.getLogger(TsigKeyHandler.class);
  public static final int KEYS_MAX = 10_000;

  /// Stores all acceptable keys of the request, and returns a separate outcome for each key.
  public PutKeysReply put(Actor actor, PutKeysRequest request) throws InterruptedException {
    if (request.getKeysCount() == 0 || request.getKeysCount() > KEYS_MAX) {
      throw Arguments.invalid(
          "the request contains "
              + request.getKeysCount()
              + " TSIG keys, but must contain 1 to "
              + KEYS_MAX);
    }
    long nowMillis = context.clock().millis();
    var proposals =
        request.getKeysList().stream()
            .map(key ->
                TsigKeyProposal.of(key, context.clusterSettings(), context.random(), nowMillis))
            .toList();
    context.changeIfNeeded(actor, now -> putChange(now, proposals, request.getReplace()));
    var after = context.clusterSettings();
    proposals.stream()
        .filter(proposal -> proposal.isHmacMd5() && proposal.isStoredIn(after))
        .forEach(proposal ->
            LOG.warn(
                "TSIG key {} uses hmac-md5, which is obsolete (RFC 8945); replace it with an hmac-sha256 key",
                proposal.key().getName()));
    return PutKeysReply.newBuilder()
        .addAllOutcomes(proposals.stream().map(proposal -> proposal.outcome(after)).toList())
        .build();
  }

  private static Optional<SettingsChange.Builder> putChange(
      Settings now, List<TsigKeyProposal> proposals, boolean replaces) {
    int room = KEYS_MAX - now.all(Kind.TSIG_KEY).size();
    var seen = new HashSet<SettingKey>();
    var change = SettingsChange.newBuilder();
    for (var proposal : proposals) {
      var existing = proposal.existing(now);
      boolean isWanted = proposal.rejection().isEmpty() && seen.add(proposal.key());
      if (!isWanted
          || proposal.isStoredIn(now)
          || (existing.isPresent() ? !replaces : room-- <= 0)) {
        continue;
      }
      change.addSet(proposal.setting());
      existing.ifPresentOrElse(change::addExpected, () -> change.addAbsent(proposal.key()));
    }
    return Optional.of(change).filter(made -> made.getSetCount() > 0);
  }

  public static boolean allowsHmacMd5(Settings now) {
    return now.get(Kind.SWARM, Settings.SINGLETON)
        .filter(policy -> policy.getSwarm().getHmacMd5Allowed())
        .isPresent();
  }

  public static boolean isHmacMd5(Setting key) {
    return key.getTsigKey().getAlgorithm().equals(TsigAlgorithm.HMAC_MD5.toString());
  }

  /// Allows or denies hmac-md5 keys. Denying them fails while such a key exists.
  public Done setHmacMd5(Actor actor, HmacMd5Setting request) throws InterruptedException {
    return context.changeIfNeeded(
        actor,
        now -> {
          var existing =
              now.all(Kind.TSIG_KEY).stream().filter(TsigKeyHandler::isHmacMd5).findFirst();
          if (!request.getAllowed() && existing.isPresent()) {
            throw Arguments.failedPrecondition(
                "TSIG key "
                    + existing.get().getKey().getName()
                    + " still uses hmac-md5; first delete all such keys (see swarmctl key list)");
          }
          return SettingsChanges.policy(
              now, policy -> policy.setHmacMd5Allowed(request.getAllowed()));
        });
  }

  public ListKeysReply list() {
    var now = context.clusterSettings();
    var users = new SettingReferences(now).usersOfTsigKeys();
    var reply = ListKeysReply.newBuilder().setHmacMd5Allowed(allowsHmacMd5(now));
    for (var setting : now.all(Kind.TSIG_KEY)) {
      reply.addKeys(
          info(setting).clearSecret().addAllUses(users.getOrDefault(setting.getKey(), Set.of())));
    }
    return reply.build();
  }

  static SharedKeyInfo.Builder info(Setting setting) {
    return SharedKeyInfo.newBuilder()
        .setName(setting.getKey().getName())
        .setAlgorithm(setting.getTsigKey().getAlgorithm())
        .setCreatedMillis(setting.getTsigKey().getCreatedMillis())
        .setSecret(setting.getTsigKey().getSecret());
  }

  /// Returns a key with its secret. The disclosure is committed first, so that it appears in the
  /// audit log.
  public SharedKeyInfo show(Actor actor, KeyRequest request) throws InterruptedException {
    context.change(
        actor,
        now -> {
          var seen = Arguments.tsigKey(now, request.getName());
          var shown = seen.getTsigKey().toBuilder().setShownMillis(context.clock().millis());
          return SettingsChanges.replace(seen, seen.toBuilder().setTsigKey(shown));
        });
    var now = context.clusterSettings();
    var key = Arguments.tsigKey(now, request.getName());
    return info(key).addAllUses(new SettingReferences(now).usersOf(key.getKey())).build();
  }

  /// @throws io.grpc.StatusRuntimeException if the key does not exist, or is in use and the
  ///   deletion is not forced

  public Done delete(Actor actor, KeyRequest request) throws InterruptedException {
    return context.change(
        actor,
        now -> {
          var key = Arguments.tsigKey(now, request.getName());
          var uses = new SettingReferences(now).usersOf(key.getKey());
          if (!uses.isEmpty() && !request.getForce()) {
            throw Arguments.failedPrecondition(
                "TSIG key "
                    + key.getKey().getName()
                    + " is still used by "
                    + String.join(", ", uses.subList(0, Math.min(uses.size(), 10)))
                    + "; switch to another key there first, or use --force");
          }
          return SettingsChanges.remove(key).setRemovesOnlyUnused(!request.getForce());
        });
  }
}
