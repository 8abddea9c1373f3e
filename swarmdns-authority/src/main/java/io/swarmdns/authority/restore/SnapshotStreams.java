package io.swarmdns.authority.restore;

import io.swarmdns.authority.placement.LostZoneNames;
import io.swarmdns.authority.settings.BackupProgress;
import io.swarmdns.authority.settings.DeletedZoneKeys;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.SettingKinds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.SnapshotFrames;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SnapshotHeader;
import io.swarmdns.proto.SnapshotPart;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Splits a snapshot into named streams, so that one zone can be restored from a backup without
/// reading the other zones. The streams are [#HEAD] with the settings, one stream for each existing
/// zone, and [#TAIL]. Concatenated, these streams form a valid snapshot without the deleted zones.
/// Each deleted zone has its own stream after [#TAIL], so that earlier versions of SwarmDNS ignore
/// the deleted zones.
public final class SnapshotStreams {
  /// The name of the stream that holds the snapshot parts before the zones.
  public static final String HEAD = "head";

  /// The name of the stream that holds the snapshot's trailer, after the zones.
  static final String TAIL = "tail";

  private static final String ZONE = "zone ";

  /// The prefix of the stream name of a deleted zone.
  static final String DELETED_ZONE = "deleted ";

  /// The maximum total size of the zone names in a snapshot header, enough for about half a million
  /// zones.
  private static final long NAMES_BYTES_MAX = SnapshotFrames.PART_BYTES_MAX / 2;

  private SnapshotStreams() {}

  /// Receives the named streams of a split snapshot.
  public interface Sink {
    /// Starts a new stream with the given name. All subsequent output belongs to that stream.
    void begin(String name) throws IOException;

    OutputStream out();
  }

  /// Returns the name of the stream that holds the given zone.
  public static String zone(ZoneId zone) {
    return ZONE + zone;
  }

  /// Returns the zone that the named stream holds, or empty if the stream is not a zone stream.
  public static Optional<ZoneId> zone(String stream) {
    return stream.startsWith(ZONE)
        ? Optional.of(ZoneId.parse(stream.substring(ZONE.length())))
        : Optional.empty();
  }

  /// Splits a snapshot into named streams.
  ///
  /// @return the snapshot's header
  /// @throws IOException if the snapshot is damaged, or a stream cannot be written
  public static SnapshotHeader split(InputStream snapshot, Sink to) throws IOException {
    var frames = new SnapshotFrames.Reader(snapshot);
    to.begin(HEAD);
    var out = new SnapshotFrames.Writer(to.out());
    var part = frames.read();
    var header = part.getHeader();
    long zones = 0;
    while (!part.hasTrailer() && !part.hasDeletedZone()) {
      if (part.hasZone()) {
        zones++;
        to.begin(zone(ZoneMessages.zone(part.getZone().getOrigin())));
      }
      out.write(part);
      part = frames.read();
    }
    to.begin(TAIL);
    out.writeTrailer(zones);
    for (; !part.hasTrailer(); part = frames.read()) {
      if (part.hasDeletedZone()) {
        to.begin(DELETED_ZONE + ZoneMessages.zone(part.getDeletedZone().getOrigin()));
      }
      out.write(part);
    }
    if (part.getTrailer().getZones() != zones) {
      throw new IOException("the number of zones in the snapshot does not match its trailer");
    }
    return header;
  }

  /// One restored placement group, as input for [#merge].
  ///
  /// @param wanted the zones to copy from the group
  public record Source(RestoredGroup group, Set<ZoneId> wanted) {}

  /// Merges the restored placement groups of a cluster into one snapshot, from which a new cluster
  /// starts with the same zones and histories.
  ///
  /// @param settings the settings at the restored point in time
  /// @param newest the last known settings of the former cluster
  /// @param index the log index that the resulting snapshot covers
  /// @return the zones that kept their serials because they are signed externally
  /// @throws IOException if the backup of a group is damaged
  public static List<ZoneId> merge(
      List<Source> groups,
      RestoredDeletions deleted,
      Settings settings,
      Settings newest,
      RestoreOptions options,
      long index,
      OutputStream to)
      throws IOException {
    var out = new SnapshotFrames.Writer(to);
    var header =
        SnapshotHeader.newBuilder()
            .setFormat(FeatureLevel.FLOOR)
            .setIndex(index)
            .setTerm(1)
            .setTimeMillis(options.timeMillis());
    var zones = groups.stream().flatMap(source -> source.wanted().stream()).toList();
    if (zones.stream().mapToLong(zone -> zone.encode().length).sum() <= NAMES_BYTES_MAX) {
      zones.forEach(zone -> header.addZones(ZoneMessages.zone(zone)));
    }
    out.write(SnapshotPart.newBuilder().setHeader(header).build());
    var all = restoredSettings(settings, newest);
    all.addAll(LostZoneNames.marksForRestore(settings, newest, Set.copyOf(zones)));
    all.addAll(deleted.raisedSerials(options.serials()));
    for (var setting : all) {
      out.write(SnapshotPart.newBuilder().setSetting(options.settings().apply(setting)).build());
    }

    if (!options.successions().isEmpty()) {
      var former = BackupProgress.successionsSetting(options.successions());
      out.write(SnapshotPart.newBuilder().setSetting(former).build());
    }
    var raised =
        new SerialRaiser(
            out,
            options,
            zone -> settings.signedZone(zone).or(() -> newest.signedZone(zone)).isPresent(),
            zone -> hasPrimarySerial(zone, settings, newest));
    long wanted = 0;
    for (var source : groups) {
      source.group().write(source.wanted(), raised);
      wanted += source.wanted().size();
    }
    raised.end();
    if (raised.zoneCount() != wanted) {
      throw new IOException(
          "the backup contains " + raised.zoneCount() + " zones, but " + wanted + " were expected");
    }
    deleted.writeTo(out);
    out.writeTrailer(wanted);
    out.flush();
    return raised.skippedSigned();
  }

