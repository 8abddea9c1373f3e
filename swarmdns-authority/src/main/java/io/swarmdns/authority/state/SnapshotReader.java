package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.DeletedZoneStore.Tombstone;
import io.swarmdns.authority.state.GroupState.Position;
import io.swarmdns.authority.state.ZoneLedger.ReplicatedZone;
import io.swarmdns.proto.RequestOutcome;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SnapshotDeletedZone;
import io.swarmdns.proto.SnapshotPart;
import io.swarmdns.proto.SnapshotZone;
import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/// Reads a snapshot of a group's state, whoever wrote it: all of it is good, or none is taken.
final class SnapshotReader {
  private final SnapshotPartSource source;
  private final NameHash hasher;
  private final RestoreListener listener;
  private SnapshotPart next;
  private long parts;
  private final List<Setting> settings = new ArrayList<>();
  private final Map<ByteString, RequestLedger.Outcome> requests = new LinkedHashMap<>();
  private final Map<DomainName, ReplicatedZone> zones = new HashMap<>();
  private final List<ZoneVersion> versions = new ArrayList<>();
  private final Map<DomainName, Tombstone> tombstones = new LinkedHashMap<>();

  /// What a snapshot held. Closing it frees what was not taken.
  record Restored(
      int level,
      Position position,
      Settings settings,
      Map<ByteString, RequestLedger.Outcome> requests,
      Map<DomainName, ReplicatedZone> zones,
      List<ZoneVersion> versions,
      Map<DomainName, Tombstone> tombstones)
      implements AutoCloseable {
    /// The zones' versions, each to be released by the caller, or handed on.
    List<ZoneVersion> takeVersions() {
      var taken = List.copyOf(versions);
      versions.clear();
      return taken;
    }

    /// The zones' stamps and histories, each to be released by the caller.
    Map<DomainName, ReplicatedZone> takeZones() {
      var taken = new HashMap<>(zones);
      zones.clear();
      return taken;
    }

    /// What is left of deleted zones, the first deleted first; the counts on their contents pass to
    /// the caller.
    Map<DomainName, Tombstone> takeTombstones() {
      var taken = new LinkedHashMap<>(tombstones);
      tombstones.clear();
      return taken;
    }

    @Override
    public void close() {
      zones.values().forEach(ReplicatedZone::release);
      versions.forEach(ZoneVersion::release);
      tombstones.values().forEach(Tombstone::release);
    }
  }

  /// Hears of zones while the rest of the snapshot is still to come.
  interface RestoreListener {
    /// All of them, before the first; not called where the snapshot does not tell.
    void expected(Set<DomainName> zones);

    /// Another one is read.
    ///
    /// @param versions those that nobody has taken yet, each to be released by who takes it out
    void arrived(List<ZoneVersion> versions);
  }

  /// For whoever waits for the whole.
  static final RestoreListener NO_LISTENER =
      new RestoreListener() {
        @Override
        public void expected(Set<DomainName> zones) {}

        @Override
        public void arrived(List<ZoneVersion> versions) {}
      };

  private SnapshotReader(SnapshotPartSource source, NameHash hasher, RestoreListener listener)
      throws IOException {
    this.source = source;
    this.hasher = hasher;
    this.listener = listener;
    next = source.read();
  }

  private void advance() throws IOException {
    next = source.read();
    parts++;
  }

  /// @throws IOException naming what is wrong with it
  static Restored read(SnapshotPartSource source, NameHash hasher, RestoreListener arrivals)
      throws IOException {
    var reader = new SnapshotReader(source, hasher, arrivals);
    try {
      return reader.read();
    } catch (IOException | RuntimeException e) {
      reader.release();
      throw e instanceof IOException io ? io : new IOException("the snapshot is damaged", e);
    }
  }

  /// Reads zones alone, one after the other, and forgets each once it has told what it is.
  static void forEachZone(
      SnapshotPartSource zones, NameHash hasher, BiConsumer<DomainName, VersionStamp> visitor)
      throws IOException {
    var reader = new SnapshotReader(zones, hasher, NO_LISTENER);
    while (reader.next.hasZone()) {
      try {
        reader.readZone(reader.next.getZone());
        reader.zones.forEach((origin, zone) -> visitor.accept(origin, zone.stamp));
      } finally {
        reader.release();
      }
    }
  }

