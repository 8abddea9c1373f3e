package io.swarmdns.admin.rpc;

import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// Limits the zone history that a caller can read. A zone's history continues across a deletion,
/// but the name may then belong to another customer. A zone-scoped credential therefore cannot read
/// the history up to a deletion that preceded the credential's creation. Nor can it read the
/// history up to the time when the zone was last private, unless it covers the private zone.
///
/// @param createdMillis when the zone-scoped credential was created
public record HistoryAccess(long createdMillis, ZoneScope scope) {
  /// The access of a caller that is not limited to some zones.
  public static final HistoryAccess ALL = new HistoryAccess(Long.MIN_VALUE, ZoneScope.ALL);

  /// The access of a caller whose credential was revoked during the call.
  private static final HistoryAccess REVOKED = new HistoryAccess(Long.MAX_VALUE, ZoneScope.NONE);

  /// Returns the access of the current call's caller.
  public static HistoryAccess ofCaller(Settings cluster) {
    return switch (Caller.current()) {
      case Caller.LocalOwner _ -> ALL;
      case Caller.Certified(var subject) ->
          cluster.admin(subject.name()).map(HistoryAccess::of).orElse(REVOKED);
      case Caller.KeyHolder(var name) ->
          cluster.get(Kind.API_KEY, name).map(key -> of(cluster, key.getApiKey())).orElse(REVOKED);
      case Caller.Anonymous _ -> REVOKED;
    };
  }

  private static HistoryAccess of(AdminPolicy admin) {
    return admin.getZonesCount() == 0
        ? ALL
        : new HistoryAccess(
            admin.getCreatedMillis(),
            ZoneScope.of(admin.getZonesList(), admin.getIncludePrivate()));
  }

  /// A browser session has the access of the administrator who signed in.
  private static HistoryAccess of(Settings cluster, ApiKey key) {
    if (key.getZonesCount() == 0) {
      return ALL;
    }
    var own =
        new HistoryAccess(
            key.getCreatedMillis(), ZoneScope.of(key.getZonesList(), key.getIncludePrivate()));
    if (!key.getInvitedBy().isEmpty()) {
      return own; // The enrolment is the inviter's.
    }
    return cluster.all(Kind.ADMIN).stream()
        .map(Setting::getAdmin)
        .filter(admin ->
            HexFormat.of().formatHex(admin.getEnrolment().toByteArray()).equals(key.getEnrolment()))
        .findFirst()
        .map(HistoryAccess::of)
        .orElse(own);
  }

  /// Whether the record is a deletion that the caller cannot see, like all older records. A clock
  /// that was ahead must not make the deletion appear later than the credential.
  public boolean hides(HistoryRecord record) {
    long millis =
        record.hasDeletionTime()
            ? record.getDeletionTime().getEarliestMillis()
            : record.getTimeMillis();
    return record.getDeleted() && millis <= createdMillis;
  }

  private boolean hides(ZoneId zone, HistoryRecord record) {
    return hides(record) || (record.getWasPrivate() && !scope.allowsPrivate(zone));
  }

  /// Whether the caller must not use the zone version that has the given serial.
  public boolean hides(GroupContents state, ZoneId zone, int serial) {
    return !equals(ALL)
        && state.history(zone).orElse(List.of()).stream()
            .filter(record -> hides(zone, record) || record.getAfter().getSerial() == serial)
            .findFirst()
            .filter(record -> hides(zone, record))
            .isPresent();
  }

  /// Returns the visible history records, newest first, or empty if there are none.
  public Optional<List<HistoryRecord>> history(GroupContents state, ZoneId zone) {
    return equals(ALL)
        ? state.history(zone)
        : state.history(zone).map(all -> visible(zone, all)).filter(visible -> !visible.isEmpty());
  }

  private List<HistoryRecord> visible(ZoneId zone, List<HistoryRecord> all) {
    var visible = all.stream().takeWhile(record -> !hides(zone, record)).toList();
    // The record that made the zone public has no content, and starts the public history.
    boolean isPublication =
        all.stream()
            .skip(visible.size())
            .limit(1)
            .anyMatch(record -> !record.getDeleted() && record.getChanges().getChangesCount() == 0);
    return isPublication ? all.subList(0, visible.size() + 1) : visible;
  }

  /// Returns a rejection if the changeset rolls back to, or undoes, a hidden version.
  public Optional<Refused> rejection(GroupContents state, Changeset changeset) {
    return changeset.getZonesList().stream()
        .filter(edit -> edit.hasRollBackTo() || edit.hasUndo())
        .flatMap(edit -> {
          int serial = edit.hasUndo() ? edit.getUndo() : edit.getRollBackTo();
          var problem =
              "serial " + Integer.toUnsignedString(serial) + " is not in the zone's history";
          return ZoneLocator.parseOrigin(edit.getOrigin()).stream()
              .filter(zone -> hides(state, zone, serial))
              .map(zone ->
                  Refusals.of(
                      Refused.Kind.NO_SUCH_SERIAL,
                      zone,
                      problem,
                      "see swarmctl zone history " + ShellCommand.word(zone)));
        })
        .findFirst();
  }
}