  /// Whether a zone is served with its primary server's serial.
  static boolean hasPrimarySerial(ZoneId zone, Settings restored, Settings newest) {
    return restored.primarySource(zone).isPresent() && !hasOwnSerials(zone, restored, newest);
  }

  /// Whether a secondary zone is served with local serials, because the cluster signs it or did so
  /// earlier.
  private static boolean hasOwnSerials(ZoneId zone, Settings restored, Settings newest) {
    return Stream.of(restored, newest)
        .anyMatch(settings ->
            settings.signedZone(zone).isPresent()
                || settings.primaryContact(zone).filter(PrimaryContact::hasSerial).isPresent());
  }

  /// Returns the fields of the cluster policy that are restored. The other fields are omitted,
  /// because they depend on the number of nodes in the former cluster.
  private static Setting policy(Settings restored) {
    var policy = SwarmPolicy.newBuilder().setGuarded(restored.isGuarded());
    restored
        .get(Kind.SWARM, Settings.SINGLETON)
        .ifPresent(setting -> policy.setHmacMd5Allowed(setting.getSwarm().getHmacMd5Allowed()));
    if (restored.zoneDefaults().getSerializedSize() > 0) {
      policy.setZoneDefaults(restored.zoneDefaults());
    }
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
        .setSwarm(policy)
        .build();
  }

  public static List<Setting> restoredSettings(Settings restored, Settings newest) {
    var all = new ArrayList<Setting>();
    for (var kind : SettingKinds.where(_ -> true)) {
      all.addAll(
          switch (SettingKinds.of(kind).restore()) {
            case NEVER -> List.of();
            case AS_SAVED, REVOCABLE -> restored.all(kind);
            case NEWEST -> newest.all(kind);
            case SAVED_OR_NEWEST ->
                Stream.concat(restored.all(kind).stream(), newest.all(kind).stream())
                    .distinct()
                    .toList();
          });
    }
    all.replaceAll(setting -> setting.hasSwarm() ? policy(restored) : setting);
    // Sign-in links and browser sessions end with their cluster.
    all.removeIf(setting -> setting.getApiKey().getPurpose() != ApiKey.Purpose.PROGRAM);
    // The refresh status is not restored, so the first refresh transfers the whole zone. Only the
    // presence of a serial is kept, which marks a zone that is served with local serials.
    restored.all(Kind.PRIMARY_SOURCE).stream()
        .map(source -> source.getKey().getName())
        .filter(zone -> hasOwnSerials(ZoneId.parse(zone), restored, newest))
        .map(zone -> Setting.newBuilder().setKey(Settings.key(Kind.PRIMARY_CONTACT, zone)))
        .forEach(contact ->
            all.add(contact.setPrimaryContact(PrimaryContact.newBuilder().setSerial(0)).build()));

    var deletedSince = new HashSet<String>();
    all.removeIf(setting -> setting.getKey().getKind() == Kind.DELETED_ZONE_KEYS);
    for (var keys : newest.all(Kind.DELETED_ZONE_KEYS)) {
      var name = keys.getKey().getName();
      var then =
          restored
              .get(Kind.DELETED_ZONE_KEYS, name)
              .filter(old ->
                  old.getSignedZone().getKeysList().equals(keys.getSignedZone().getKeysList()));
      if (then.isPresent() || newest.get(Kind.SIGNED_ZONE, name).isPresent()) {
        all.add(then.orElse(keys));
      } else {
        // The zone was deleted after the restored point in time, so it returns with its last keys.
        deletedSince.add(name);
        all.add(DeletedZoneKeys.reuse(keys, keys.getSignedZone()).getSet(0));
      }
    }
    for (var signed : restored.all(Kind.SIGNED_ZONE)) {
      var name = signed.getKey().getName();
      // the zone was unsigned after the restored point in time
      if (newest.get(Kind.SIGNED_ZONE, name).isEmpty() && !deletedSince.contains(name)) {
        var ended = signed.toBuilder();
        ended.getSignedZoneBuilder().setEnding(true).setStripping(true);
        all.add(ended.build());
      }
    }
    all.replaceAll(setting -> withStrippingResumed(setting, restored));
    return all;
  }

  /// If a zone's keys were deactivated after the restored point in time, the restored signatures
  /// must be removed again.
  private static Setting withStrippingResumed(Setting setting, Settings restored) {
    var zone = setting.getSignedZone();
    return zone.getDormant()
            && restored.signedZone(ZoneId.parse(setting.getKey().getName())).isPresent()
        ? setting.toBuilder().setSignedZone(zone.toBuilder().clearDormant()).build()
        : setting;
  }
}
