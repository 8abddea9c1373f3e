package io.swarmdns.authority.catalog;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes member zones that have been removed from their catalogs, in the placement groups that
/// this node leads. [#removeDue] blocks and is not thread-safe.
final class MemberZoneRemover {
  private static final Logger LOG = LoggerFactory.getLogger(MemberZoneRemover.class);

  /// The maximum number of zones that one edit deletes.
  private static final int BATCH_MAX = 100;

  private final JobContext context;

  /// Zones that may have to be deleted.
  private final Set<ZoneId> candidates = ConcurrentHashMap.newKeySet();

  MemberZoneRemover(JobContext context) {
    this.context = context;
  }

  /// Records that a zone's primary source setting has changed. Thread-safe.
  void onSourceChanged(ZoneId zone) {
    candidates.add(zone);
  }

  /// Whether any zone may still await deletion, by this node or by another leader.
  boolean hasWork() {
    return !candidates.isEmpty();
  }

  void removeDue() throws InterruptedException {
    var byGroup = new HashMap<Integer, List<ZoneId>>();
    for (var zone : Set.copyOf(candidates)) {
      candidates.remove(zone);
      leavingSource(zone)
          .ifPresent(source -> {
            // Track the zone until it is deleted, because its group's leader may change.
            candidates.add(zone);
            int group = context.locator().groupOf(zone).orElse(source.getGroup());
            byGroup.computeIfAbsent(group, _ -> new ArrayList<>()).add(zone);
          });
    }
    for (var group : byGroup.entrySet()) {
      var zones = group.getValue();
      for (int from = 0; from < zones.size(); from += BATCH_MAX) {
        delete(group.getKey(), zones.subList(from, Math.min(zones.size(), from + BATCH_MAX)));
      }
    }
  }

  private Optional<PrimarySource> leavingSource(ZoneId zone) {
    return context.cluster().primarySource(zone).filter(source -> source.getMember().getLeaving());
  }

  private void delete(int number, List<ZoneId> zones) throws InterruptedException {
    var group = context.ledGroup(number);
    if (group.isPresent() && tryDelete(group.get(), zones)) {
      context.settings().change("catalog", now -> clearSources(now, zones));
    }
  }

  private boolean tryDelete(GroupContext group, Collection<ZoneId> zones)
      throws InterruptedException {
    var byCatalog = new HashMap<String, Set<ZoneId>>();
    for (var zone : zones) {
      if (group.store().current().get(zone) != null) {
        var catalog = leavingSource(zone).map(source -> source.getMember().getCatalog()).orElse("");
        byCatalog.computeIfAbsent(catalog, _ -> new HashSet<>()).add(zone);
      }
    }
    boolean all = true;
    for (Map.Entry<String, Set<ZoneId>> each : byCatalog.entrySet()) {
      var outcome =
          context.nameRegistry(group).submit(deletion("catalog " + each.getKey(), each.getValue()));
      if (!(outcome instanceof EditOutcome.Committed)) {
        all = false;
        TaskMonitor.failRun(
            LOG,
            "deleting {} former member zones of catalog {} failed and will be retried: {}",
            each.getValue().size(),
            each.getKey(),
            outcome.text());
      }
    }
    return all;
  }

  private SubmitRequest deletion(String author, Collection<ZoneId> zones) {
    var change =
        Changeset.newBuilder()
            .setRequestId(EditRequest.newId(context.random()))
            .setComment("the catalog does not list it any more");
    zones.forEach(
        zone -> change.addZones(ZoneEdit.newBuilder().setOrigin(zone.toString()).setRemove(true)));
    return SubmitRequest.newBuilder()
        .setAuthor(author)
        .setAllZonesAllowed(true)
        .setFromPrimary(true)
        .setSource(Source.CATALOG)
        .setChangeset(change)
        .build();
  }

  /// Removes the [PrimarySource] settings of deleted member zones. If a zone was deleted only to
  /// reset it (RFC 9432 §5.4), the setting is kept, so that the zone is transferred again.
  private static Optional<SettingsChange.Builder> clearSources(
      Settings now, Collection<ZoneId> zones) {
    var change = SettingsChange.newBuilder();
    for (var zone : zones) {
      var name = zone.toString();
      now.get(Kind.PRIMARY_SOURCE, name)
          .filter(setting -> setting.getPrimarySource().getMember().getLeaving())
          .ifPresent(setting -> {
            change.addExpected(setting);
            if (setting.getPrimarySource().getMember().getReturning()) {
              change.addSet(resetMember(setting));
            } else {
              change.addRemove(setting.getKey());
            }
            now.get(Kind.PRIMARY_CONTACT, name)
                .ifPresent(contact -> change.addRemove(contact.getKey()));
          });
    }
    return change.getExpectedCount() == 0 ? Optional.empty() : Optional.of(change);
  }

  private static Setting resetMember(Setting setting) {
    var next = setting.toBuilder();
    next.getPrimarySourceBuilder().getMemberBuilder().clearLeaving().clearReturning();
    return next.build();
  }
}
