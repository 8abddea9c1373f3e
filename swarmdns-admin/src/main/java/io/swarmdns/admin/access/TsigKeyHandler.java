package io.swarmdns.admin.access;

import io.grpc.Status;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.gossip.channel.GrpcError;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.KeyRequest;
import io.swarmdns.proto.ListKeysReply;
import io.swarmdns.proto.PutKeysReply;
import io.swarmdns.proto.PutKeysRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SharedKeyInfo;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Secrets that the swarm shares with other servers (TSIG).
///
/// @param state the settings as they are
public record TsigKeyHandler(
    Supplier<Settings> state, SettingsWriter settings, SecureRandom random, InstantSource clock) {
  static final int KEYS_MAX = 10_000;

  /// Takes what can be taken, and tells each what became of it.
  public PutKeysReply put(Actor actor, PutKeysRequest request) throws InterruptedException {
    if (request.getKeysCount() == 0 || request.getKeysCount() > KEYS_MAX) {
      throw Arguments.invalid(request.getKeysCount() + " keys; 1 to " + KEYS_MAX);
    }
    long nowMillis = clock.millis();
    var proposals =
        request.getKeysList().stream()
            .map(key -> TsigKeyProposal.of(key, random, nowMillis))
            .toList();
    settings.change(actor.author(), now -> putChange(now, proposals, request.getReplace()));
    var after = state.get();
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

  public ListKeysReply list() {
    var now = state.get();
    var uses = TsigKeyReferences.of(now);
    var reply = ListKeysReply.newBuilder();
    for (var setting : now.all(Kind.TSIG_KEY)) {
      reply.addKeys(info(setting).clearSecret().addAllUses(uses.of(setting.getKey().getName())));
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

  /// Notes down that the secret was told before it is.
  public SharedKeyInfo show(Actor actor, KeyRequest request) throws InterruptedException {
    settings.change(
        actor.author(),
        now -> {
          var seen = Arguments.tsigKey(now, request.getName());
          var shown = seen.getTsigKey().toBuilder().setShownMillis(clock.millis());
          return Optional.of(
              SettingsChange.newBuilder()
                  .addExpected(seen)
                  .addSet(seen.toBuilder().setTsigKey(shown)));
        });
    var now = state.get();
    var key = Arguments.tsigKey(now, request.getName());
    return info(key).addAllUses(TsigKeyReferences.of(now).of(key.getKey().getName())).build();
  }

  /// @throws io.grpc.StatusRuntimeException when there is no such key

  public Done delete(Actor actor, KeyRequest request) throws InterruptedException {
    settings.change(
        actor.author(),
        now -> {
          var key = Arguments.tsigKey(now, request.getName());
          var uses = TsigKeyReferences.of(now).of(key.getKey().getName());
          if (!uses.isEmpty() && !request.getForce()) {
            throw GrpcError.of(
                Status.FAILED_PRECONDITION,
                key.getKey().getName()
                    + " is used by "
                    + String.join(", ", uses.subList(0, Math.min(uses.size(), 10)))
                    + ": give them another key first, or use --force");
          }
          return Optional.of(SettingsChange.newBuilder().addExpected(key).addRemove(key.getKey()));
        });
    return Done.getDefaultInstance();
  }
}
