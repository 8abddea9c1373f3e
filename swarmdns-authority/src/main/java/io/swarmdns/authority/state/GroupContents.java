package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.settings.AssumedSettings;
import io.swarmdns.authority.settings.DeletedZoneKeys;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.proto.DeletedZoneSerial;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.UnsignedZonemd;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The read-only side of a [GroupState]: the source, signer and history of each zone, the deleted
/// zones, and the uploads in progress. No method of this class changes replicated state.
/// Thread-safe.
public abstract sealed class GroupContents permits GroupState {

  public final ZoneStore store;
  public final ZoneLedger zones = new ZoneLedger(this::recordCount);
  final Uploads uploads = new Uploads();
  private final Set<ZoneId> beingSigned = ConcurrentHashMap.newKeySet();
  private volatile Optional<ZoneFiles> files = Optional.empty();
  private volatile Supplier<ZoneFileInventory> inventory = () -> ZoneFileInventory.NONE;
  private volatile Supplier<Settings> cluster = this::settings;
  private volatile Function<ZoneId, IntStream> deletedElsewhere = _ -> IntStream.empty();
  private volatile IntFunction<Optional<GroupContents>> heldGroups = _ -> Optional.empty();
  private volatile LongFunction<Verdict> verdicts = _ -> Verdict.PENDING;
  private volatile Optional<GuardServices> guardServices = Optional.empty();
  private volatile SizeThresholds thresholds = SizeThresholds.DEFAULT;

  /// The zones that a standalone node loads from zone files. These zones are in the zone store, but
  /// not in the replicated log.
  ///
  /// @param node the node's name
  /// @param read tests whether the node has loaded the named zone from a file
  public record ZoneFiles(String node, Predicate<ZoneId> read) {}

  GroupContents(ZoneStore store) {
    this.store = store;
  }

  /// The settings of this placement group.
  public abstract Settings settings();

  /// Declares that the zone store also contains zones from files. Call this method before the log
  /// is opened.
  public void setZoneFiles(ZoneFiles others) {
    files = Optional.of(others);
  }

  public void setZoneFileInventory(Supplier<ZoneFileInventory> source) {
    inventory = source;
  }

  public ZoneFileInventory zoneFileInventory() {
    return inventory.get();
  }

  /// Sets the source of the cluster-wide settings, which are stored in group 0. By default, this
  /// group's own settings are used.
  public void setClusterSettings(Supplier<Settings> clusterSettings) {
    cluster = clusterSettings;
  }

  /// Sets the source of the last serials of the zones that other placement groups have deleted.
  public void setDeletedElsewhere(Function<ZoneId, IntStream> serials) {
    deletedElsewhere = serials;
  }

  /// The cluster-wide settings, which are stored in group 0, or a preview's [AssumedSettings].
  public Settings clusterSettings() {
    return AssumedSettings.or(cluster.get());
  }

  /// Sets the source of the verdict of a health check, by the check's ID.
  public void setVerdicts(LongFunction<Verdict> source) {
    verdicts = source;
  }

  /// This node's verdicts, which are not replicated, for an edit that derives a default RRset.
  public LongFunction<Verdict> verdicts() {
    return verdicts;
  }

  /// See [ZoneStore#lease].
  public Optional<Lease<ZoneVersion>> lease(ZoneId zone) {
    return store.lease(zone);
  }

  /// Sets the source of the placement groups that this node holds, by number.
  public void setHeldGroups(IntFunction<Optional<GroupContents>> groups) {
    heldGroups = groups;
  }

  /// Leases a zone of any placement group; empty if this node does not hold the zone.
  public Optional<Lease<ZoneVersion>> leaseInAnyGroup(ZoneId zone) {
    int group = cluster.get().placedZone(zone).getGroup();
    return lease(zone).or(() -> heldGroups.apply(group).flatMap(held -> held.lease(zone)));
  }

  /// Whether a zone exists on any node.
  public boolean existsInAnyGroup(ZoneId zone) {
    return store.current().get(zone) != null
        || rootGroup().store.current().get(zone) != null
        || clusterSettings().placedZone(zone).getGroup() != 0;
  }

  /// Whether a zone is in another placement group, and was not deleted from this one. Only a node
  /// that has missed a move sends requests for such a zone to this group.
  public boolean isElsewhere(ZoneId zone) {
    return store.current().get(zone) == null
        && existsInAnyGroup(zone)
        && clusterSettings().placedZone(zone).getMaker().isEmpty()
        && deletedZone(zone).isEmpty();
  }

