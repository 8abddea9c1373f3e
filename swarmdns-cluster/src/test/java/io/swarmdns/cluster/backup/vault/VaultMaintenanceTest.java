package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.care.Scrub;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when a node deletes, verifies and fetches backups. Each vault starts with three backups,
/// and keeps a backup for 10 days.
class VaultMaintenanceTest {
  private static final Instant START = Instant.parse("2025-01-01T00:00:00Z");
  private static final ByteString CLUSTER = ByteString.copyFrom(new byte[16]);
  private static final PointSigner SIGNER = new PointSigner(CLUSTER, new byte[32]);
  private static final Duration KEPT = Duration.ofDays(10);
  private static final Duration SCRUB_INTERVAL = Duration.ofDays(7);
  private static final Duration INITIAL_DELAY = Duration.ofMinutes(2);
  private static final ObjectName EXPIRED = pointAged(Duration.ofDays(20));
  private static final ObjectName EXPIRES_IN_AN_HOUR = pointAged(KEPT.minusHours(1));
  private static final ObjectName NEWEST = pointAged(Duration.ofDays(1));
  private static final List<ObjectName> ALL = List.of(EXPIRED, EXPIRES_IN_AN_HOUR, NEWEST);
  private static final List<ObjectName> RETAINED = List.of(EXPIRES_IN_AN_HOUR, NEWEST);

  @TempDir static Path original;
  @TempDir Path home;

  private final SharedTimer timer = new SharedTimer();
  private final Map<Kind, Setting> settings = new EnumMap<>(Kind.class);
  private final Map<String, OwnVault> external = new TreeMap<>();
  private final List<Vault> peers = new ArrayList<>();
  private final List<Duration> locks = new ArrayList<>();
  private Instant calendar = START;
  private Instant monotonic = Instant.EPOCH;
  private boolean isInDoubt;
  private boolean isLeader = true;
  private Optional<SignerKeys> signer = Optional.empty();
  private DirectoryVault vault;
  private VaultMaintenance maintenance;

  private final class Clock extends AlwaysTrustedClock {
    Clock() {
      super(() -> calendar);
    }

    @Override
    public OptionalLong checkedMillis() {
      return isInDoubt ? OptionalLong.empty() : super.checkedMillis();
    }

    @Override
    public InstantSource monotonic() {
      return () -> monotonic;
    }
  }

  private static ObjectName pointAged(Duration age) {
    return ObjectName.ofPoint(0, START.minus(age).getEpochSecond());
  }

  @BeforeAll
  static void createBackups() throws IOException {
    var vault = new DirectoryVault(original);
    var random = new SecureRandom();
    var recipient = BackupIdentity.create(SIGNER.keys(), random).recipient();
    var epoch = Epoch.begin(vault, SIGNER, List.of(recipient), List.of(), random);
    var previous = ByteString.EMPTY;
    for (var point : ALL) {
      try (var archive = new ArchiveWriter(vault, epoch, random)) {
        archive.begin("zone");
        archive.write(1);
        long seconds = point.sequence();
        var state = new Points.State(0, seconds, previous, seconds, 1, seconds * 1000);
        previous = Points.add(vault, epoch, state, archive.finish(), SIGNER);
      }
    }
  }

  @BeforeEach
  void start() throws IOException {
    set(Kind.NODE, "n1", Setting.newBuilder().setNode(EnrolledNode.getDefaultInstance()));
    set(
        Kind.FEATURE_LEVEL,
        Settings.SINGLETON,
        Setting.newBuilder().setFeatureLevel(FeatureLevel.CURRENT));
    setRetentionTime();
    vault = copyOfBackups("local");
    maintenance =
        new VaultMaintenance(
            new VaultMaintenance.LocalNode(
                "n1",
                new Clock(),
                () -> Settings.of(List.copyOf(settings.values())),
                () -> isLeader,
                () -> signer),
            vault,
            new VaultMaintenance.OtherVaults(() -> external, () -> peers, () -> locks),
            new VaultMaintenance.Options(new Keeping(KEPT, KEPT, KEPT, KEPT), SCRUB_INTERVAL));
    // The executor discards the timer's runs, so only the test polls.
    maintenance.start(timer, _ -> {});
  }

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  private void set(Kind kind, String name, Setting.Builder value) {
    settings.put(kind, value.setKey(Settings.key(kind, name)).build());
  }

