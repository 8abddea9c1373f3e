package io.swarmdns.cluster.backup.vault;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.ObjectChecks;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.care.Pace;
import io.swarmdns.backup.care.Scrub;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.proto.DamagedBackup;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests when a node deletes, verifies and fetches backups. Each vault starts with three backups,
/// and keeps a backup for 10 days after the creation of its successor.
class VaultMaintenanceTest {
  private static final Instant START = Instant.parse("2025-01-01T00:00:00Z");
  private static final ByteString CLUSTER = ByteString.copyFrom(new byte[16]);
  private static final PointSigner SIGNER = new PointSigner(CLUSTER, new byte[32]);
  private static final Duration KEPT = Duration.ofDays(10);
  private static final Duration SCRUB_INTERVAL = Duration.ofDays(7);
  private static final Duration INITIAL_DELAY = Duration.ofMinutes(2);
  private static final ObjectName EXPIRED = pointAged(Duration.ofDays(30));
  private static final ObjectName EXPIRES_IN_AN_HOUR = pointAged(Duration.ofDays(20));
  private static final ObjectName NEWEST = pointAged(KEPT.minusHours(1));
  private static final List<ObjectName> ALL = List.of(EXPIRED, EXPIRES_IN_AN_HOUR, NEWEST);
  private static final List<ObjectName> RETAINED = List.of(EXPIRES_IN_AN_HOUR, NEWEST);

  @TempDir static Path original;
  @TempDir Path home;