  private GroupContents rootGroup() {
    return heldGroups.apply(0).orElse(this);
  }

  /// Sets the services for all placement groups. Call this on group 0.
  public void setGuardServices(GuardServices services) {
    guardServices = Optional.of(services);
  }

  /// Returns empty while the node is starting.
  public Optional<GuardServices> guardServices() {
    return rootGroup().guardServices;
  }

  public RecentDeletions recentDeletions(ZoneId zone) {
    return zones.recentDeletions(zone);
  }

  public void setThresholds(SizeThresholds next) {
    thresholds = next;
  }

  public SizeThresholds thresholds() {
    return thresholds;
  }

  public NameHash hasher() {
    return store.hasher();
  }

  /// Whether the zone is stored in the replicated log.
  public boolean has(ZoneId zone) {
    return zones.has(zone);
  }

  /// Whether the zone is loaded from a zone file and is not stored in the replicated log.
  public boolean isFromFile(ZoneId zone) {
    return files.filter(others -> others.read.test(zone) && !zones.has(zone)).isPresent();
  }

  /// If the zone's data is loaded from a zone file, returns the name of the node that has the file.
  public Optional<String> followedAt(ZoneId zone) {
    return isFromFile(zone) ? files.map(ZoneFiles::node) : settings().zoneFileNode(zone.toString());
  }

  /// The primary servers of a secondary zone; empty for other zones.
  public Optional<PrimarySource> primarySource(ZoneId zone) {
    return cluster.get().primarySource(zone);
  }

  /// Whether the zone is a catalog that the cluster maintains itself.
  public boolean isOfferedCatalog(ZoneId zone) {
    return cluster.get().get(SettingKey.Kind.OFFERED_CATALOG, zone).isPresent();
  }

  /// Whether the zone is a catalog whose SOA and NS records belong to the API client that created
  /// it.
  public boolean isCatalogByMetadata(ZoneId zone) {
    return cluster
        .get()
        .get(SettingKey.Kind.OFFERED_CATALOG, zone)
        .filter(setting -> setting.getOfferedCatalog().getByMetadata())
        .isPresent();
  }

  /// Whether this group has the zone, and the zone is an overlay.
  public boolean isOverlay(ZoneId id) {
    var zone = id.isInDefaultView() ? null : store.current().get(id);
    return zone != null && zone.current().isOverlay();
  }

  /// An overlay has the signing state of its base zone.
  private Optional<SignedZone> signedZone(ZoneId id) {
    return cluster.get().signedZone(isOverlay(id) ? ZoneId.of(id.origin()) : id);
  }

  /// Whether the cluster signs the zone itself.
  public boolean isSignedHere(ZoneId id) {
    return signedZone(id).filter(zone -> !zone.getStripping()).isPresent();
  }

  /// Like [#isSignedHere], but also true until the cluster has removed its DNSSEC records.
  public boolean ownsDnssecRecords(ZoneId zone) {
    return signedZone(zone).isPresent();
  }

  public DeletedZoneKeys deletedZoneKeys(ZoneId zone) {
    return new DeletedZoneKeys(cluster.get(), zone);
  }

  /// The mutable set of zones that this node is currently signing in full. The set is not
  /// replicated, because only this node's editor uses it.
  public Set<ZoneId> beingSigned() {
    return beingSigned;
  }

  /// Returns the given changes without those that affect DNSSEC records generated by the cluster,
  /// and without the cluster's recomputation of a ZONEMD digest.
  public List<io.swarmdns.zone.store.RRsetChange> withoutDnssec(
      ZoneId zone, List<io.swarmdns.zone.store.RRsetChange> changes) {
    if (isSignedHere(zone)) {
      return changes.stream().filter(change -> !SigningPlan.isOurs(change, zone.origin())).toList();
    }
    return primarySource(zone).isPresent()
        ? changes
        : UnsignedZonemd.withoutRecomputation(zone.origin(), changes);
  }

  /// Returns the history of an existing or deleted zone, newest record first, or empty for an
  /// unknown zone.
  public Optional<List<HistoryRecord>> history(ZoneId zone) {
    return zones.history(zone);
  }

  /// Returns the newest record in a zone's history, or empty if the zone does not exist.
  public Optional<HistoryRecord> lastChange(ZoneId zone) {
    return zones.lastChange(zone);
  }

  /// Returns the changes that revert the newest committed version to the given serial; see
  /// [ZoneHistory#backTo].
  public Optional<List<RRsetChange>> changesBackTo(ZoneId zone, int serial) {
    return zones.changesBackTo(zone, serial);
  }

