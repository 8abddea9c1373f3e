package io.swarmdns.admin.declare;

import com.google.protobuf.Message;
import io.swarmdns.admin.zone.MetadataHandler;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.ZoneMetadata;
import io.swarmdns.proto.ZoneProtection;
import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.Set;

/// Decides whether a change may widen access. An uncertain case counts as widening.
final class AccessWidening {
  /// Bounds the search for the grant that a new grant replaces.
  private static final int REPLACED_MAX = 100;

  /// In these lists, each element adds access, but an empty list means no restriction.
  private static final Set<String> ALTERNATIVES =
      Set.of("verbs", "keys", "zones", "names", "trees", "types");

  private final List<Grant> removedGrants;

  AccessWidening(List<SettingDifference> all) {
    removedGrants =
        all.stream()
            .flatMap(each -> ClusterExport.of(each.before()).getGrantsList().stream())
            .limit(REPLACED_MAX)
            .toList();
  }

  boolean test(SettingDifference change) {
    var before = change.before();
    var after = change.after();
    return switch (change.kind()) {
      case GRANT ->
          change.isRemoval()
              ? before.getGrant().getException()
              : !after.getGrant().getException()
                  && removedGrants.stream()
                      .noneMatch(old -> narrows(ClusterExport.of(after).getGrants(0), old));
      case VIEW -> true; // Clients that leave a view enter another one.
      case PRIVATE_ZONE -> change.isRemoval();
      case TSIG_KEY -> change.replacesSecret();
      case SWARM ->
          (after.getSwarm().getHmacMd5Allowed() && !before.getSwarm().getHmacMd5Allowed())
              || (before.getSwarm().getZoneDefaults().getProtect()
                  && !after.getSwarm().getZoneDefaults().getProtect());
      case ZONE_PROTECTION -> weakens(before.getZoneProtection(), after.getZoneProtection());
      case API_KEY -> !change.isRemoval() && !isWithin(after.getApiKey(), before.getApiKey());
      case ZONE_METADATA -> widens(before.getZoneMetadata(), after.getZoneMetadata());
      case POOL, STEERING_POLICY, SIGNING_POLICY -> false;
      default -> !change.isRemoval();
    };
  }

  static boolean weakens(ZoneProtection old, ZoneProtection next) {
    boolean isDisabled =
        next.hasProtect() && !next.getProtect() && (!old.hasProtect() || old.getProtect());
    return isDisabled
        || (old.getProtect() && old.getInUseSeconds() != next.getInUseSeconds())
        || !next.getLocksList().containsAll(old.getLocksList())
        || !old.getExemptKeysList().containsAll(next.getExemptKeysList())
        || !old.getExemptApiKeysList().containsAll(next.getExemptApiKeysList());
  }

  static boolean widens(ZoneMetadata old, ZoneMetadata next) {
    var before = new MetadataEntries(old);
    var after = new MetadataEntries(next);
    return next.getEntriesCount() > 0
        && (MetadataHandler.widensAccess(before, after)
            || !before
                .values(MetadataEntries.CATALOG)
                .containsAll(after.values(MetadataEntries.CATALOG)));
  }

  private static boolean narrows(Grant next, Grant old) {
    if (!isWithin(
        next.toBuilder().clearNetworks().build(), old.toBuilder().clearNetworks().build())) {
      return false;
    }
    var networks = old.getNetworksList().stream().map(Prefix::parse).toList();
    return networks.isEmpty()
        || (next.getNetworksCount() > 0
            && next.getNetworksList().stream()
                .map(Prefix::parse)
                .allMatch(inner ->
                    networks.stream()
                        .anyMatch(outer ->
                            outer.length() <= inner.length() && outer.contains(inner.address()))));
  }

  private static boolean isWithin(Message inner, Message outer) {
    return inner.getDescriptorForType().getFields().stream()
        .allMatch(field ->
            inner.getField(field).equals(outer.getField(field))
                || (ALTERNATIVES.contains(field.getName())
                    && inner.getRepeatedFieldCount(field) > 0
                    && ((List<?>) outer.getField(field))
                        .containsAll((List<?>) inner.getField(field))));
  }
}