  private void setRetentionTime() {
    var time = RetentionTime.start(calendar.toEpochMilli(), calendar.toEpochMilli());
    set(Kind.CLUSTER_TIME, Settings.SINGLETON, Setting.newBuilder().setClusterTime(time.state()));
  }

  private DirectoryVault copyOfBackups(String name) throws IOException {
    var copy = new DirectoryVault(home.resolve(name));
    for (var object : new DirectoryVault(original).list("")) {
      var file = copy.directory().resolve(object.text());
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      Files.copy(original.resolve(object.text()), file);
    }
    return copy;
  }

  private DirectoryVault addExternal(String name) throws IOException {
    var copy = copyOfBackups(name);
    external.put(name, copy);
    return copy;
  }

  private void pollAfter(Duration delay) {
    calendar = calendar.plus(delay);
    monotonic = monotonic.plus(delay);
    maintenance.poll();
  }

  private static List<ObjectName> points(Vault vault) throws IOException {
    return vault.list(ObjectName.POINTS).stream().sorted().toList();
  }

  private static void damage(DirectoryVault vault, ObjectName name) throws IOException {
    Files.write(vault.directory().resolve(name.text()), new byte[] {1});
  }

  private ObjectName damagePack() throws IOException {
    var pack = vault.list("objects/").getFirst();
    damage(vault, pack);
    return pack;
  }

  @ParameterizedTest
  @CsvSource({
    // clock in doubt, leader, missing setting, prunes its own vault, prunes the external vault
    "false, true,  ,              true,  true",
    "false, false, ,              true,  false",
    "true,  true,  ,              false, false",
    "false, true,  NODE,          false, false",
    "false, true,  CLUSTER_TIME,  false, false",
    "false, true,  FEATURE_LEVEL, true,  true"
  })
  void pruningNeedsATrustedClockAndLoadedSettingsAndOnlyTheLeaderPrunesExternalVaults(
      boolean doubt, boolean leader, Kind missing, boolean prunesOwn, boolean prunesExternal)
      throws IOException {
    var shared = addExternal("shared");
    isInDoubt = doubt;
    isLeader = leader;
    settings.remove(missing);

    pollAfter(INITIAL_DELAY);

    assertEquals(prunesOwn ? RETAINED : ALL, points(vault));
    assertEquals(prunesExternal ? RETAINED : ALL, points(shared));
  }

  @Test
  void theFirstRunIsAfterTwoMinutesAndTheNextAfterAnHour() throws IOException {
    pollAfter(INITIAL_DELAY.minusSeconds(1));
    assertEquals(ALL, points(vault));
    pollAfter(Duration.ofSeconds(1));
    assertEquals(RETAINED, points(vault));
    pollAfter(Duration.ofMinutes(59));
    assertEquals(RETAINED, points(vault));
    pollAfter(Duration.ofMinutes(1));
    assertEquals(List.of(NEWEST), points(vault));
  }

  @ParameterizedTest
  @CsvSource({"24, false", "25, true", "9000, true"})
  void aConfirmedJumpOfMoreThanADayStartsARunThatKeepsTheNewestBackup(int hours, boolean runs)
      throws IOException {
    calendar = START.plus(Duration.ofHours(hours));
    setRetentionTime();

    maintenance.poll();

    assertEquals(runs ? List.of(NEWEST) : ALL, points(vault));
  }

  @Test
  void anExternalVaultIsPrunedOnceADay() throws IOException {
    var shared = addExternal("shared");
    pollAfter(INITIAL_DELAY);
    setRetentionTime();

    pollAfter(Duration.ofHours(23));
    assertEquals(RETAINED, points(shared));
    pollAfter(Duration.ofHours(1));
    assertEquals(List.of(NEWEST), points(shared));
  }