  /// Returns the RRsets that differ between two versions of a zone, including the SOA. Returns
  /// empty if this node lacks the necessary history, if the whole zone was replaced between the two
  /// versions, or if a serial may identify several versions ([ReusedSerials]).
  public Optional<List<io.swarmdns.zone.store.RRsetChange>> changesBetween(
      ZoneId zone, int fromSerial, int toSerial) throws InterruptedException {
    if (isFalling(zone)
        || deletedElsewhere.apply(zone).anyMatch(last -> ReusedSerials.covers(last, fromSerial))) {
      return Optional.empty();
    }
    return zones
        .changesBetween(zone, fromSerial, toSerial, recordCount(zone))
        .map(ZoneMessages::changes)
        .map(NoteKind::without);
  }

  /// Whether a version with a lower serial is published, but is not in the history yet.
  private boolean isFalling(ZoneId id) {
    var recorded = lastChange(id).map(step -> step.getAfter().getSerial());
    var zone = store.current().get(id);
    return zone != null
        && recorded
            .filter(serial -> SerialArithmetic.isAbove(serial, zone.current().serial()))
            .isPresent();
  }

  /// Whether the zone is known to have been served with a serial that is higher than the given one.
  public boolean hadHigherSerial(ZoneId zone, int serial) {
    return zones.reusedSerials(zone).hasAbove(serial)
        || deletedElsewhere.apply(zone).anyMatch(last -> SerialArithmetic.isAbove(last, serial));
  }

  /// Returns the serial that a new zone must exceed, because a zone of the same name was deleted
  /// from any placement group. Empty if the zone exists, or if no such zone is known.
  public Optional<Integer> deletedSerial(ZoneId zone) {
    // A group that was lost and restored no longer knows its own deletions.
    var here =
        deletedZone(zone)
            .map(DeletedZone::serial)
            .or(() ->
                new DeletedZoneSerials(clusterSettings())
                    .stored(zone)
                    .map(DeletedZoneSerial::getSerial))
            .stream();
    return Stream.concat(here, deletedElsewhere.apply(zone).boxed())
        .reduce(SerialArithmetic::higher)
        .filter(_ -> !has(zone));
  }

  private int recordCount(ZoneId id) {
    var zone = store.current().get(id);
    return zone == null ? 0 : zone.current().recordCount();
  }

  /// Returns the deleted zones that are still kept, most recently deleted first.
  public List<DeletedZone> deletedZones() {
    return zones.deletedZones();
  }

  /// Like [#deletedSerial], but also considers the zone that the view inherits so far, if the view
  /// has secondary servers.
  public Optional<Integer> precedingSerial(ZoneId zone) {
    boolean hasSecondaries =
        !zone.isInDefaultView()
            && !has(zone)
            && clusterSettings().all(SettingKey.Kind.SECONDARY).stream()
                .flatMap(server -> server.getSecondary().getZonesList().stream())
                .anyMatch(listed -> ZoneId.viewOf(listed).equals(zone.view()));
    if (!hasSecondaries) {
      return deletedSerial(zone);
    }
    var inherited =
        ViewSettings.views(clusterSettings())
            .resolve(zone.view(), zone.origin(), ZoneId::isInDefaultView);
    try (var base = inherited.flatMap(this::leaseInAnyGroup).orElse(null)) {
      return Stream.concat(
              deletedSerial(zone).stream(), Stream.ofNullable(base).map(it -> it.get().serial()))
          .reduce(SerialArithmetic::higher);
    }
  }

  /// Returns a deleted zone, or empty if the zone is no longer kept or its name is in use again.
  public Optional<DeletedZone> deletedZone(ZoneId zone) {
    return zones.deletedZone(zone);
  }

  /// Leases the last content of a deleted zone; empty if the content is not kept.
  public Optional<Lease<ZoneVersion>> leaseDeleted(ZoneId zone) {
    return zones.leaseDeleted(zone, store.epochs());
  }

  /// Sets the directory in which the parts of large zone uploads are stored. The default is the
  /// system's temporary directory.
  public void setUploadDirectory(Path directory) {
    uploads.setDirectory(directory);
  }

  /// The directory for the parts of large zone uploads, and for other data that is too large for
  /// the heap.
  public Path uploadDirectory() {
    return uploads.directory();
  }

  /// The request IDs of the uploads that are in progress or were interrupted.
  public Set<ByteString> uploads() {
    return uploads.ids();
  }

  /// The number of bytes of an upload that this node has received.
  public long uploadedBytes(ByteString request) {
    return uploads.bytes(request);
  }
}