  /// Frees what was read so far.
  private void release() {
    versions.forEach(ZoneVersion::release);
    versions.clear();
    zones.values().forEach(ReplicatedZone::release);
    zones.clear();
    tombstones.values().forEach(Tombstone::release);
    tombstones.clear();
  }

  private Restored read() throws IOException {
    if (!next.hasHeader()) {
      throw new IOException("the snapshot does not begin with its header");
    }
    var header = next.getHeader();
    if (header.getFormat() > FeatureLevel.CURRENT) {
      throw new IOException(
          "the snapshot has format "
              + header.getFormat()
              + ", this version of the program knows "
              + FeatureLevel.CURRENT
              + ": upgrade this node");
    }
    if (header.getZonesCount() > 0) {
      listener.expected(
          header.getZonesList().stream().map(ZoneMessages::name).collect(Collectors.toSet()));
    }
    advance();
    while (!next.hasTrailer()) {
      switch (next.getPartCase()) {
        case SETTING -> {
          settings.add(next.getSetting());
          advance();
        }
        case REQUEST -> {
          requests.put(next.getRequest().getRequestId(), outcome(next.getRequest()));
          advance();
        }
        case ZONE -> readZone(next.getZone());
        case DELETED_ZONE -> readTombstone(next.getDeletedZone());
        default -> throw new IOException("part " + next.getPartCase() + " stands where it may not");
      }
    }
    var trailer = next.getTrailer();
    if (trailer.getZones() != zones.size() || trailer.getParts() != parts) {
      throw new IOException("the snapshot says it has more or fewer parts than it has");
    }
    var position =
        new Position(header.getTerm(), header.getIndex(), header.getTimeMillis(), ByteString.EMPTY);
    return new Restored(
        FeatureLevel.of(header.getFormat()),
        position,
        Settings.of(settings),
        requests,
        zones,
        versions,
        tombstones);
  }

  private static RequestLedger.Outcome outcome(RequestOutcome message) {
    return new RequestLedger.Outcome(
        message.getTimeMillis(),
        message.toBuilder().clearRequestId().clearTimeMillis().build().toByteString());
  }

  private void readZone(SnapshotZone message) throws IOException {
    advance();
    var stamp = ZoneMessages.stamp(message.getState());
    var origin = ZoneMessages.name(message.getOrigin());
    versions.add(readVersion(origin, stamp));
    var history = new ZoneHistory();
    if (zones.putIfAbsent(origin, new ReplicatedZone(history, stamp)) != null) {
      throw new IOException("zone " + origin + " comes twice");
    }
    readHistory(history);
    listener.arrived(versions);
  }

  private void readTombstone(SnapshotDeletedZone message) throws IOException {
    advance();
    var stamp = ZoneMessages.stamp(message.getState());
    var origin = ZoneMessages.name(message.getOrigin());
    var content = next.hasZoneStream() ? readVersion(origin, stamp) : null;
    var history = new ZoneHistory();
    var before = tombstones.put(origin, new Tombstone(history, stamp, content));
    if (before != null) {
      before.release();
      throw new IOException("deleted zone " + origin + " comes twice");
    }
    readHistory(history);
    if (zones.containsKey(origin) || history.newest().isEmpty()) {
      throw new IOException("zone " + origin + " was not deleted as the snapshot says");
    }
  }

  private ZoneVersion readVersion(DomainName origin, VersionStamp stamp) throws IOException {
    var version = CanonicalZoneReader.read(new ChunkInput(), hasher, GroupState.ZONE_BYTES_MAX);
    if (!version.origin().equals(origin) || !stamp.equals(VersionStamp.of(version))) {
      version.release();
      throw new IOException("zone " + origin + " is not what the snapshot says");
    }
    return version;
  }

  private void readHistory(ZoneHistory to) throws IOException {
    while (next.hasHistory()) {
      to.add(next.getHistory());
      advance();
    }
  }

  /// The zone's stream out of the parts that follow.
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
