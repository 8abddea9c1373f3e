package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SettingsOrder;
import io.swarmdns.authority.state.DeletedZoneStore.Tombstone;
import io.swarmdns.authority.state.GroupState.Position;
import io.swarmdns.authority.state.ZoneLedger.ReplicatedZone;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SnapshotDeletedZone;
import io.swarmdns.proto.SnapshotHeader;
import io.swarmdns.proto.SnapshotPart;
import io.swarmdns.proto.SnapshotZone;
import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.Workbench;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Reads and validates a snapshot of a placement group's state, and holds its content. Closing the
/// reader releases all content that the caller has not taken over.
public final class SnapshotReader implements AutoCloseable {
  private final SnapshotPartSource source;
  private final Workbench buffers;
  private final Optional<EarlyZonePublisher> publisher;
  private Optional<SnapshotImages> images = Optional.empty();
  private SnapshotPart next;
  private long parts;

  private SnapshotHeader header = SnapshotHeader.getDefaultInstance();
  private Settings settings = Settings.EMPTY;
  private final Map<ByteString, RequestLedger.Outcome> requests = new LinkedHashMap<>();
  private final Map<ZoneId, ReplicatedZone> zones = new HashMap<>();
  private final List<ZoneVersion> versions = new ArrayList<>();
  private final Map<ZoneId, Tombstone> tombstones = new LinkedHashMap<>();

  private SnapshotReader(
      SnapshotPartSource source, NameHash hasher, Optional<EarlyZonePublisher> publisher)
      throws IOException {
    this.source = source;
    buffers = new Workbench(hasher);
    this.publisher = publisher;
    next = source.read();
  }

  private void advance() throws IOException {
    next = source.read();
    parts++;
  }

  /// Reads a whole snapshot.
  ///
  /// @param publisher publishes zones while the rest of the snapshot is still being read
  /// @throws IOException if the snapshot is damaged
  static SnapshotReader read(
      SnapshotPartSource source,
      NameHash hasher,
      Optional<EarlyZonePublisher> publisher,
      Optional<SnapshotImages> images)
      throws IOException {
    var reader = new SnapshotReader(source, hasher, publisher);
    reader.images = images;
    try {
      reader.readAll();
      return reader;
    } catch (IOException | RuntimeException e) {
      reader.close();
      throw e instanceof IOException io ? io : new IOException("the snapshot is damaged", e);
    }
  }

  /// Reads a sequence of zones, and releases each one after visiting it.
  public static void forEachZone(
      SnapshotPartSource zones, NameHash hasher, BiConsumer<ZoneId, VersionStamp> visitor)
      throws IOException {
    var reader = new SnapshotReader(zones, hasher, Optional.empty());
    while (reader.next.hasZone()) {
      try (reader) {
        reader.readZone(reader.next.getZone());
        reader.zones.forEach((id, zone) -> visitor.accept(id, zone.stamp));
      }
    }
  }

  int level() {
    return header.getFormat();
  }

  Position position() {
    return new Position(
        header.getTerm(), header.getIndex(), header.getTimeMillis(), ByteString.EMPTY);
  }

  SettingsOrder settingsOrder() {
    return SettingsOrder.startingAt(header.getIndex(), header.getSettingsIndex());
  }

  Lineage lineage() {
    return header.getLineage();
  }

  Settings settings() {
    return settings;
  }

  Map<ByteString, RequestLedger.Outcome> requests() {
    return requests;
  }

  long forgottenUntilMillis() {
    return header.getForgottenUntilMillis();
  }

  boolean hasZone(ZoneId zone) {
    return zones.containsKey(zone);
  }

  /// Removes and returns the zone versions that are not published yet. The caller must release each
  /// version or pass it on.
  List<ZoneVersion> takeVersions() {
    var taken = List.copyOf(versions);
    versions.clear();
    return taken;
  }

  /// Replaces the ledger's content with the histories and deleted zones of the snapshot.
  void moveHistoriesTo(ZoneLedger ledger) {
    var existing = new HashMap<>(zones);
    var deleted = new LinkedHashMap<>(tombstones);
    zones.clear();
    tombstones.clear();
    ledger.replaceBy(existing, deleted);
  }

  @Override
  public void close() {
    takeVersions().forEach(ZoneVersion::release);
    zones.values().forEach(ReplicatedZone::release);
    zones.clear();
    tombstones.values().forEach(Tombstone::release);
    tombstones.clear();
  }

