package io.swarmdns.authority.settings;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the settings that refer to TSIG keys, views and DNSSEC policies, as [SettingKinds]
/// declares.
public record SettingReferences(Settings settings) {
  /// Maps each TSIG key, view and policy to descriptions of its users, such as `grant 3`.
  public Map<SettingKey, Set<String>> users() {
    return users(SettingReferences::of);
  }

  /// Like [#users()], without the views, which can have an entry for each API key.
  public Map<SettingKey, Set<String>> usersOfTsigKeys() {
    return users(SettingReferences::tsigKeys);
  }

  private Map<SettingKey, Set<String>> users(Function<Setting, Stream<SettingKey>> references) {
    var users = new HashMap<SettingKey, Set<String>>();
    for (var setting :
        SettingKinds.where(row -> row.hasReferences).stream()
            .map(settings::all)
            .flatMap(List::stream)
            .toList()) {
      var kind = SettingKinds.of(setting.getKey().getKind());
      references
          .apply(setting)
          .forEach(key ->
              users
                  .computeIfAbsent(key, _ -> new LinkedHashSet<>())
                  .add(kind.description.apply(setting)));
    }
    return users;
  }

  /// Returns the TSIG keys and views that a setting names, and its DNSSEC policy for new zones.
  public static Stream<SettingKey> of(Setting setting) {
    var kind = SettingKinds.of(setting.getKey().getKind());
    var views =
        kind.namedZones.apply(setting).stream()
            .map(zone -> Settings.key(Kind.VIEW, ZoneId.viewOf(zone)));
    var policy =
        Stream.of(kind.signingPolicy.apply(setting))
            .filter(DefaultSigning::namesStoredPolicy)
            .map(name -> Settings.key(Kind.SIGNING_POLICY, name));
    return Stream.of(tsigKeys(setting), views, policy).flatMap(keys -> keys);
  }

  public List<String> usersOf(SettingKey key) {
    return List.copyOf(users().getOrDefault(key, Set.of()));
  }

  private static Stream<SettingKey> tsigKeys(Setting setting) {
    return SettingKinds.of(setting.getKey().getKind())
        .tsigKeys
        .apply(setting)
        .filter(name -> !name.isEmpty())
        .map(name -> Settings.key(Kind.TSIG_KEY, name));
  }

  /// Returns the reference that a change would break. The handlers check this too, but cannot see
  /// concurrent changes.
  public Optional<String> violation(SettingsChange change) {
    var added = change.getSetList().stream().flatMap(this::addedKeys).toList();
    boolean checksRemovals = change.getRemovesOnlyUnused() && change.getRemoveCount() > 0;
    if (added.isEmpty() && !checksRemovals) {
      return Optional.empty();
    }
    var next = new SettingReferences(settings.with(change));
    var missing =
        added.stream()
            .filter(key -> !next.settings.byKey().containsKey(key))
            .map(key -> "TSIG key " + key.getName() + " does not exist; see swarmctl key list");
    Map<SettingKey, Set<String>> users = checksRemovals ? next.users() : Map.of();
    var used =
        change.getRemoveList().stream()
            .flatMap(key ->
                users.getOrDefault(key, Set.of()).stream()
                    .map(user ->
                        "the setting '"
                            + SettingsValidator.text(key)
                            + "' is still used by "
                            + user));
    return Stream.concat(missing, used).findFirst();
  }

  /// A forced deletion leaves references behind. They may stay, and a catalog passes them on to its
  /// members.
  private Stream<SettingKey> addedKeys(Setting setting) {
    return tsigKeys(setting)
        .filter(key ->
            !setting.getPrimarySource().hasMember()
                && Stream.ofNullable(settings.byKey().get(setting.getKey()))
                    .flatMap(SettingReferences::tsigKeys)
                    .noneMatch(key::equals));
  }

  /// Returns an error if a change gives two API keys the same secret, which must identify one key.
  public Optional<String> sharedSecret(SettingsChange change) {
    boolean hasNewSecret =
        change.getSetList().stream()
            .filter(Setting::hasApiKey)
            .anyMatch(key ->
                !settings
                    .byKey()
                    .getOrDefault(key.getKey(), Setting.getDefaultInstance())
                    .getApiKey()
                    .getSecretHash()
                    .equals(key.getApiKey().getSecretHash()));
    if (!hasNewSecret) {
      return Optional.empty();
    }
    var names = new HashMap<ByteString, String>();
    for (var key : settings.with(change).all(Kind.API_KEY)) {
      var other = names.put(key.getApiKey().getSecretHash(), key.getKey().getName());
      if (other != null) {
        return Optional.of(
            "the API keys %s and %s would have the same secret; generate one secret for each key"
                .formatted(other, key.getKey().getName()));
      }
    }
    return Optional.empty();
  }
}
