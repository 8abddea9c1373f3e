package io.swarmdns.cluster.backup.restore;

import io.swarmdns.authority.restore.RestoreOptions;
import io.swarmdns.authority.restore.RestoredDeletions;
import io.swarmdns.authority.restore.RestoredGroup;
import io.swarmdns.authority.restore.SnapshotStreams;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.AmbiguousHistoryException;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.archive.Heirs;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.audit.AuditReader;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.Succession;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.raft.ratis.LogSeeder;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SerialArithmetic;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Restores a cluster's backups from a vault as the initial snapshot of a new cluster. The newest
/// states of all placement groups are merged, and zone serials are raised above all previously
/// published serials.
public final class ClusterRestore implements LogSnapshot {
  private static final String AUTHOR = "swarmdnsd restore";
  private static final int NAMES_SHOWN = 20;
  private static final String OLD_KEYS =
      "signed zones may be restored with older keys than the DS records in"
          + " their parent zones refer to (check with swarmctl dnssec ds ZONE): ";

  private final List<GroupBackupReader> groups = new ArrayList<>();

  /// The zones to restore from each group, in the order of `groups`.
  private final List<Set<ZoneId>> zones = new ArrayList<>();

  private final RestoreSerials serials;
  private final GroupBackupReader.Source source;
  private final long nowMillis;

  private final ClusterHistory histories;

  private final Set<Integer> damaged = new HashSet<>();
  private List<Succession> successions = List.of();
  private UnaryOperator<Setting> settings = UnaryOperator.identity();
  private List<ZoneId> signedZones = List.of();
  private Settings newest = Settings.EMPTY;
  private boolean isNewestComplete = true;

  /// The settings from which the new cluster inherits.
  private Settings inherited = Settings.EMPTY;

  /// Summarizes the restored state of one placement group of the former cluster.
  ///
  /// @param zones the number of zones restored from the group
  /// @param until the time of the newest restored edit; no earlier edit is missing
  public record GroupSummary(int number, int zones, Instant until) {}

  private ClusterRestore(
      GroupBackupReader.Source source, ClusterHistory histories, long nowMillis) {
    this.histories = histories;
    this.source = source;
    this.nowMillis = nowMillis;
    serials = new RestoreSerials(nowMillis);
  }

  /// Opens the preferred branch of each placement group.
  public static ClusterRestore open(
      Vault vault, BackupIdentity identity, long untilMillis, long nowMillis, List<String> refused)
      throws IOException {
    return open(vault, identity, List.of(), untilMillis, nowMillis, refused);
  }

  /// @param branches the IDs of the branches that the operator has selected
  /// @param untilMillis edits after this time are not restored; in milliseconds since 1970, by the
  ///   leader's clock
  /// @param nowMillis the current time, in milliseconds since 1970
  /// @param refused receives a sentence for each object that is missing or fails verification
  /// @throws IOException if there is nothing to restore, or the backups cannot be opened
  public static ClusterRestore open(
      Vault vault,
      BackupIdentity identity,
      List<String> branches,
      long untilMillis,
      long nowMillis,
      List<String> refused)
      throws IOException {
    return open(
        new GroupBackupReader.Source(
            vault, identity.signer(), EpochKeys.of(vault, identity), Optional.empty(), refused),
        branches,
        untilMillis,
        nowMillis);
  }

  static ClusterRestore open(
      GroupBackupReader.Source from, List<String> branches, long untilMillis, long nowMillis)
      throws IOException {
    var histories = new ClusterHistory(from, branches, untilMillis);
    var restoration = new ClusterRestore(from, histories, nowMillis);
    try {
      histories.restore(history -> restoration.open(history, untilMillis));
      if (from.onlyZone().isEmpty()) {
        restoration.damaged.addAll(
            GroupHistory.damagedGroups(
                from.vault(), from.signer(), histories.intactGroups(), untilMillis));
      }
      if (!branches.isEmpty()) {
        restoration.collectPreferredSerials();
      }
      if (restoration.groups.isEmpty()) {
        throw new IOException(
            "none of the backups can be read: " + String.join("; ", from.problems()));
      }
      restoration.deduplicateZones();
      restoration.inherited = restoration.groups.getFirst().state().settings();
      restoration.newest = restoration.newestSettings();
      return restoration;
    } catch (IOException | RuntimeException e) {
      restoration.close();
      throw e;
    }
  }