  private void readAll() throws IOException {

    if (!next.hasHeader()) {
      throw new IOException("the snapshot does not begin with its header");
    }
    header = next.getHeader();
    if (header.getFormat() > FeatureLevel.CURRENT) {
      throw new IOException(
          "the snapshot requires feature level "
              + header.getFormat()
              + ", but this version supports only level "
              + FeatureLevel.CURRENT
              + ": upgrade this node");
    }
    publisher.ifPresent(early -> early.expect(header.getZonesList()));
    var allSettings = new ArrayList<Setting>();
    advance();
    while (!next.hasTrailer()) {
      switch (next.getPartCase()) {
        case SETTING -> {
          allSettings.add(next.getSetting());
          advance();
        }
        case REQUEST -> {
          requests.put(
              next.getRequest().getRequestId(),
              RequestLedger.Outcome.of(next.getRequest().toBuilder()));
          advance();
        }
        case ZONE -> {
          if (zones.isEmpty()) { // all settings precede the first zone
            publisher.ifPresent(early -> early.apply(Settings.of(allSettings)));
          }
          readZone(next.getZone());
        }
        case DELETED_ZONE -> readTombstone(next.getDeletedZone());
        default ->
            throw new IOException(
                "the snapshot has an unexpected part of type " + next.getPartCase());
      }
    }
    var trailer = next.getTrailer();
    if (trailer.getZones() != zones.size() || trailer.getParts() != parts) {
      throw new IOException(
          "the number of zones or parts in the snapshot does not match its trailer");
    }
    settings = Settings.of(allSettings);
  }

  private void readZone(SnapshotZone message) throws IOException {
    advance();
    var stamp = ZoneMessages.stamp(message.getState());
    var zone = ZoneMessages.zone(message.getOrigin());
    var cached = images.flatMap(cache -> cache.load(header, zone, stamp));
    if (cached.isPresent()) {
      versions.add(cached.get());
      parts += source.skipZoneStream();
      while (next.hasZoneStream()) {
        advance();
      }
    } else {
      versions.add(readVersion(zone, stamp));
    }
    var history = new ZoneHistory();
    if (zones.putIfAbsent(zone, new ReplicatedZone(history, stamp)) != null) {
      throw new IOException("zone " + zone + " appears twice in the snapshot");
    }
    readHistory(history);
    publisher.ifPresent(early -> early.publish(versions));
  }

  private void readTombstone(SnapshotDeletedZone message) throws IOException {
    advance();
    var stamp = ZoneMessages.stamp(message.getState());
    var zone = ZoneMessages.zone(message.getOrigin());
    var content = next.hasZoneStream() ? readVersion(zone, stamp) : null;
    var history = new ZoneHistory();
    var before = tombstones.put(zone, new Tombstone(history, stamp, content));
    if (before != null) {
      before.release();
      throw new IOException("deleted zone " + zone + " appears twice in the snapshot");
    }
    readHistory(history);
    if (zones.containsKey(zone) || history.newest().isEmpty()) {
      throw new IOException(
          "the snapshot lists zone "
              + zone
              + " as deleted, but the zone also exists or has no deletion record");
    }
  }

  private ZoneVersion readVersion(ZoneId zone, VersionStamp stamp) throws IOException {
    var version =
        CanonicalZoneReader.readWith(new ChunkInput(), buffers, GroupState.ZONE_BYTES_MAX);
    if (!version.id().equals(zone) || !stamp.equals(VersionStamp.of(version))) {
      version.release();
      throw new IOException(
          "the data of zone "
              + zone
              + " in the snapshot does not match its recorded name, serial or digest");
    }
    return version;
  }

  private void readHistory(ZoneHistory to) throws IOException {
    while (next.hasHistory()) {
      to.add(next.getHistory());
      advance();
    }
  }

  /// Reads a zone's canonical stream from consecutive snapshot parts.
  private final class ChunkInput extends InputStream {
    private int at;

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
      while (next.hasZoneStream()) {
        var piece = next.getZoneStream();
        if (at < piece.size()) {
          int count = Math.min(length, piece.size() - at);
          piece.substring(at, at + count).copyTo(to, offset);
          at += count;
          return count;
        }
        advance();
        at = 0;
      }
      return -1;
    }
  }
}