  private final Map<Kind, Setting> settings = new EnumMap<>(Kind.class);
  private final Map<String, Vault> peers = new TreeMap<>();
  private final List<VaultMaintenance> jobs = new ArrayList<>();
  private Instant calendar = START;
  private Instant monotonic = Instant.EPOCH;
  private boolean isInDoubt;
  private boolean isLeader = true;
  private boolean isUsable = true;
  private Optional<SignerKeys> signer = Optional.of(SIGNER.keys());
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
        var state = new Points.State(0, seconds, previous, 1, 1, seconds * 1000, List.of(0));
        previous =
            Points.add(
                vault,
                epoch,
                state,
                Lineage.getDefaultInstance(),
                PointDates.NONE,
                archive.finish(),
                SIGNER);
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
    restart();
  }

  private void restart() {
    jobs.clear();
    maintenance =
        maintain(
            new MaintainedVault.Local(
                "n1",
                vault,
                () -> {
                  var sources = new TreeMap<>(peers);
                  sources.put("n1", vault.quarantine());
                  return sources;
                }));
  }

  private Settings settings() {
    return Settings.of(List.copyOf(settings.values()));
  }

  private VaultMaintenance maintain(MaintainedVault target) {
    var node =
        new VaultMaintenance.LocalNode(new Clock(), this::settings, () -> isLeader, () -> signer);
    var options = new VaultMaintenance.Options(new Keeping(KEPT, KEPT, KEPT, KEPT), SCRUB_INTERVAL);
    jobs.add(new VaultMaintenance(node, target, options, Pace.NONE));
    return jobs.getLast();
  }

  private void recordNewest(ObjectName point, String holder) {
    set(
        Kind.SAVED_GROUP,
        "0",
        Setting.newBuilder()
            .setSavedGroup(SavedGroup.newBuilder().setSequence(point.sequence()).addNodes(holder)));
  }

  private void recordState(VaultMaintenance job) {
    var state = job.state().orElseThrow();
    set(Kind.VAULT_STATE, state.getHolder(), Setting.newBuilder().setVaultState(state));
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
    var external =
        new ExternalVault(
            name,
            new VaultPlace.Directory(copy.directory()),
            CLUSTER,
            this::settings,
            System::nanoTime);
    maintain(new MaintainedVault.External(external, () -> isUsable, () -> peers));
    return copy;
  }

  private void pollAfter(Duration delay) {
    calendar = calendar.plus(delay);
    monotonic = monotonic.plus(delay);
    jobs.forEach(VaultMaintenance::poll);
  }

  private static List<ObjectName> points(Vault vault) throws IOException {
    return vault.list(ObjectName.POINTS).stream().sorted().toList();
  }

  private static void damage(DirectoryVault vault, ObjectName name) throws IOException {
    Files.write(vault.directory().resolve(name.text()), new byte[] {1});
  }

  /// Flips a bit, and keeps the size and the time of the file.
  private ObjectName rotPackOf(ObjectName point) throws IOException {
    var pack =
        StoredContents.point(vault.read(point, ObjectName.POINT_BYTES_MAX)).objects().getLast();
    var file = vault.directory().resolve(pack.text());
    var modified = Files.getLastModifiedTime(file);
    byte[] bytes = Files.readAllBytes(file);
    bytes[0] ^= 1;
    Files.setLastModifiedTime(Files.write(file, bytes), modified);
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
  void aDamagedRestorePointIsReplacedAndDoesNotStopPruning() throws IOException {
    var shared = addExternal("shared");
    damage(vault, NEWEST);
    damage(shared, NEWEST);
    peers.put("n2", new DirectoryVault(original));

    pollAfter(INITIAL_DELAY);

    for (var repaired : List.of(vault, shared)) {
      assertEquals(RETAINED, points(repaired));
      assertTrue(
          new ObjectChecks(SIGNER.keys())
              .isGood(NEWEST, repaired.read(NEWEST, ObjectName.POINT_BYTES_MAX)));
    }
    assertEquals(List.of(), jobs.stream().flatMap(job -> job.problem().stream()).toList());
  }

  @ParameterizedTest
  @CsvSource({"59, false", "60, true"})
  void aFailedRunIsRetriedAfterAMinute(int seconds, boolean runs) throws IOException {
    var unmounted =
        Files.createSymbolicLink(vault.directory().resolve("journal"), home.resolve("absent"));
    pollAfter(INITIAL_DELAY);
    assertTrue(maintenance.monitor().isFailing());
    assertTrue(maintenance.state().orElseThrow().getFailure().contains("journal"));
    Files.delete(unmounted);

    pollAfter(Duration.ofSeconds(seconds));

    assertEquals(runs ? RETAINED : ALL, points(vault));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nothingIsChangedWithoutTheClustersSigner(boolean isKnown) throws IOException {
    signer = Optional.of(new PointSigner(CLUSTER, new byte[] {1}).keys()).filter(_ -> isKnown);
    var before = vault.listAll();

    pollAfter(INITIAL_DELAY);

    assertEquals(before, vault.listAll());
  }

  @ParameterizedTest
  @CsvSource({"6, false", "7, true", "-6, false", "-7, true"})
  void aCompleteReadIsDueIfTheLastOneIsAnIntervalAwayInEitherDirection(int days, boolean isDue)
      throws IOException {
    isInDoubt = true;
    recordNewest(NEWEST, "n1");
    pollAfter(INITIAL_DELAY);
    rotPackOf(NEWEST);

    calendar = Scrub.last(vault).plus(Duration.ofDays(days)).minus(Duration.ofHours(1));
    pollAfter(Duration.ofHours(1));

    assertEquals(isDue ? 1 : 0, maintenance.missingObjects());
  }

  @Test
  void theReadTimeOfAnEarlierReleaseDoesNotCountAsAVerification() throws IOException {
    Scrub.record(vault, START);

    pollAfter(Duration.ZERO);
    assertEquals(START.toEpochMilli(), maintenance.state().orElseThrow().getReadMillis());
    assertFalse(maintenance.state().orElseThrow().getVerified());

    pollAfter(INITIAL_DELAY);
    assertTrue(maintenance.state().orElseThrow().getVerified());
  }

  @Test
  void anIntactObjectReturnsFromQuarantine() throws IOException {
    recordNewest(NEWEST, "n1");
    vault.quarantine().put(NEWEST, vault.read(NEWEST, ObjectName.POINT_BYTES_MAX));
    vault.delete(NEWEST);

    pollAfter(INITIAL_DELAY);

    assertTrue(vault.has(NEWEST));
  }

  @ParameterizedTest
  @CsvSource({"n1, false, true", "n2, false, false", "n1, true, false"})
  void aHolderWithATrustedClockFetchesTheOlderBackupsThatHaveNotExpired(
      String holder, boolean doubt, boolean fetches) throws IOException {
    isInDoubt = doubt;
    recordNewest(NEWEST, holder);
    peers.put("n2", new DirectoryVault(original));
    vault.delete(EXPIRED);
    vault.delete(EXPIRES_IN_AN_HOUR);

    pollAfter(INITIAL_DELAY);

    assertEquals(fetches ? RETAINED : List.of(NEWEST), points(vault));
    assertEquals(
        Scrub.last(vault).toEpochMilli(), maintenance.state().orElseThrow().getReadMillis());
  }

  @Test
  void theLossOfTheNewestBackupIsCriticalAndSurvivesARestart() throws IOException {
    recordNewest(NEWEST, "n1");
    var pack = rotPackOf(NEWEST);
    pollAfter(INITIAL_DELAY);
    assertRaised("vault", maintenance.problem());
    assertTrue(maintenance.problem().orElseThrow().message().contains(pack + " is damaged"));
    assertEquals(List.of(NEWEST.text()), maintenance.state().orElseThrow().getRenewalsList());
    var beforeRestart = maintenance;

    restart();
    pollAfter(Duration.ZERO);
    recordState(beforeRestart); // The log is replayed after the first poll.
    pollAfter(Duration.ZERO);
    assertRaised("vault", maintenance.problem());
    pollAfter(INITIAL_DELAY);
    assertRaised("vault", maintenance.problem());
  }

  @Test
  void aVaultThatRefusesWritesIsStillPruned() throws IOException {
    var full = addExternal("full");
    isUsable = false;

    pollAfter(INITIAL_DELAY);

    assertEquals(RETAINED, points(full));
  }

  @Test
  void aCriticalProblemEndsOnlyWhenTheNextBackupHasBeenVerified() throws IOException {
    recordNewest(EXPIRES_IN_AN_HOUR, "n1");
    rotPackOf(EXPIRES_IN_AN_HOUR);
    pollAfter(INITIAL_DELAY);

    recordNewest(NEWEST, "n1");
    assertRaised("vault", maintenance.problem());
    pollAfter(Duration.ZERO);
    assertRaised("backup-lost", maintenance.problem());
  }

  @Test
  void aVaultCountsAsReadInFullOnlyOnceEveryObjectHasBeenRead() throws IOException {
    var file = vault.directory().resolve(NEWEST.text());
    var moved = Files.move(file, home.resolve("moved"));
    Files.createDirectory(file);
    pollAfter(INITIAL_DELAY);
    assertEquals(0, maintenance.state().orElseThrow().getReadMillis());

    Files.move(moved, file, StandardCopyOption.REPLACE_EXISTING);
    pollAfter(Duration.ofMinutes(1));

    assertEquals(
        START.plus(INITIAL_DELAY).toEpochMilli(),
        maintenance.state().orElseThrow().getReadMillis());
  }

  @Test
  void theLossOfAnOlderBackupIsAWarningUntilTheNextRequestedBackup() throws IOException {
    recordNewest(NEWEST, "n1");
    rotPackOf(EXPIRES_IN_AN_HOUR);
    pollAfter(INITIAL_DELAY);
    assertRaised("backup-lost", maintenance.problem());
    assertEquals(0, maintenance.missingObjects());

    set(
        Kind.SWARM,
        Settings.SINGLETON,
        Setting.newBuilder().setSwarm(SwarmPolicy.newBuilder().setBackupsAsked(1)));
    assertEquals(Optional.empty(), maintenance.problem());
    pollAfter(Duration.ofMinutes(1));
    assertEquals(Optional.empty(), maintenance.problem());

    recordState(maintenance);
    var vaults = new ReachableVaults(vault, () -> Map.of("n1", vault), (_, _) -> true);
    var history = new BackupHistoryReader(settings(), vaults).history();
    assertEquals(
        List.of(EXPIRES_IN_AN_HOUR.text()),
        history.getDamagedList().stream().map(DamagedBackup::getName).toList());
  }

  @Test
  void theHistoryListsAnEmptiedRestorePointAsDamagedBeforeAnyVerification() throws IOException {
    Files.write(vault.directory().resolve(EXPIRED.text()), new byte[0]);

    var vaults = new ReachableVaults(vault, () -> Map.of("n1", vault), (_, _) -> true);
    var history = new BackupHistoryReader(settings(), vaults).history();

    assertEquals(RETAINED.size(), history.getBackupsCount());
    assertEquals(EXPIRED.text(), history.getDamaged(0).getName());
  }

  @Test
  void aRestorePointWithAnInvalidSignatureIsNoSuccessorInTheHistory() throws IOException {
    byte[] bytes = vault.read(NEWEST, ObjectName.POINT_BYTES_MAX);
    bytes[bytes.length - 1] ^= 1;
    Files.write(vault.directory().resolve(NEWEST.text()), bytes);

    var vaults =
        new ReachableVaults(vault, () -> Map.of("n1", vault), new ObjectChecks(SIGNER.keys()));
    var history = new BackupHistoryReader(settings(), vaults).history();

    assertEquals(NEWEST.text(), history.getDamaged(0).getName());
    assertFalse(history.getBackups(0).getHasSuccessor());
  }

  @Test
  void aNewLeaderContinuesTheScheduleAndThePlaceOfAnExternalVault() throws IOException {
    addExternal("shared");
    pollAfter(INITIAL_DELAY);
    var first = jobs.getLast().state().orElseThrow();
    assertTrue(first.getTopLevel());
    recordState(jobs.getLast());

    restart();
    var emptied = new VaultPlace.Directory(Files.createDirectory(home.resolve("emptied")));
    peers.put("n1", vault);
    var second =
        maintain(
            new MaintainedVault.External(
                new ExternalVault("shared", emptied, CLUSTER, this::settings, System::nanoTime),
                () -> true,
                () -> peers));
    pollAfter(INITIAL_DELAY);

    assertEquals(first.getReadMillis(), second.state().orElseThrow().getReadMillis());
    assertEquals(RETAINED, points(emptied.open()));
  }
}