  /// Opens the backup of one group. A damaged group does not prevent the restore of the other
  /// groups.
  private Optional<Settings> open(GroupHistory history, long untilMillis) throws IOException {
    try {
      groups.add(GroupBackupReader.open(source, history, untilMillis, serials));
      return groups.getLast().completeSettings();
    } catch (AmbiguousHistoryException e) {
      throw e;
    } catch (IOException e) {
      if (source.onlyZone().isPresent()) {
        throw e; // the requested zone may be in this group
      }
      damaged.add(history.group());
      return Optional.empty();
    }
  }

  /// Secondary servers can have the serials of the branches that a restore would have preferred.
  private void collectPreferredSerials() throws IOException {
    for (var preferred :
        GroupHistory.read(source.vault(), source.signer(), List.of(), new ArrayList<>()).values()) {
      if (!preferred.points().isEmpty()) {
        GroupBackupReader.collectSerials(source, preferred, serials);
      }
    }
  }

  /// Describes the branches that are not restored, and the other states that could belong to the
  /// same time.
  public List<String> forks() {
    var warnings = new ArrayList<>(histories.warnings());
    groups.stream()
        .filter(GroupBackupReader::isAmbiguous)
        .forEach(group ->
            warnings.add(
                "the state of placement group %d at that time is uncertain, because its clock was set back; check the restored zones"
                    .formatted(group.number())));
    return warnings;
  }

  /// Returns the newest settings in the backups. The DNSSEC keys of signed zones come from these
  /// settings, even when an earlier point in time is restored.
  private Settings newestSettings() {
    var restored = groups.getFirst();
    boolean hasLater =
        restored.number() == 0
            && (restored.isLimited()
                || restored.readIndex() < restored.history().points().getFirst().getIndex());
    if (!hasLater || source.onlyZone().isPresent()) {
      return restored.state().settings();
    }
    var problems = new ArrayList<String>();
    var noZones =
        new GroupBackupReader.Source(
            source.vault(),
            source.signer(),
            source.keys(),
            Optional.of(ZoneId.of(DomainName.ROOT)),
            problems);
    try (var last =
        GroupBackupReader.open(
            noZones, restored.history(), Long.MAX_VALUE, new RestoreSerials(nowMillis))) {
      var settings = last.state().settings();
      isNewestComplete = !last.mayLackEntries();
      if (!isNewestComplete && !settings.all(Kind.SIGNED_ZONE).isEmpty()) {
        source.problems().add(OLD_KEYS + String.join("; ", problems));
      }
      return settings;
    } catch (IOException e) {
      isNewestComplete = false;
      source.problems().add(OLD_KEYS + ExceptionText.of(e));
      return restored.state().settings();
    }
  }

  /// Selects one copy of each zone that is in several groups, which happens during a move or when a
  /// move has left a copy behind. The copy with the higher serial is used.
  private void deduplicateZones() throws IOException {
    var seen = new HashSet<ZoneId>();
    var twice = new HashSet<ZoneId>();
    for (var group : groups) {
      var here = group.state().zones();
      here.stream().filter(zone -> !seen.add(zone)).forEach(twice::add);
      zones.add(here);
    }
    var placed = groups.getFirst().state().settings().placedZones();
    Map<ZoneId, ZoneCopy> best = new HashMap<>();
    if (!twice.isEmpty()) {
      for (int i = 0; i < groups.size(); i++) {
        int number = groups.get(i).number();
        int place = i;
        groups
            .get(i)
            .state()
            .serials(twice)
            .forEach((zone, serial) -> {
              var home = placed.get(zone);
              boolean isHome = home == null ? number == 0 : home.getGroup() == number;
              best.merge(zone, new ZoneCopy(place, serial, isHome), ZoneCopy::better);
            });
      }
    }
    best.forEach((zone, copy) -> {
      for (int i = 0; i < zones.size(); i++) {
        if (i != copy.groupIndex) {
          zones.get(i).remove(zone);
        }
      }
    });
  }

