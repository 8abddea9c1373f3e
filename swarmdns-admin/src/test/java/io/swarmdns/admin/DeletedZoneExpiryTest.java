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
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when the keys and pools of a deleted zone expire.
class DeletedZoneExpiryTest {
  private static final long NOW = Duration.ofDays(20_000).toMillis();
  private static final Duration BACKUPS_KEPT = Duration.ofDays(100);
  private static final Map<String, String> SETTINGS =
      Map.of(
          "keys",
          "key {kind: DELETED_ZONE_KEYS name: 'a.test.'} signed_zone {}",
          "orphan",
          "key {kind: POOL name: 'web'} steering {lifetime: ZONE_DELETED}",
          "pool",
          "key {kind: POOL name: 'web'} steering {lifetime: ZONE_EXISTS}",
          "saved",
          "key {kind: SAVED_GROUP name: '0'} saved_group {}",
          "recipient",
          "key {kind: BACKUP_RECIPIENT name: 'alice'} backup_recipient {}",
          "outdated",
          "key {kind: VAULT_STATE name: 'n1'} vault_state {holder: 'n1' outdated_since_millis: %d}"
              .formatted(NOW - Duration.ofDays(300).toMillis()),
          "level13",
          "key {kind: FEATURE_LEVEL} feature_level: 13",
          "verified",
          "key {kind: VAULT_STATE name: 'n2'} vault_state {holder: 'n2' read_millis: 1}",
          "failing",
          "key {kind: UNSAVED_GROUP name: '0'} unsaved_group {why: 'disk full'}");

  private final DeletedZoneExpiry expiry =
      new DeletedZoneExpiry(RetentionTime.start(NOW, NOW), trustedAt(NOW));

  private static Setting setting(String name) throws TextFormat.ParseException {
    return TextFormat.parse(Objects.requireNonNull(SETTINGS.get(name)), Setting.class);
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
    "keys,   131, recipient saved,         false",
    "keys,   132, recipient saved,         true",
    "keys,   132, recipient saved level13, false",
    "keys,   132, saved level13 verified,  true",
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
        expires ? List.of(setting) : List.of(), expiry.settings(Settings.of(all), BACKUPS_KEPT));
  }

  @ParameterizedTest
  @CsvSource({"keys, true", "orphan, true", "pool, false"})
  void theRetentionOfADeletedZonesSettingStartsOnce(String name, boolean starts) throws Exception {
    var unstamped = setting(name);

    assertEquals(List.of(), expiry.settings(Settings.of(List.of(unstamped)), BACKUPS_KEPT));
    assertEquals(starts ? retained(name, 0) : unstamped, expiry.stamped(unstamped));
    assertEquals(retained(name, 5), expiry.stamped(retained(name, 5)));
  }
}