  @Test
  void anUnreadableRestorePointPreventsPruningOnlyInItsExternalVault() throws IOException {
    var damaged = addExternal("damaged");
    var intact = addExternal("intact");
    damage(damaged, NEWEST);

    pollAfter(INITIAL_DELAY);

    assertEquals(ALL, points(damaged));
    assertEquals(RETAINED, points(intact));
  }

  @ParameterizedTest
  @CsvSource({"1, 0, true", "2, 59, false", "2, 60, true"})
  void aFailedRunIsRetriedAtOnceAndThenAfterAMinute(int failures, int seconds, boolean runs)
      throws IOException {
    byte[] intact = vault.read(NEWEST, ObjectName.POINT_BYTES_MAX);
    damage(vault, NEWEST);
    for (int i = 0; i < failures; i++) {
      pollAfter(INITIAL_DELAY);
    }
    Files.write(vault.directory().resolve(NEWEST.text()), intact);

    pollAfter(Duration.ofSeconds(seconds));

    assertEquals(runs ? RETAINED : ALL, points(vault));
  }

  @ParameterizedTest
  @CsvSource({"unknown, false", "foreign, false", "own, true"})
  void onlyTheClustersSignerQuarantinesObjects(String keys, boolean quarantines)
      throws IOException {
    isInDoubt = true;
    signer =
        switch (keys) {
          case "own" -> Optional.of(SIGNER.keys());
          case "foreign" -> Optional.of(new PointSigner(CLUSTER, new byte[] {1}).keys());
          default -> Optional.empty();
        };
    var pack = damagePack();

    pollAfter(INITIAL_DELAY);

    assertEquals(quarantines ? List.of(pack) : List.of(), vault.aside());
    assertEquals(quarantines ? 1 : 0, maintenance.lastResult().missing());
  }

  @ParameterizedTest
  @CsvSource({"6, false", "7, true", "-6, false", "-7, true"})
  void aScrubIsDueIfTheLastOneIsAnIntervalAwayInEitherDirection(int days, boolean isDue)
      throws IOException {
    isInDoubt = true;
    signer = Optional.of(SIGNER.keys());
    pollAfter(INITIAL_DELAY);
    var pack = damagePack();
    calendar = Scrub.last(vault).plus(Duration.ofDays(days)).minus(Duration.ofHours(1));

    pollAfter(Duration.ofHours(1));

    assertEquals(isDue ? List.of(pack) : List.of(), vault.aside());
  }

  @Test
  void anIntactObjectReturnsFromQuarantine() throws IOException {
    signer = Optional.of(SIGNER.keys());
    vault.putAside(NEWEST);

    pollAfter(INITIAL_DELAY);

    assertTrue(vault.has(NEWEST));
  }

  @ParameterizedTest
  @CsvSource({"n1, false, true", "n2, false, false", "n1, true, false"})
  void aHolderWithATrustedClockFetchesTheOlderBackupsThatHaveNotExpired(
      String holder, boolean doubt, boolean fetches) throws IOException {
    signer = Optional.of(SIGNER.keys());
    isInDoubt = doubt;
    set(
        Kind.SAVED_GROUP,
        "0",
        Setting.newBuilder().setSavedGroup(SavedGroup.newBuilder().addNodes(holder)));
    peers.add(new DirectoryVault(original));
    vault.delete(EXPIRED);
    vault.delete(EXPIRES_IN_AN_HOUR);

    pollAfter(INITIAL_DELAY);

    assertEquals(fetches ? RETAINED : List.of(NEWEST), points(vault));
    assertEquals(Scrub.last(vault), maintenance.lastResult().scrubbed());
  }

  @ParameterizedTest
  @CsvSource({"5, 10", "40, 40"})
  void theLongestRetentionIncludesTheLocksOfBuckets(int lockDays, int longestDays) {
    locks.add(Duration.ofDays(lockDays));

    assertEquals(Duration.ofDays(longestDays), maintenance.longestRetention());
  }
}
