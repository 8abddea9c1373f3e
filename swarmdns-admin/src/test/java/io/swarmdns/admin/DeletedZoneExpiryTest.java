package io.swarmdns.admin;

import static io.swarmdns.testkit.time.AlwaysTrustedClock.trustedAt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.protobuf.TextFormat;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.DeletedZoneExpiry;
import io.swarmdns.proto.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests when the keys and pools of a deleted zone expire.
class DeletedZoneExpiryTest {
  private static final long NOW = Duration.ofDays(20_000).toMillis();
  private static final String VERIFIED = "verified: true read_millis: " + NOW;
  private static final String KEEPS_100_DAYS = keeping(100, "");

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
          case "failing" -> "key {kind: UNSAVED_GROUP name: '0'} unsaved_group {why: 'disk full'}";
          default -> throw new IllegalArgumentException(name);
        };
    return TextFormat.parse(text, Setting.class);
  }

  private static Setting retained(String name, int days) throws TextFormat.ParseException {
    long sinceMillis = NOW - Duration.ofDays(days).toMillis();
    return setting(name).toBuilder().setRetainedSinceMillis(sinceMillis).build();
  }

  private static String keeping(int days, String more) {
    return " configuration {kept_millis: %d %s}".formatted(Duration.ofDays(days).toMillis(), more);
  }

  private static Setting node(String name, String role) throws TextFormat.ParseException {
    return TextFormat.parse(
        "key {kind: NODE name: '%s'} node {role: %s}".formatted(name, role), Setting.class);
  }

  /// Returns whether a setting expires in a cluster whose node `n1` has a verified vault.
  private boolean expires(Setting setting, List<Setting> others) throws TextFormat.ParseException {
    var all = new ArrayList<>(others);
    all.addAll(
        List.of(setting, node("n1", "PRIMARY"), vaultState("n1", VERIFIED + KEEPS_100_DAYS)));
    return expiry.settings(Settings.of(all)).equals(List.of(setting));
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
    "keys,   132, recipient saved failing, false"
  })
  void aSettingExpiresIfNeitherAnUndeleteNorABackupNeedsIt(
      String name, int ageDays, String backups, boolean expires) throws Exception {
    var others = new ArrayList<Setting>();
    for (var other : backups.split(" ", -1)) {
      others.add(setting(other));
    }

    assertEquals(expires, expires(retained(name, ageDays), others));
  }

  /// The states of a second vault, and whether they let keys expire that are 132 days old.
  static Stream<Arguments> states() {
    long dayMillis = Duration.ofDays(1).toMillis();
    return Stream.of(
        arguments("", false),
        arguments("verified: true", false),
        arguments("read_millis: " + NOW, false),
        arguments(VERIFIED, true),
        arguments(VERIFIED + " failure: 'unreachable'", false),
        arguments("verified: true read_millis: " + (NOW - 131 * dayMillis), true),
        arguments("verified: true read_millis: " + (NOW - 133 * dayMillis), false),
        arguments(VERIFIED + " outdated_since_millis: " + (NOW - 100 * dayMillis), true),
        arguments(VERIFIED + " outdated_since_millis: " + (NOW - 101 * dayMillis), false));
  }

  @ParameterizedTest
  @MethodSource("states")
  void theVaultOfEveryNodeCounts(String state, boolean expires) throws Exception {
    var others =
        List.of(setting("saved"), node("n2", "BACKUP"), vaultState("n2", state + KEEPS_100_DAYS));

    assertEquals(expires, expires(retained("keys", 132), others));
  }

  @ParameterizedTest
  @MethodSource("states")
  void anExternalVaultOfOneNodeCounts(String state, boolean expires) throws Exception {
    var others = new ArrayList<>(List.of(setting("saved"), node("n2", "PRIMARY")));
    others.add(vaultState("n2", VERIFIED + keeping(100, "external_vaults: '/mnt'")));
    if (!state.isEmpty()) {
      others.add(vaultState("/mnt", state));
    }

    assertEquals(expires, expires(retained("keys", 132), others));
  }

  @ParameterizedTest
  @CsvSource({"231, false", "232, true"})
  void theLongestRetentionOfAnyNodeCounts(int ageDays, boolean expires) throws Exception {
    var others =
        List.of(
            setting("saved"), node("n2", "BACKUP"), vaultState("n2", VERIFIED + keeping(200, "")));

    assertEquals(expires, expires(retained("keys", ageDays), others));
  }

  @Test
  void nothingExpiresWhileTheConfigurationOfANodeIsUnknown() throws Exception {
    var others = new ArrayList<>(List.of(setting("saved"), node("n2", "PRIMARY")));
    assertFalse(expires(retained("keys", 999), others));

    others.add(vaultState("n2", VERIFIED));
    assertFalse(expires(retained("keys", 999), others));
  }

  @Test
  void witnessesAndRemovedVaultsDoNotCount() throws Exception {
    var others =
        List.of(
            setting("saved"),
            node("n2", "WITNESS"),
            vaultState("removed", "failure: 'unreachable'"));

    assertTrue(expires(retained("keys", 132), others));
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

    assertEquals(List.of(), expiry.settings(Settings.of(List.of(unstamped))));
    assertEquals(starts ? retained(name, 0) : unstamped, expiry.stamped(unstamped));
    assertEquals(retained(name, 5), expiry.stamped(retained(name, 5)));
  }
}
