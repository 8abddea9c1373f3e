package io.swarmdns.authority.settings;

import static io.swarmdns.authority.settings.SettingKind.withName;

import io.swarmdns.authority.settings.SettingKind.Effect;
import io.swarmdns.authority.settings.SettingKind.Lifetime;
import io.swarmdns.authority.settings.SettingKind.Restore;
import io.swarmdns.proto.Secondary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.zone.name.ZoneId;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The table of the kinds of settings. Validation, references, the audit log, restores and the
/// deletion of zones consult it instead of naming kinds, and a new kind does not compile until it
/// has a row.
///
/// The audit texts are stored, and the audit log's zone filter matches those that start with `zone
/// ORIGIN`.
public final class SettingKinds {
  private static final String STATUS = "it is status, not intent";
  private static final String OF_NODES = "it refers to the nodes of one cluster";
  private static final String OF_CA = "it is valid only with the CA of one cluster";
  private static final String GENERATED = "it holds generated secrets, which only backups contain";

  private static final Map<Kind, SettingKind> ROWS =
      Arrays.stream(Kind.values()).collect(Collectors.toMap(kind -> kind, SettingKinds::row));
  private static final List<Kind> DEPENDENT = where(row -> row.lifetime() != Lifetime.INDEPENDENT);

  private SettingKinds() {}

  public static SettingKind of(Kind kind) {
    return Objects.requireNonNull(ROWS.get(kind));
  }

  public static List<Kind> where(Predicate<SettingKind> test) {
    return Arrays.stream(Kind.values())
        .filter(kind -> kind != Kind.UNRECOGNIZED && test.test(of(kind)))
        .toList();
  }

  /// Returns the settings that depend on the existence of a zone.
  public static Stream<Setting> dependingOn(Settings settings, ZoneId zone) {
    var id = zone.toString();
    return DEPENDENT.stream()
        .filter(settings::mayHave)
        .flatMap(kind ->
            Stream.concat(settings.get(kind, id).stream(), settings.startingWith(kind, id + " ")));
  }

