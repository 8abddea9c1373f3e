package io.swarmdns.admin;

import static io.swarmdns.testkit.time.AlwaysTrustedClock.trustedAt;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.TextFormat;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.DeletedZoneExpiry;
import io.swarmdns.proto.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when the keys and pools of a deleted zone expire.
class DeletedZoneExpiryTest {
  private static final long NOW = Duration.ofDays(20_000).toMillis();
  private static final Duration BACKUPS_KEPT = Duration.ofDays(100);

  private final DeletedZoneExpiry expiry =
      new DeletedZoneExpiry(RetentionTime.start(NOW, NOW), trustedAt(NOW));

  private static Setting setting(String name) throws TextFormat.ParseException {
    String text =
        switch (name) {
          case "keys" -> "key {kind: DELETED_ZONE_KEYS name: 'a.test.'} signed_zone {}";
          case "orphan" -> "key {kind: POOL name: 'web'} steering {lifetime: ZONE_DELETED}";
          case "pool" -> "key {kind: POOL name: 'web'} steering {lifetime: ZONE_EXISTS}";
          case "undelegated" ->
              "key {kind: DELEGATION name: 'b.a.test.'} delegation {parent: 'a.test.' stage: REMOVED}";
          case "removing" ->
              "key {kind: DELEGATION name: 'b.a.test.'} delegation {parent: 'a.test.' stage: REMOVING}";
          case "saved" -> "key {kind: SAVED_GROUP name: '0'} saved_group {}";
          case "recipient" -> "key {kind: BACKUP_RECIPIENT name: 'alice'} backup_recipient {}";
          case "outdated" ->
              "key {kind: VAULT_STATE name: 'n1'} vault_state {holder: 'n1' outdated_since_millis: %d}"
                  .formatted(NOW - Duration.ofDays(300).toMillis());
          case "level13" -> "key {kind: FEATURE_LEVEL} feature_level: 13";
          case "node" -> "key {kind: NODE name: 'n2'} node {role: PRIMARY}";
          case "failing" -> "key {kind: UNSAVED_GROUP name: '0'} unsaved_group {why: 'disk full'}";
          default -> throw new IllegalArgumentException(name);
        };
    return TextFormat.parse(text, Setting.class);
  }

  private static Setting retained(String name, int days) throws TextFormat.ParseException {
    long sinceMillis = NOW - Duration.ofDays(days).toMillis();
    return setting(name).toBuilder().setRetainedSinceMillis(sinceMillis).build();
  }

  @ParameterizedTest
  @CsvSource({
    "keys,   31,  recipient,               false",
    "keys,   32,  recipient,               true",
    "orphan, 32,  recipient,               true",
    "pool,   32,  recipient,               false",
    "undelegated, 31, recipient,           false",
    "undelegated, 32, recipient,           true",
    "removing, 32, recipient,              false",
    "keys,   131, recipient saved,         false",
    "keys,   132, recipient saved,         true",
    "keys,   132, saved node,              true",
    "keys,   132, saved node level13,      false",
    "keys,   32,  node level13,            true",
    "keys,   331, recipient saved outdated, false",
    "keys,   332, recipient saved outdated, true",
    "keys,   132, recipient saved failing, false"
  })
  void aSettingExpiresIfNeitherAnUndeleteNorABackupNeedsIt(
      String name, int ageDays, String backups, boolean expires) throws Exception {
    var setting = retained(name, ageDays);
    var all = new ArrayList<>(List.of(setting));
    for (var other : backups.split(" ", -1)) {
      all.add(setting(other));
    }

    assertEquals(
        expires ? List.of(setting) : List.of(),
        expiry.settings(Settings.of(all), BACKUPS_KEPT, List.of()));
  }

  /// The vault of node `n2` is always verified. The other vault is called `other`.
  @ParameterizedTest
  @CsvSource({
    // kind of the other vault, its recorded state, expires
    "external, ,                              false",
    "external, failure: \"unreachable\",      false",
    "external, verified: true,                false",
    "external, verified: true read_millis: 1, true",
    "PRIMARY,  ,                              false",
    "BACKUP,   read_millis: 1,                false",
    "BACKUP,   verified: true read_millis: 1, true",
    "WITNESS,  ,                              true",
    "removed,  ,                              true",
    "removed,  failure: \"unreachable\",      true"
  })
  void everyConfiguredVaultMustHaveBeenVerified(
      String kind, @Nullable String state, boolean expires) throws Exception {
    var keys = retained("keys", 132);
    var all = new ArrayList<>(List.of(keys, setting("saved"), setting("level13"), setting("node")));
    all.add(vaultState("n2", "verified: true read_millis: 1"));
    if (state != null) {
      all.add(vaultState("other", state));
    }
    var external = new ArrayList<String>();
    if (kind.equals("external")) {
      external.add("other");
    } else if (!kind.equals("removed")) {
      String node = "key {kind: NODE name: 'other'} node {role: %s}".formatted(kind);
      all.add(TextFormat.parse(node, Setting.class));
    }

    assertEquals(
        expires ? List.of(keys) : List.of(),
        expiry.settings(Settings.of(all), BACKUPS_KEPT, external));
  }

  private static Setting vaultState(String holder, String fields) throws TextFormat.ParseException {
    return TextFormat.parse(
        "key {kind: VAULT_STATE name: '%s'} vault_state {holder: '%s' %s}"
            .formatted(holder, holder, fields),
        Setting.class);
  }

  @ParameterizedTest
  @CsvSource({"keys, true", "orphan, true", "pool, false", "undelegated, true", "removing, false"})
  void theRetentionOfADeletedZonesSettingStartsOnce(String name, boolean starts) throws Exception {
    var unstamped = setting(name);

    assertEquals(
        List.of(), expiry.settings(Settings.of(List.of(unstamped)), BACKUPS_KEPT, List.of()));
    assertEquals(starts ? retained(name, 0) : unstamped, expiry.stamped(unstamped));
    assertEquals(retained(name, 5), expiry.stamped(retained(name, 5)));
  }
}