  /// One copy of a zone that is in several groups.
  ///
  /// @param groupIndex the position of the group in `groups`
  /// @param isAssigned whether the cluster's settings assign the zone to this group
  private record ZoneCopy(int groupIndex, int serial, boolean isAssigned) {
    ZoneCopy better(ZoneCopy other) {
      if (serial == other.serial) {
        return isAssigned ? this : other;
      }
      return SerialArithmetic.higher(serial, other.serial) == serial ? this : other;
    }
  }

  /// The cluster's settings at the restored point in time.
  Settings restoredSettings() {
    return inherited;
  }

  /// The result of a search for a single zone: the zone's group and highest known serial.
  record Found(RestoredGroup group, int serial) {}

  /// Finds the group that contains a zone. Returns empty if the zone is not in the backup.
  Optional<Found> find(ZoneId zone) throws IOException {
    for (int i = 0; i < groups.size(); i++) {
      if (zones.get(i).contains(zone)) {
        var group = groups.get(i).state();
        int saved = group.serials(Set.of(zone)).getOrDefault(zone, 0);
        return Optional.of(new Found(group, serials.highest(zone, saved)));
      }
    }
    return Optional.empty();
  }

  /// Adds a proof that the new cluster succeeds the former cluster, so that the recipients of the
  /// former cluster's backups also trust the new cluster's backups.
  ///
  /// @param next the keys that verify the new cluster's backups
  public void addSuccessor(SignerKeys next) throws IOException {
    var first = groups.getFirst();
    var all = new ArrayList<>(first.state().settings().backups().backupSuccessions());
    all.addAll(Heirs.proveForAll(source.vault(), source.keys(), next));
    if (source.signer().getOtherSignersCount() > 0 && !source.signer().getEd25519().isEmpty()) {
      // Without --signer, a key file accepts a proof only from its own signer.
      var own = source.signer().toBuilder().clearOtherSigners().build();
      for (var point : Points.signedBy(own, source.vault(), new ArrayList<>())) {
        try {
          all.add(Heirs.prove(source.vault(), source.keys().open(point.getEpoch()), next));
          break;
        } catch (IOException _) {
          // The backup is older than this recipient.
        }
      }
    }
    successions = all;
  }

  /// Sets the function that transforms each setting that the new cluster inherits.
  public void transformSettings(UnaryOperator<Setting> next) {
    settings = next;
  }

  /// Returns the revocations that were made after the restored point in time.
  public LaterRevocations revocations() {
    return new LaterRevocations(groups.getFirst().state().settings(), newest);
  }

  /// Returns false if the newest backups are damaged, so that [#revocations] can lack entries.
  public boolean knowsAllRevocations() {
    return isNewestComplete;
  }

  /// Applies the [#revocations] to the new cluster.
  public void keepRevocations() {
    inherited = revocations().applied();
  }

  /// Returns whether the former cluster produced a catalog zone.
  public boolean producesCatalogs() {
    return !inherited.all(Kind.OFFERED_CATALOG).isEmpty();
  }

  /// Returns a summary of each restored group.
  public List<GroupSummary> groups() {
    var summaries = new ArrayList<GroupSummary>();
    for (int i = 0; i < groups.size(); i++) {
      var group = groups.get(i);
      summaries.add(
          new GroupSummary(
              group.number(), zones.get(i).size(), Instant.ofEpochMilli(group.untilMillis())));
    }
    return summaries;
  }

  /// Returns the zones and edits that the former cluster is known to have had, but that are missing
  /// from the backups.
  public List<MissingBackupData> missing() {
    return MissingBackupData.find(
        groups.getFirst().state().settings(), groups, damaged, allZones());
  }

  /// Returns whether some of the backups were encrypted only for other recipients.
  public boolean needsOtherKey() {
    return source.keys().hasMetOtherRecipients();
  }

