package io.swarmdns.authority.timed;

import io.swarmdns.authority.acl.ApiKeyScope;
import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.StoredTimedChange;
import io.swarmdns.zone.name.ZoneId;
import java.util.HexFormat;
import java.util.Optional;

/// Checks whether the author of a timed change may still change the zone. Only lasting credentials
/// count, so neither signing out nor the expiry of a credential stops a change.
public record TimedAuthors(Settings cluster, ZoneId zone) {

  /// Returns why the change's next step must not run, if it must not. The author's own additions
  /// are always removed, because a revocation must not make them permanent.
  public Optional<String> rejection(TimedChange change) {
    var header = change.header();
    boolean removesAdditions = change.nextStep() == TimedChange.Step.REVERT && change.isAddition();
    return removesAdditions || (hasEnrolment(header) && hasApiKey(header))
        ? Optional.empty()
        : Optional.of(
            "the credential of %s was revoked or removed, or no longer permits the change"
                .formatted(header.getAuthor()));
  }

  private boolean hasEnrolment(StoredTimedChange header) {
    return header.getEnrolment().isEmpty()
        || cluster.all(Kind.ADMIN).stream()
            .map(Setting::getAdmin)
            .filter(admin -> enrolment(admin).equals(header.getEnrolment()))
            .anyMatch(admin -> isSufficient(admin.getLevel(), header) && covers(admin));
  }

  private static String enrolment(AdminPolicy admin) {
    return HexFormat.of().formatHex(admin.getEnrolment().toByteArray());
  }

  private boolean covers(AdminPolicy admin) {
    var zones = ZoneSelection.parse(admin.getZonesList(), admin.getIncludePrivate());
    return admin.getZonesCount() == 0
        || (cluster.isPrivate(zone) ? zones.coversPrivate(zone) : zones.coversPublic(zone));
  }

  private boolean hasApiKey(StoredTimedChange header) {
    return header.getApiKey().isEmpty()
        || cluster
            .get(Kind.API_KEY, header.getApiKey())
            .map(Setting::getApiKey)
            .filter(key -> key.getCreatedMillis() == header.getApiKeyCreatedMillis())
            .filter(key -> isSufficient(key.getLevel(), header) && covers(key))
            .isPresent();
  }

  private boolean covers(ApiKey key) {
    var scope = new ApiKeyScope(key);
    return scope.coversWholeZones() && scope.coversZone(zone, cluster::isPrivate);
  }

  private static boolean isSufficient(Level level, StoredTimedChange header) {
    return level == Level.OWNER || (level == Level.EDITOR && !overridesLocks(header));
  }

  public static boolean overridesLocks(StoredTimedChange header) {
    return header.getOverrideList().stream().anyMatch(name -> Guard.parse(name) == Guard.LOCKED);
  }
}
