package io.swarmdns.admin.lookup;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.NameReference;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.Collection;
import java.util.HashMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the references to some names in the zones of one placement group.
final class ReferenceSearch {
  /// The limit on the zones for one name, and on the references from each other zone.
  private static final int EACH_MAX = 10;

  /// Keeps the reply well below the size limit of a message.
  private static final int TOTAL_MAX = 10_000;

  private static final int RDATA_BYTES_MAX = 1 << 20;

  private final Set<DomainName> names;
  private final Set<DomainName> trees;
  private final NameLookupReply.Builder reply;
  private final boolean isForCheck;

  private final int ownMax;
  private final long addedSinceMillis;
  private long rdataBytes;

  ReferenceSearch(NameLookup request, NameLookupReply.Builder reply) {
    this.reply = reply;
    isForCheck = request.getForCheck();
    addedSinceMillis = request.getAddedSinceMillis();
    int wanted = request.getReferencesMax();
    ownMax = wanted > 0 ? Math.min(wanted, TOTAL_MAX) : TOTAL_MAX;

    names = request.getReferencedList().stream().map(Arguments::origin).collect(Collectors.toSet());
    trees =
        request.getReferencedTreesList().stream()
            .map(Arguments::origin)
            .collect(Collectors.toSet());
  }

  /// @param owner the zone of the names
  void run(
      ReferenceIndex index, ZoneId owner, Collection<String> views, Predicate<ZoneId> isSelected) {
    var zones = new TreeSet<ZoneId>();
    index
        .referrers(names, trees, isSelected, EACH_MAX + 1)
        .forEach((target, found) -> {
          found.stream().limit(EACH_MAX).forEach(zones::add);
          if (found.size() > EACH_MAX) {
            reply.addTruncated(target.toString());
          }
        });
    index.tooLarge(isSelected).ifPresent(zones::add);
    // The index omits the targets inside each zone.
    (isForCheck ? Stream.concat(names.stream(), trees.stream()) : Stream.of(owner.origin()))
        .flatMap(DomainName::upwards)
        .distinct()
        .flatMap(origin ->
            Stream.concat(
                Stream.of(ZoneId.of(origin)), views.stream().map(view -> new ZoneId(origin, view))))
        .filter(id -> index.store.current().get(id) != null)
        .filter(isSelected)
        .forEach(zones::add);
    for (var id : zones) {
      try (var zone = index.store.lease(id).orElse(null)) {
        if (zone != null && zone.get().recordCount() > ReferenceIndex.RECORDS_MAX) {
          reply.setIncomplete(true);
        } else if (zone != null) {
          search(index, zone.get(), owner);
        }
      }
    }
  }

  /// A change can remove any of the references in its own zone, so all of them are needed.
  private int limit(ZoneId zone, ZoneId owner, DomainName target) {
    boolean isOwn =
        isForCheck ? target.isAtOrBelow(zone.origin()) : zone.origin().equals(owner.origin());
    return isOwn ? ownMax : EACH_MAX;
  }

  private void search(ReferenceIndex index, ZoneVersion zone, ZoneId owner) {
    var records = new Dependencies(zone, index.store.hasher());
    var counts = new HashMap<DomainName, Integer>();
    var earlier = new EarlierReferences(index.state, zone.id(), addedSinceMillis);
    Consumer<RecordTarget> visitor =
        record -> {
          var target = record.target();
          boolean isWanted = isWanted(target) && !earlier.includesServed(record);
          // A check follows the hosts of a pool, instead of its current answer.
          boolean isSkipped =
              isWanted
                  && isForCheck
                  && record.type() == RrType.CNAME
                  && SourceRecord.isDerived(zone, record.owner(), record.type());
          if (isWanted && !isSkipped && !records.isOccluded(record.owner())) {
            int count = counts.merge(target, 1, Integer::sum);
            var reference = reference(zone.id(), record).setInherited(isInherited(zone, record));
            add(
                isForCheck ? reference.setRdata(record.rdata()) : reference,
                count,
                limit(zone.id(), owner, target));
          }
        };
    index
        .owners(zone.id(), names, trees, name -> limit(zone.id(), owner, name) + 1)
        .ifPresentOrElse(
            owners -> owners.forEach(name -> records.at(name).forEach(visitor)),
            () -> records.forEach(visitor));
    if (!isForCheck) { // A check concerns only the served records.
      searchPending(zone, owner, earlier);
    }
  }

  private void searchPending(ZoneVersion zone, ZoneId owner, EarlierReferences earlier) {
    var counts = new HashMap<DomainName, Integer>();
    for (var pending : PendingReference.in(zone.notes())) {
      var record = pending.record();
      var target = record.target();
      if (isWanted(target)
          && !earlier.isRestoredBy(new UpdatedRRsets.Key(record.owner(), record.type()), target)) {
        add(
            pending.message(zone.id()),
            counts.merge(target, 1, Integer::sum),
            limit(zone.id(), owner, target));
      }
    }
  }

  private boolean isWanted(DomainName target) {
    return names.contains(target)
        || (!trees.isEmpty() && target.upwards().anyMatch(trees::contains));
  }

  /// A derived record follows its source record.
  private static boolean isInherited(ZoneVersion zone, RecordTarget record) {
    int type =
        SourceRecord.at(zone, record.owner())
            .filter(_ -> SourceRecord.isDerived(zone, record.owner(), record.type()))
            .map(SourceRecord::type)
            .orElse(record.type());
    return OverlayRules.isInherited(zone, record.owner(), type);
  }

  static NameReference.Builder reference(ZoneId zone, RecordTarget record) {
    return NameReference.newBuilder()
        .setZone(zone.toString())
        .setOwner(record.owner().toString())
        .setType(RecordTypes.name(record.type()))
        .setTarget(record.target().toString())
        .addAllTargetTypes(record.spfTypes());
  }

  private void add(NameReference.Builder reference, int count, int limit) {
    rdataBytes += count <= limit ? reference.getRdata().size() : 0;
    if (reply.getReferencesCount() >= TOTAL_MAX || rdataBytes > RDATA_BYTES_MAX) {
      reply.setIncomplete(true);
    } else if (count <= limit) {
      reply.addReferences(reference);
    } else if (count == limit + 1) {
      reply.addTruncated(reference.getTarget());
    }
  }
}