  /// Returns the missing edits of the group that contains a zone.
  List<MissingBackupData> gaps(ZoneId zone) {
    return groups.stream()
        .filter(group -> group.state().zones().contains(zone))
        .flatMap(group -> MissingBackupData.of(inherited, group, List.of()).stream())
        .toList();
  }

  private Set<ZoneId> allZones() {
    var all = new HashSet<ZoneId>();
    zones.forEach(all::addAll);
    return all;
  }

  private RestoredDeletions deletions() {
    return new RestoredDeletions(
        groups.stream().map(GroupBackupReader::state).toList(), allZones(), nowMillis);
  }

  /// Describes the data that is in the backup but is not restored into the new cluster.
  public List<String> omissions() {
    var former = groups.getFirst().state().settings();
    var omissions = new ArrayList<String>();
    try (var deleted = deletions()) {
      omit(
          omissions,
          "deleted zones that are too old or too many to keep",
          deleted.dropped(),
          "restore with --until to recover them");
    }
    omit(
        omissions,
        "administrators",
        names(former, Kind.ADMIN),
        "create them again with swarmctl admin create NAME");
    omit(
        omissions,
        "nodes and their join tokens",
        names(former, Kind.NODE),
        "join the other machines to the new cluster");
    omit(
        omissions,
        "placement groups",
        names(former, Kind.PLACED_GROUP),
        "all zones are now in group 0; redistribute them with"
            + " swarmctl group spread GROUPS and swarmctl zone move ZONE GROUP");
    omit(
        omissions,
        "links between zones and their zone files",
        names(former, Kind.FOLLOWED_ZONE),
        "the zones themselves are restored and accept changes");
    return omissions;
  }

  private static List<String> names(Settings settings, Kind kind) {
    return settings.all(kind).stream().map(setting -> setting.getKey().getName()).sorted().toList();
  }

  private static void omit(List<String> omissions, String what, List<?> names, String advice) {
    if (!names.isEmpty()) {
      var shown =
          names.stream().limit(NAMES_SHOWN).map(Object::toString).collect(Collectors.joining(", "));
      var more = names.size() > NAMES_SHOWN ? " and " + (names.size() - NAMES_SHOWN) + " more" : "";
      omissions.add(what + " (" + shown + more + "): " + advice);
    }
  }

  /// Writes the audit log of all groups into a data directory.
  ///
  /// @param omissions receives a sentence for each part that cannot be restored
  /// @return the number of entries written
  public long restoreAudit(Path dataDirectory, Consumer<String> omissions) {
    long count = 0;
    for (var group : groups) {

      count += AuditLogBackup.restore(source, group, AuditReader.of(dataDirectory), omissions);
    }
    return count;
  }

  public int zones() {
    return zones.stream().mapToInt(Set::size).sum();
  }

  /// Returns the uncompressed size of all groups in bytes, which approximates the size of the
  /// snapshot.
  public long bytes() {
    return groups.stream().mapToLong(GroupBackupReader::bytes).sum();
  }

  /// Returns whether the former cluster signed any zone.
  public boolean hasDnssecKeys() {
    return !newest.all(Kind.SIGNED_ZONE).isEmpty();
  }

  /// Returns the signed zones that keep their serials, because only a zone's signer can change the
  /// serial. The result is valid after [#writeTo].
  public List<ZoneId> signedZones() {
    return signedZones;
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    var sources = new ArrayList<SnapshotStreams.Source>();
    for (int i = 0; i < groups.size(); i++) {
      sources.add(new SnapshotStreams.Source(groups.get(i).state(), zones.get(i)));
    }
    var renewal =
        new RestoreOptions(
            serials, nowMillis, AUTHOR, "came out of a backup", successions, settings);
    try (var deleted = deletions()) {
      signedZones =
          SnapshotStreams.merge(sources, deleted, inherited, newest, renewal, LogSeeder.INDEX, out);
    }
  }

  @Override
  public void close() {
    groups.forEach(GroupBackupReader::close);
  }
}
