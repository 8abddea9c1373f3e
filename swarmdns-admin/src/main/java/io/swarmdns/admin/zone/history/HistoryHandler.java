package io.swarmdns.admin.zone.history;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.finding.change.ChangeWarnings;
import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.HistoryAccess;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.zone.edit.CommentDiff;
import io.swarmdns.admin.zone.edit.HistoryEntries;
import io.swarmdns.admin.zone.edit.PlanBuilder;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.submit.RrsigLookup;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.HistoryReply;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Returns the change history of a zone, and the differences between two of its serials.
public record HistoryHandler(
    ZoneStore store,
    GroupState state,
    ZoneLocator locator,
    AdminContext context,
    NameLookups lookups) {
  private static final int PAGE_DEFAULT = 100;
  private static final int PAGE_MAX = 1_000;

  public HistoryReply history(HistoryRequest request) {
    int size = Arguments.pageSize(request.getPageSize(), PAGE_DEFAULT, PAGE_MAX);
    var zone = Arguments.zone(request.getOrigin());
    boolean selects = !request.getOwner().isEmpty() || !request.getType().isEmpty();
    var newestFirst = selects ? filteredRecords(request, zone) : records(zone);
    int from =
        request.getBeforeSerial() == 0 ? 0 : indexAfter(newestFirst, request.getBeforeSerial());
    int to = Math.min(newestFirst.size(), from + size);
    // A serial can occur twice in the history, for example after a deletion. Extend the page until
    // its last serial is an unambiguous starting point for the next page.
    while (to > from
        && to < newestFirst.size()
        && indexAfter(newestFirst, newestFirst.get(to - 1).getAfter().getSerial()) != to) {
      to++;
    }
    var reply = HistoryReply.newBuilder().setMore(to < newestFirst.size()).setSelected(selects);
    for (int i = from; i < to; i++) {
      var record = newestFirst.get(i);
      boolean again = i + 1 < newestFirst.size() && newestFirst.get(i + 1).getDeleted();
      reply.addEntries(
          HistoryEntries.of(record)
              .setRrsetsAuthored(rrsetsAuthored(zone, record))
              .setCreated(again || !record.hasBefore()));
    }
    return reply.build();
  }

  /// Returns the history entries that changed the requested owner name or type. Replacements of the
  /// whole zone are always included, because their individual changes are not recorded.
  private List<HistoryRecord> filteredRecords(HistoryRequest request, ZoneId zone) {
    int type = request.getType().isEmpty() ? 0 : Arguments.type(request.getType());
    var owner =
        request.getOwner().isEmpty()
            ? ByteString.EMPTY
            : ByteString.copyFrom(Arguments.owner(request.getOwner(), zone.origin()).wire());
    return records(zone).stream()
        .filter(record ->
            !record.hasChanges()
                || record.getChanges().getChangesList().stream()
                    .anyMatch(change ->
                        (owner.isEmpty() || change.getOwner().equals(owner))
                            && (type == 0 || NoteKind.recordType(change.getType()) == type)))
        .toList();
  }

  private List<HistoryRecord> records(ZoneId zone) {
    return HistoryAccess.ofCaller(locator.settings().get())
        .history(state, zone)
        .orElseThrow(() -> ZoneNotFound.failure(locator, zone));
  }

  /// Returns the index after the newest entry that produced the serial, or the size of the list if
  /// the history has no such entry.
  private static int indexAfter(List<HistoryRecord> newestFirst, int serial) {
    for (int i = 0; i < newestFirst.size(); i++) {
      if (newestFirst.get(i).getAfter().getSerial() == serial) {
        return i + 1;
      }
    }
    return newestFirst.size();
  }

  private int rrsetsAuthored(ZoneId zone, HistoryRecord record) {
    if (record.getAutomatic() || ChangeSources.of(record) == HistoryRecord.Source.SIGNER) {
      return 0;
    }
    var changes = ZoneMessages.changes(record.getChanges().getChangesList());
    return (int)
        DerivedData.authored(state.withoutDnssec(zone, changes)).stream()
            .filter(change -> !changesOnlySerial(change))
            .map(change -> new Key(change.owner(), NoteKind.recordType(change.type())))
            .distinct()
            .count();
  }

  private static boolean changesOnlySerial(RRsetChange change) {
    var before = change.before();
    var after = change.after();
    return change.type() == RrType.SOA
        && before != null
        && after != null
        && Soa.withSerial(before, Soa.serial(after)).isSame(RrType.SOA, after);
  }

  /// Sends the differences between two serials. Either serial may be the older one.
  public void diff(Actor actor, DiffRequest request, ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    var zone = Arguments.zone(request.getOrigin());
    if (request.getPreferBase() && state.isOverlay(zone)) {
      compareWithBase(zone, responses);
      return;
    }
    switch (HistoryPath.find(zone, records(zone), request.getFromSerial(), request.getToSerial())) {
      case HistoryPath.None(var refused) -> responses.complete(PlanBuilder.refusal(refused));
      case HistoryPath.Found(int from, int to, var steps) -> {
        var changes = state.withoutDnssec(zone, netChanges(ZoneMessages.changes(steps)));
        var plan =
            PlanBuilder.of(
                changes, comments(zone, to, changes), signed -> currentRRsets(zone, signed));
        plan.send(
            PlanSummary.newBuilder()
                .setOrigin(zone.toString())
                .setFromSerial(from)
                .setToSerial(to)
                .addAllWarnings(
                    request.getWithoutWarnings() ? List.of() : warnings(actor, zone, to, changes)),
            responses);
        responses.complete();
      }
    }
  }

  private void compareWithBase(ZoneId zone, ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    var id = ZoneId.of(zone.origin());
    try (var base = store.lease(id).orElseThrow(() -> ZoneNotFound.failure(locator, id));
        var overlay = store.lease(zone).orElseThrow(() -> ZoneNotFound.failure(locator, zone))) {
      new OverlayDiff(base.get(), overlay.get(), store.hasher()).send(responses);
    }
    responses.complete();
  }

  /// The history has no unchanged records, so comments are paired only for the current version.
  private CommentDiff comments(ZoneId zone, int serial, List<RRsetChange> changes) {
    try (var held = store.lease(zone).orElse(null)) {
      return held != null && held.get().serial() == serial
          ? CommentDiff.of(held.get(), store.hasher(), changes)
          : CommentDiff.WITHOUT_RECORDS;
    }
  }

  /// Returns the warnings about the changes, but only if the zone is still at the given serial.
  private List<TextProblem> warnings(
      Actor actor, ZoneId zone, int serial, List<RRsetChange> changes) throws InterruptedException {
    try (var held = store.lease(zone).orElse(null);
        var plan = new PlannedZones(state)) {
      if (held == null || held.get().serial() != serial) {
        return List.of();
      }
      plan.addCommitted(PlannedZone.Kind.CHANGED, held.get(), changes, List.of());
      return new ChangeWarnings(context, lookups, actor)
          .of(plan, ChangeWarnings.Input.RECORDS)
          .getOrDefault(zone, List.of());
    }
  }

  /// Returns the current RRsets at the given names. RRsets that changed between the two serials are
  /// taken from the diff instead.
  private Map<DomainName, Map<Integer, RRsetData>> currentRRsets(
      ZoneId zone, Set<DomainName> names) {
    try (var held = store.lease(zone).orElse(null)) {
      return held == null ? Map.of() : RrsigLookup.rrsetsAt(held.get(), names);
    }
  }

  /// Identifies an RRset within a zone.
  private record Key(DomainName owner, int type) {}

  /// Combines a sequence of changes into one net change per RRset, omitting RRsets that end up
  /// unchanged.
  private static List<RRsetChange> netChanges(List<RRsetChange> steps) {
    var net = new LinkedHashMap<Key, RRsetChange>();
    for (var step : steps) {
      net.merge(
          new Key(step.owner(), step.type()),
          step,
          (first, last) ->
              new RRsetChange(first.owner(), first.type(), first.before(), last.after()));
    }
    return net.values().stream()
        .filter(change -> !isSame(change.type(), change.before(), change.after()))
        .toList();
  }

  private static boolean isSame(int type, @Nullable RRsetData a, @Nullable RRsetData b) {
    return a == null ? b == null : b != null && a.isSame(type, b);
  }
}
