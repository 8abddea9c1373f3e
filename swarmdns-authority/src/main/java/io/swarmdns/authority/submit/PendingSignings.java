package io.swarmdns.authority.submit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.DefaultSigning;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.PendingSigning;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneSerial;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The zones that one request creates and that [DefaultSigning] covers.
///
/// A zone and its keys can be in different logs. A `PENDING_SIGNING` setting is therefore stored
/// before the zone is created, and the leader of the zone's placement group replaces the setting
/// with keys, even if this node has failed by then. The setting names the request, so it has no
/// effect on a zone that another request has created. The methods block.
///
/// @param settings the writer for the cluster-wide settings
/// @param policies the name of each zone's DNSSEC policy
record PendingSignings(SettingsWriter settings, SubmitRequest edit, Map<ZoneId, String> policies) {
  /// The maximum number of requests that compete for one zone name.
  private static final int REQUESTS_MAX = 8;

  /// The time for which a reply waits for the keys.
  private static final long WAIT_MILLIS_MAX = 2_000;

  private static final long POLL_MILLIS = 5;

  /// Does not block.
  static PendingSignings of(SettingsWriter settings, SubmitRequest edit, Set<ZoneId> created) {
    var cluster = settings.state().settings();
    var policies = new HashMap<ZoneId, String>();
    for (var each : edit.getChangeset().getZonesList()) {
      var zone = ZoneLocator.parseOrigin(each.getOrigin()).filter(created::contains);
      zone.flatMap(id -> new DefaultSigning(cluster, id).policy(edit, each))
          .ifPresent(policy -> policies.put(zone.orElseThrow(), policy));
    }
    return new PendingSignings(settings, edit, policies);
  }

  boolean isEmpty() {
    return policies.isEmpty();
  }

  private ByteString request() {
    return edit.getChangeset().getRequestId();
  }

  /// Stores the settings. Returns the reason for a failure, after which no zone may be created.
  Optional<Refused> store() throws InterruptedException {
    if (isEmpty()
        || !(settings.tryChange(edit.getAuthor(), this::addition)
            instanceof SettingsWriter.Outcome.Failed failed)) {
      return Optional.empty();
    }
    var first = policies.keySet().iterator().next();
    return Optional.of(failed.retryable(first, "cannot record that the zone is to be signed"));
  }

  private Optional<SettingsChange.Builder> addition(Settings now) {
    var change = SettingsChange.newBuilder();
    policies.forEach((zone, policy) -> {
      var key = Settings.key(Kind.PENDING_SIGNING, zone.toString());
      var before = now.get(Kind.PENDING_SIGNING, zone);
      before.ifPresentOrElse(change::addExpected, () -> change.addAbsent(key));
      var others = before.map(this::otherRequests).orElse(List.of());
      var pending =
          PendingSigning.newBuilder()
              .setPolicy(policy)
              .setRequested(isRequested(zone))
              .addRequestIds(request());
      others.stream().limit(REQUESTS_MAX - 1).forEach(pending::addRequestIds);
      change.addSet(Setting.newBuilder().setKey(key).setPendingSigning(pending));
    });
    return Optional.of(change);
  }

  private boolean isRequested(ZoneId zone) {
    return edit.getChangeset().getZonesList().stream()
        .filter(each -> each.getSetup().getSign())
        .anyMatch(each -> ZoneLocator.parseOrigin(each.getOrigin()).equals(Optional.of(zone)));
  }

  private List<ByteString> otherRequests(Setting setting) {
    return setting.getPendingSigning().getRequestIdsList().stream()
        .filter(id -> !id.equals(request()))
        .toList();
  }

  /// Removes a rejected request from the settings. After a failure, the settings expire.
  void withdraw() throws InterruptedException {
    var _ = settings.tryChange(edit.getAuthor(), this::withdrawal);
  }

  private Optional<SettingsChange.Builder> withdrawal(Settings now) {
    var change = SettingsChange.newBuilder();
    for (var zone : policies.keySet()) {
      own(now, zone)
          .ifPresent(setting -> {
            var others = otherRequests(setting);
            change.addExpected(setting);
            if (others.isEmpty()) {
              change.addRemove(setting.getKey());
            } else {
              var next = change.addSetBuilder().mergeFrom(setting);
              next.getPendingSigningBuilder().clearRequestIds().addAllRequestIds(others);
            }
          });
    }
    return change.getExpectedCount() == 0 ? Optional.empty() : Optional.of(change);
  }

  private Optional<Setting> own(Settings now, ZoneId zone) {
    return now.get(Kind.PENDING_SIGNING, zone)
        .filter(setting -> setting.getPendingSigning().getRequestIdsList().contains(request()));
  }

  /// Waits briefly for the keys, so that the author's next command finds them, and adds the result
  /// for each zone to the outcome.
  EditOutcome report(EditOutcome.Committed committed) throws InterruptedException {
    if (isEmpty() || edit.getFromPrimary()) {
      return committed;
    }
    for (long left = edit.getBulk() ? 0 : WAIT_MILLIS_MAX;
        left > 0 && isUndecided();
        left -= POLL_MILLIS) {
      Thread.sleep(POLL_MILLIS);
    }
    var zones = new ArrayList<ZoneSerial>();
    for (var each : committed.zones()) {
      var next = each.toBuilder();
      Optional.of(ZoneId.parse(each.getOrigin()))
          .filter(zone -> policies.containsKey(zone) && !isRequested(zone))
          .flatMap(this::notice)
          .ifPresent(next::setSigningNotice);
      zones.add(next.build());
    }
    return new EditOutcome.Committed(committed.index(), zones, committed.repeated());
  }

  private boolean isUndecided() {
    var now = settings.state().settings();
    return policies.keySet().stream()
        .flatMap(zone -> own(now, zone).stream())
        .anyMatch(setting -> setting.getPendingSigning().getRefusal().isEmpty());
  }

  /// Returns empty for a zone that has arrived with DNSSEC records.
  private Optional<TextProblem> notice(ZoneId zone) {
    var now = settings.state().settings();
    var notices = new DefaultSigning(now, zone);
    var refusal = own(now, zone).map(setting -> setting.getPendingSigning().getRefusal());
    if (refusal.isPresent()) {
      return refusal.map(
          text -> text.isEmpty() ? notices.pendingNotice() : notices.refusalWarning(text));
    }
    return now.signedZone(zone)
        .filter(SignedZone::getByDefault)
        .map(signed -> notices.signedNotice(signed.getPolicy()));
  }
}