  private static SettingKind row(Kind kind) {
    return switch (kind) {
      case KIND_UNSPECIFIED,
          UNRECOGNIZED,
          REVOCATION,
          CATALOG_STANDING,
          PRIMARY_CONTACT,
          DELETED_ZONE_SERIAL,
          SAVED_GROUP,
          SAVED_JOURNAL,
          SAVED_FILES,
          UNSAVED_GROUP ->
          new SettingKind(Restore.NEVER).notExported(STATUS);
      case SWARM ->
          new SettingKind(Restore.REVOCABLE)
              .affects(Effect.EDITS)
              .signsWith(
                  _ -> "the zone defaults",
                  it -> it.getSwarm().getZoneDefaults().getSigningPolicy())
              .audit(SettingTexts::policy, "")
              .exported(
                  SettingExports::policy,
                  _ -> "cluster settings",
                  _ -> AccessRole.PERMITS_AND_RESTRICTS,
                  AccessWidening::policy);
      case NODE ->
          new SettingKind(Restore.NEVER)
              .audit(SettingTexts::node, "node %s removed")
              .notExported(OF_NODES);
      case TOKEN ->
          new SettingKind(Restore.NEVER)
              .audit((_, now) -> SettingTexts.token(now), "join token %s removed")
              .notExported(OF_NODES);
      case ADMIN ->
          new SettingKind(Restore.NEVER)
              .refersTo(
                  withName("administrator %s"),
                  _ -> Stream.empty(),
                  it -> it.getAdmin().getZonesList())
              .audit(SettingTexts::administrator, "administrator %s revoked")
              .notExported(OF_CA);
      // Misuse of a revoked key might be the reason for a restore.
      case API_KEY ->
          new SettingKind(Restore.NEWEST)
              .refersTo(
                  withName("API key %s"), _ -> Stream.empty(), it -> it.getApiKey().getZonesList())
              .audit(
                  (before, now) ->
                      before
                          .map(old -> SettingTexts.changedApiKey(old.getApiKey(), now.getApiKey()))
                          .orElseGet(() -> SettingTexts.apiKey(now.getApiKey())),
                  it -> SettingTexts.removedApiKey(it.getApiKey()))
              .exported(
                  SettingExports::apiKey,
                  called("API key"),
                  _ -> AccessRole.PERMITS,
                  AccessWidening::apiKey);
      case ISSUER ->
          new SettingKind(Restore.NEVER)
              .audit("the key that issues certificates was replaced", "")
              .notExported(OF_CA);
      // A saved level below the floor keeps the jobs waiting until the cluster is founded.
      case FEATURE_LEVEL ->
          new SettingKind(Restore.AS_SAVED)
              .audit((_, now) -> "the feature level is now " + now.getFeatureLevel(), "")
              .notExported(STATUS);
      // The restored deleted zones have stamps of this time.
      case CLUSTER_TIME ->
          new SettingKind(Restore.AS_SAVED)
              .audit(
                  (_, now) ->
                      "the time %s was confirmed"
                          .formatted(
                              Instant.ofEpochMilli(now.getClusterTime().getCalendarMillis())),
                  "")
              .notExported(STATUS);
      case LAST_GRANT -> new SettingKind(Restore.NEWEST).notExported(STATUS);
      case COOKIE_SECRETS ->
          new SettingKind(Restore.AS_SAVED)
              .audit("the DNS cookie secret was renewed", "")
              .notExported(GENERATED);
      case PLACED_GROUP ->
          new SettingKind(Restore.NEVER)
              .named(name -> name.matches("[1-9][0-9]{0,2}"))
              .audit((_, now) -> SettingTexts.group(now), "")
              .notExported(OF_NODES);
      case PLACED_ZONE ->
          new SettingKind(Restore.NEVER)
              .named(SettingKinds::isZone)
              .ownedBy(SettingKey::getName, Lifetime.INDEPENDENT)
              .audit((_, now) -> SettingTexts.placed(now), SettingTexts::unplaced)
              .notExported(OF_NODES);
      case LOST_ZONE ->
          new SettingKind(Restore.AS_SAVED)
              .named(SettingKinds::isZone)
              .ownedBy(SettingKey::getName, Lifetime.UNTIL_CREATED)
              .audit("zone %s was lost with its placement group", "")
              .notExported(STATUS);
      // A restored zone is as incomplete as it was when it was saved.
      case RESERVED_ZONE ->
          new SettingKind(Restore.AS_SAVED)
              .named(SettingKinds::isZone)
              .ownedBy(SettingKey::getName, Lifetime.INDEPENDENT)
              .affects(Effect.ACCESS)
              .audit("zone %s is reserved", "zone %s is no longer reserved")
              .notExported(STATUS);
      case IGNORED_RECORDS ->
          new SettingKind(Restore.AS_SAVED)
              .named(SettingKinds::isZone)
              .ownedBy(SettingKey::getName, Lifetime.ENDS_WITH_ZONE)
              .audit(
                  (_, now) ->
                      SettingTexts.zone(
                          now,
                          "has the ignore patterns " + now.getIgnoredRecords().getPatternsList()),
                  "zone %s no longer has ignore patterns")
              .exported(
                  SettingExports::ignored,
                  called("zone"),
                  _ -> AccessRole.RESTRICTS,
                  AccessWidening.NEVER);
      case DELEGATION ->
          new SettingKind(Restore.AS_SAVED)
              .named(SettingKinds::isZone)
              .ownedBy(SettingKey::getName, Lifetime.RETAINED)
              .affects(Effect.EDITS)
              .audit(SettingTexts::delegation, "zone %s no longer has a managed delegation")
              .exported(
                  SettingExports::delegation,
                  called("zone"),
                  _ -> AccessRole.PERMITS,
                  AccessWidening.NEVER);
      case BACKUP_RECIPIENT ->
          new SettingKind(Restore.REVOCABLE)
              .audit("backup recipient %s added", "backup recipient %s removed")
              .exported(
                  SettingExports::recipient,
                  called("backup recipient"),
                  _ -> AccessRole.PERMITS,
                  AccessWidening.UNLESS_REMOVED);
      case BACKUP_SIGNER ->
          new SettingKind(Restore.NEVER).audit(SettingTexts::backupSigner, "").notExported(OF_CA);
      case VAULT_STATE -> new SettingKind(Restore.NEVER).notExported(STATUS);
      case BACKUP_DRILL ->
          new SettingKind(Restore.NEVER)
              .audit("a restore from the backups was tested", "")
              .notExported(STATUS);
      case TSIG_KEY ->
          new SettingKind(Restore.REVOCABLE)
              .audit(SettingTexts::key, "TSIG key %s deleted")
              .exported(
                  SettingExports::key,
                  called("TSIG key"),
                  _ -> AccessRole.USED_BY_SETTINGS,
                  AccessWidening::replacesSecret);
      case GRANT ->
          new SettingKind(Restore.REVOCABLE)
              .named(name -> name.matches("[1-9][0-9]{0,8}"))
              .affects(Effect.ACCESS)
              .refersTo(
                  SettingTexts::grant,
                  it -> it.getGrant().getKeysList().stream(),
                  it -> it.getGrant().getZonesList())
              .audit(
                  (_, now) ->
                      SettingTexts.grant(now) + " created: " + SettingTexts.terms(now.getGrant()),
                  it -> SettingTexts.grant(it) + " revoked: " + SettingTexts.terms(it.getGrant()))
              .exported(
                  SettingExports::grant, _ -> "grant", AccessRole::ofGrant, AccessWidening::grant);
      case SECONDARY ->
          new SettingKind(Restore.AS_SAVED)
              .refersTo(
                  withName("secondary %s"),
                  SettingKinds::secondaryKeys,
                  it -> it.getSecondary().getZonesList())
              .audit(SettingTexts::secondary, "secondary server %s removed")
              .exported(
                  SettingExports::secondary,
                  called("secondary"),
                  _ -> AccessRole.PERMITS,
                  AccessWidening.UNLESS_REMOVED);
      case AUTO_PRIMARY ->
          new SettingKind(Restore.REVOCABLE)
              .audit("autoprimary %s added", "autoprimary %s removed")
              .exported(
                  SettingExports::autoPrimary,
                  called("auto primary"),
                  _ -> AccessRole.PERMITS,
                  AccessWidening.UNLESS_REMOVED);
      case VIEW ->
          new SettingKind(Restore.REVOCABLE)
              .affects(Effect.ACCESS)
              .refersTo(
                  withName("view %s"),
                  it -> it.getView().getClientsList().stream().map(ViewMatch::getKey),
                  _ -> List.of())
              .audit(SettingTexts::view, "view %s deleted")
              .exported(
                  SettingExports::view,
                  called("view"),
                  _ -> AccessRole.SELECTS_CLIENTS,
                  AccessWidening.ALWAYS);
      case PRIVATE_ZONE ->
          new SettingKind(Restore.SAVED_OR_NEWEST)
              .named(SettingKinds::isZone)
              .ownedBy(SettingKey::getName, Lifetime.INDEPENDENT)
              .affects(Effect.ACCESS)
              .audit("zone %s is private", "zone %s is no longer private")
              .exported(
                  SettingExports::privacy,
                  called("zone"),
                  _ -> AccessRole.RESTRICTS,
                  AccessWidening.IF_REMOVED);
      case ZONE_METADATA ->
          new SettingKind(Restore.REVOCABLE)
              .ownedBy(SettingKey::getName, Lifetime.ENDS_WITH_ZONE)
              .affects(Effect.ACCESS)
              .refersTo(withName("zone %s"), SettingKinds::metadataKeys, _ -> List.of())
              .audit(
                  (_, now) ->
                      SettingTexts.zone(
                          now,
                          "has the metadata " + new MetadataEntries(now.getZoneMetadata()).all()),
                  "zone %s no longer has metadata")
              .exported(
                  SettingExports::metadata,
                  called("zone"),
                  AccessRole::ofMetadata,
                  AccessWidening::metadata);
      case FOLLOWED_ZONE ->
          new SettingKind(Restore.NEVER)
              .ownedBy(SettingKey::getName, Lifetime.INDEPENDENT)
              .audit(
                  (_, now) ->
                      SettingTexts.zone(
                          now, "is loaded from a file on node " + now.getFollowedZone().getNode()),
                  "zone %s is no longer loaded from a file")
              .notExported(OF_NODES);
      case PRIMARY_SOURCE ->
          new SettingKind(Restore.AS_SAVED)
              .ownedBy(SettingKey::getName, Lifetime.INDEPENDENT)
              .affects(Effect.EDITS)
              .refersTo(
                  SettingTexts::secondaryZone,
                  it -> Stream.of(it.getPrimarySource().getKey()),
                  _ -> List.of())
              .audit(SettingTexts::source, "zone %s is no longer a secondary zone")
              .exported(
                  SettingExports::primaries,
                  called("zone"),
                  _ -> AccessRole.PERMITS,
                  AccessWidening.UNLESS_REMOVED);
      case FOLLOWED_CATALOG ->
          new SettingKind(Restore.AS_SAVED)
              .named(SettingKinds::isZone)
              .ownedBy(SettingKey::getName, Lifetime.INDEPENDENT)
              .audit((_, now) -> SettingTexts.catalog(now), "catalog %s is no longer consumed")
              .exported(
                  SettingExports::followedCatalog,
                  called("zone"),
                  _ -> AccessRole.PERMITS,
                  AccessWidening.UNLESS_REMOVED);
      case CATALOG_TEMPLATE ->
          new SettingKind(Restore.AS_SAVED)
              .refersTo(
                  withName("catalog template %s"),
                  it -> Stream.of(it.getCatalogTemplate().getKey()),
                  _ -> List.of())
              .signsWith(
                  withName("catalog template %s"), it -> it.getCatalogTemplate().getSigningPolicy())
              .audit("catalog template %s set", "catalog template %s removed")
              .exported(
                  SettingExports::template,
                  called("catalog template"),
                  _ -> AccessRole.PERMITS,
                  AccessWidening.UNLESS_REMOVED);
      case OFFERED_CATALOG ->
          new SettingKind(Restore.AS_SAVED)
              .named(SettingKinds::isZone)
              .ownedBy(SettingKey::getName, Lifetime.INDEPENDENT)
              .affects(Effect.EDITS)
              .refersTo(
                  withName("catalog %s"),
                  _ -> Stream.empty(),
                  it -> it.getOfferedCatalog().getZonesList())
              .audit("catalog %s lists this cluster's zones", "catalog %s is no longer produced")
              .exported(
                  SettingExports::offeredCatalog,
                  called("catalog"),
                  _ -> AccessRole.PERMITS_AND_RESTRICTS,
                  AccessWidening.ALWAYS);
      // The DS records in the parent zones refer to the newest keys.
      case SIGNED_ZONE ->
          new SettingKind(Restore.NEWEST)
              .ownedBy(SettingKey::getName, Lifetime.RETAINED)
              .affects(Effect.EDITS)
              .audit(SettingTexts::signed, "zone %s is no longer signed")
              .exported(
                  SettingExports::signing,
                  called("zone"),
                  _ -> AccessRole.USED_BY_ZONES,
                  AccessWidening.NEVER);
      case PENDING_SIGNING ->
          new SettingKind(Restore.NEVER)
              .named(SettingKinds::isZone)
              .ownedBy(SettingKey::getName, Lifetime.INDEPENDENT)
              .audit((_, now) -> SettingTexts.pendingSigning(now), "")
              .notExported(STATUS);
      case DELETED_ZONE_KEYS ->
          new SettingKind(Restore.NEWEST)
              .ownedBy(SettingKey::getName, Lifetime.RETAINED)
              .affects(Effect.EDITS)
              .audit(SettingTexts::retainedKeys, "")
              .notExported(GENERATED);
      case SIGNING_POLICY ->
          new SettingKind(Restore.NEWEST)
              .affects(Effect.EDITS)
              .audit("signing policy %s set", "signing policy %s removed")
              .exported(
                  SettingExports::signingPolicy,
                  called("signing policy"),
                  _ -> AccessRole.USED_BY_ZONES,
                  AccessWidening.NEVER);
      case KEY_SEAL ->
          new SettingKind(Restore.NEWEST).audit(SettingTexts::seal, "").notExported(GENERATED);
      // A server in maintenance stays there, whatever the restored point in time.
      case TARGET_DRAIN ->
          new SettingKind(Restore.NEWEST)
              .ownedBy(SteeringSettings::zone, Lifetime.ENDS_WITH_ZONE)
              .audit(
                  (_, now) -> DrainSettings.describe(now.getTargetDrain()),
                  it -> DrainSettings.subject(it.getTargetDrain()) + " is no longer drained")
              .notExported(STATUS);
      case ZONE_PROTECTION ->
          new SettingKind(Restore.AS_SAVED)
              .named(SettingKinds::isZone)
              .ownedBy(SettingKey::getName, Lifetime.ENDS_WITH_ZONE)
              .affects(Effect.EDITS)
              .refersTo(
                  withName("the protection of zone %s"),
                  it ->
                      Stream.concat(
                          it.getZoneProtection().getExemptKeysList().stream(),
                          it.getZoneProtection().getControllerKeysList().stream()),
                  _ -> List.of())
              .audit(Protection::describeChange, "zone %s no longer has protection settings")
              .exported(
                  SettingExports::protection,
                  called("zone"),
                  _ -> AccessRole.RESTRICTS,
                  AccessWidening::protection);
      case GUARD_SUSPENSION ->
          new SettingKind(Restore.NEVER)
              .ownedBy(Protection::zoneOfEvent, Lifetime.ENDS_WITH_ZONE)
              .affects(Effect.EDITS)
              .audit(
                  (_, now) -> Protection.describeSuspension(now),
                  "zone %s has a guard back in force after its suspension")
              .notExported(STATUS);
      // An earlier certificate might have expired.
      case TLS_CERTIFICATE ->
          new SettingKind(Restore.NEWEST)
              .audit(SettingTexts::certificate, "the TLS certificate was removed")
              .notExported(GENERATED);
      case GUARD_REFUSAL ->
          new SettingKind(Restore.NEVER)
              .ownedBy(Protection::zoneOfEvent, Lifetime.ENDS_WITH_ZONE)
              .notExported(STATUS);
      case POOL, STEERING_POLICY ->
          new SettingKind(Restore.AS_SAVED)
              .ownedBy(SteeringSettings::zone, Lifetime.RETAINED)
              .affects(Effect.EDITS)
              .audit(
                  (_, now) -> SettingTexts.steering(now),
                  it -> SettingTexts.steeringSubject(it) + " deleted")
              .exported(
                  SettingExports::steering,
                  SteeringSettings::describe,
                  _ -> AccessRole.USED_BY_ZONES,
                  AccessWidening.NEVER);
    };
  }

  private static Function<SettingKey, String> called(String noun) {
    return key -> noun + " " + key.getName();
  }

  private static boolean isZone(String name) {
    try {
      return ZoneId.parse(name).toString().equals(name);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private static Stream<String> secondaryKeys(Setting setting) {
    var server = setting.getSecondary();
    return Stream.concat(
        Stream.of(server.getKey()),
        server.getKeyOverridesList().stream().map(Secondary.KeyOverride::getKey));
  }

  private static Stream<String> metadataKeys(Setting setting) {
    return Stream.of(MetadataEntries.TRANSFER_KEYS, MetadataEntries.UPDATE_KEYS)
        .flatMap(kind -> new MetadataEntries(setting.getZoneMetadata()).keys(kind).stream());
  }
}
