package io.swarmdns.authority.catalog;

import io.swarmdns.authority.submit.GroupParts;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.ZoneNames;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.name.DomainName;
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

/// Deletes zones that their catalogs do not list any more, in the placement groups that this node
/// leads. [#look] blocks, and belongs to one thread at a time.
final class LeavingZones {
  private static final Logger LOG = LoggerFactory.getLogger(LeavingZones.class);

  /// Zones deleted by one edit.
  private static final int TOGETHER_MAX = 100;

  private final Surroundings node;

  /// Zones that may have to be deleted.
  private final Set<DomainName> heard = ConcurrentHashMap.newKeySet();

  LeavingZones(Surroundings node) {
    this.node = node;
  }

  /// Where a zone comes from has changed. Thread-safe.
  void hear(DomainName zone) {
    heard.add(zone);
  }

  /// Whether there is anything to do, here or at another node.
  boolean isWaiting() {
    return !heard.isEmpty();
  }

  void look() throws InterruptedException {
    var byGroup = new HashMap<Integer, List<DomainName>>();
    for (var zone : Set.copyOf(heard)) {
      heard.remove(zone);
      leaving(zone)
          .ifPresent(source -> {
            heard.add(zone); // until it is gone, whoever leads its group by then
            int group = node.places().groupOf(zone).orElse(source.getGroup());
            byGroup.computeIfAbsent(group, _ -> new ArrayList<>()).add(zone);
          });
    }
    for (var group : byGroup.entrySet()) {
      var zones = group.getValue();
      for (int from = 0; from < zones.size(); from += TOGETHER_MAX) {
        delete(group.getKey(), zones.subList(from, Math.min(zones.size(), from + TOGETHER_MAX)));
      }
    }
  }

  private Optional<PrimarySource> leaving(DomainName zone) {
    return node.swarm().primarySource(zone).filter(source -> source.getMember().getLeaving());
  }

  private void delete(int number, List<DomainName> zones) throws InterruptedException {
    var group = node.led(number);
    if (group.isPresent() && isDeleted(group.get(), zones)) {
      node.settings().change("catalog", now -> ended(now, zones));
    }
  }

  private boolean isDeleted(GroupParts group, Collection<DomainName> zones)
      throws InterruptedException {
    var byCatalog = new HashMap<String, Set<DomainName>>();
    for (var zone : zones) {
      if (group.store().current().get(zone) != null) {
        var catalog = leaving(zone).map(source -> source.getMember().getCatalog()).orElse("");
        byCatalog.computeIfAbsent(catalog, _ -> new HashSet<>()).add(zone);
      }
    }
    boolean all = true;
    for (Map.Entry<String, Set<DomainName>> each : byCatalog.entrySet()) {
      var outcome =
          new ZoneNames(group, node.everywhere(), node.settings())
              .submit(deletion("catalog " + each.getKey(), each.getValue()));
      if (!(outcome instanceof EditOutcome.Committed)) {
        all = false;
        LOG.warn(
            "{} zones that {} does not list any more cannot be deleted yet: {}",
            each.getValue().size(),
            each.getKey(),
            outcome instanceof EditOutcome.NotMade(var why) ? Refusals.text(why) : outcome);
      }
    }
    return all;
  }

  private SubmitRequest deletion(String author, Collection<DomainName> zones) {
    var change =
        Changeset.newBuilder()
            .setRequestId(EditRequest.newId(node.random()))
            .setComment("the catalog does not list it any more");
    zones.forEach(
        zone -> change.addZones(ZoneEdit.newBuilder().setOrigin(zone.toString()).setRemove(true)));
    return SubmitRequest.newBuilder()
        .setAuthor(author)
        .setAllZonesAllowed(true)
        .setFromPrimary(true)
        .setChangeset(change)
        .build();
  }

  /// The zones are gone: they come from nowhere any more, or anew.
  private static Optional<SettingsChange.Builder> ended(
      Settings now, Collection<DomainName> zones) {
    var change = SettingsChange.newBuilder();
    for (var zone : zones) {
      var name = zone.toString();
      now.get(Kind.PRIMARY_SOURCE, name)
          .filter(setting -> setting.getPrimarySource().getMember().getLeaving())
          .ifPresent(setting -> {
            change.addExpected(setting);
            if (setting.getPrimarySource().getMember().getReturning()) {
              change.addSet(returned(setting));
            } else {
              change.addRemove(setting.getKey());
            }
            now.get(Kind.PRIMARY_CONTACT, name)
                .ifPresent(contact -> change.addRemove(contact.getKey()));
          });
    }
    return change.getExpectedCount() == 0 ? Optional.empty() : Optional.of(change);
  }

  private static Setting returned(Setting setting) {
    var next = setting.toBuilder();
    next.getPrimarySourceBuilder().getMemberBuilder().clearLeaving().clearReturning();
    return next.build();
  }
}
