package io.swarmdns.authority.settings;

import com.google.protobuf.Message;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/// The rules by which [SettingKinds] decides whether a change may widen access. An uncertain case
/// counts as widening. An absent setting is the default instance.
public final class AccessWidening {
  static final BiPredicate<Setting, Setting> NEVER = (_, _) -> false;
  static final BiPredicate<Setting, Setting> ALWAYS = (_, _) -> true;
  static final BiPredicate<Setting, Setting> IF_REMOVED = (_, after) -> !after.hasKey();
  static final BiPredicate<Setting, Setting> UNLESS_REMOVED = IF_REMOVED.negate();

  /// In these lists, each element adds access, but an empty list means no restriction.
  private static final Set<String> ALTERNATIVES =
      Set.of("verbs", "keys", "zones", "names", "trees", "types");

  private AccessWidening() {}

  static boolean policy(Setting before, Setting after) {
    var old = before.getSwarm();
    var next = after.getSwarm();
    return (next.getHmacMd5Allowed() && !old.getHmacMd5Allowed())
        || (old.getZoneDefaults().getProtect() && !next.getZoneDefaults().getProtect());
  }

  static boolean grant(Setting before, Setting after) {
    return after.hasKey() ? !after.getGrant().getException() : before.getGrant().getException();
  }

  static boolean apiKey(Setting before, Setting after) {
    return after.hasKey() && !isWithin(after.getApiKey(), before.getApiKey());
  }

  /// A new secret may have other holders.
  public static boolean replacesSecret(Setting before, Setting after) {
    boolean isSame =
        before.getTsigKey().getSecret().equals(after.getTsigKey().getSecret())
            && before.getApiKey().getSecretHash().equals(after.getApiKey().getSecretHash());
    return before.hasKey() && after.hasKey() && !isSame;
  }

  static boolean metadata(Setting before, Setting after) {
    var old = new MetadataEntries(before.getZoneMetadata());
    var next = new MetadataEntries(after.getZoneMetadata());
    return next.mayAllowMoreThan(old)
        || !old.values(MetadataEntries.CATALOG).containsAll(next.values(MetadataEntries.CATALOG));
  }

  static boolean protection(Setting before, Setting after) {
    var old = before.getZoneProtection();
    var next = after.getZoneProtection();
    boolean isDisabled =
        next.hasProtect() && !next.getProtect() && (!old.hasProtect() || old.getProtect());
    return isDisabled
        || (old.getProtect() && old.getInUseSeconds() != next.getInUseSeconds())
        || !next.getLocksList().containsAll(old.getLocksList())
        || !old.getExemptKeysList().containsAll(next.getExemptKeysList())
        || !old.getExemptApiKeysList().containsAll(next.getExemptApiKeysList())
        || !old.getControllerKeysList().containsAll(next.getControllerKeysList())
        || !old.getControllerApiKeysList().containsAll(next.getControllerApiKeysList());
  }

  /// Whether a grant allows only a part of what another grant allows.
  public static boolean narrows(Grant next, Grant old) {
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
