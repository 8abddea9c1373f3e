package io.swarmdns.admin.access;

import io.swarmdns.admin.finding.setting.GrantAdvice;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.GrantValidator;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.rpc.ZoneListCheck;
import io.swarmdns.authority.settings.GrantNumbers;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Adds grants to the settings, for a single request and for a settings file. Not thread-safe.
public final class GrantEditor {

  public static final int GRANTS_MAX = 10_000;

  /// The explicit forms of the empty lists in a grant.
  public static final List<String> ALL_ZONES = List.of(".");

  public static final List<String> ALL_NETWORKS = List.of("0.0.0.0/0", "::/0");

  private final Map<Grant, List<SettingKey>> keysByGrant = new HashMap<>();
  private int lastNumber;

  /// @param keys the grants that equal the wanted one; several only in old settings
  /// @param change empty if such a grant exists
  public record Put(List<SettingKey> keys, Optional<SettingsChange.Builder> change) {}

  public GrantEditor(Settings stored) {
    for (var setting : stored.all(Kind.GRANT)) {
      keysByGrant
          .computeIfAbsent(meaning(setting.getGrant()), _ -> new ArrayList<>())
          .add(setting.getKey());
    }
    lastNumber = GrantNumbers.last(stored);
  }

  /// A stored grant stays valid even after the forced deletion of a key or view that it names.
  ///
  /// @param now the stored settings with the changes so far
  public Put put(Settings now, Grant wanted, long nowMillis) {
    var grant = keysByGrant.containsKey(meaning(wanted)) ? wanted : GrantValidator.validate(wanted);
    var existing = keysByGrant.get(meaning(grant));
    if (existing != null) {
      return new Put(existing, Optional.empty());
    }
    ZoneListCheck.requireViews(now, grant.getZonesList());
    // The change fails if one of the TSIG keys is deleted concurrently.
    var tsigKeys = grant.getKeysList().stream().map(name -> Arguments.tsigKey(now, name)).toList();
    var setting =
        SettingsChanges.setting(Kind.GRANT, Integer.toString(++lastNumber))
            .setGrant(grant.toBuilder().setCreatedMillis(nowMillis));
    var keys = List.of(setting.getKey());
    keysByGrant.put(meaning(grant), keys);
    return new Put(keys, Optional.of(SettingsChanges.create(setting).addAllExpected(tsigKeys)));
  }

  private static Grant meaning(Grant grant) {
    return explicit(grant).toBuilder().clearCreatedMillis().build();
  }

  /// Returns an equivalent grant that does not allow anything through an empty list of zones or
  /// clients.
  public static Grant explicit(Grant grant) {
    var explicit = grant.toBuilder();
    if (grant.getZonesCount() == 0 && !grant.getException()) {
      explicit.addAllZones(ALL_ZONES);
    }
    if (GrantAdvice.isForAnybody(grant)) {
      explicit.addAllNetworks(ALL_NETWORKS);
    }
    return explicit.build();
  }
}
