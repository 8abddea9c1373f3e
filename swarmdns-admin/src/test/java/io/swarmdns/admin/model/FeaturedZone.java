package io.swarmdns.admin.model;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.peer.channel.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The rows of [FeatureMatrixTest]: each kind of zone, with every feature that is compatible with
/// it. All zones are in the placement group that only one node holds.
enum FeaturedZone {
  PRIMARY(Model.BASE),
  SECONDARY(Model.BASE),
  BASE_OF_OVERLAY(Model.BASE),
  OVERLAY(Model.IN_VIEW),
  SEPARATE_IN_VIEW(Model.IN_VIEW),
  REVERSE(Model.REVERSE);

  /// With this seed, the steering policy is large enough to be shared within a zone.
  private static final long SEED = 1;

  final String id;

  FeaturedZone(String id) {
    this.id = id;
  }

  /// Creates the zone, and the zones that it depends on.
  void create(ModelSession session) throws Exception {
    session.prepare(Model.ZONES, SEED, ClusterOperations::setUp);
    create(session, Model.BASE);
    var last = this == BASE_OF_OVERLAY ? Model.IN_VIEW : id;
    if (!last.equals(Model.BASE)) {
      create(session, last);
    }
    session.prepare(List.of(last), SEED, ZoneOperations::togglePrivacy);
    if (this == SECONDARY) {
      session.settleAndCheck();
      session.prepare(List.of(id), SEED, ZoneOperations::transfer);
    }
    session.settleAndCheck();
  }

  private void create(ModelSession session, String zone) throws Exception {
    boolean isOverlay = zone.equals(Model.IN_VIEW) && this != SEPARATE_IN_VIEW;
    var first = new RRsetKey(Model.owners(zone).getFirst(), Model.plainTypes(zone).getFirst());
    var noted = new RRsetKey(first.owner(), "TXT");
    var actions = new ArrayList<ModelOperation.Action>();
    actions.add(isOverlay ? FeaturedZone::createOverlay : step -> createEmpty(step, zone));
    actions.add(step -> addByUpdate(step, zone, first));
    actions.add(step -> addNotes(step, zone, noted));
    actions.add(step -> addDisabledLease(step, zone));
    actions.add(
        zone.equals(Model.REVERSE)
            ? FeaturedZone::addAutomaticPtrs
            : step -> addSourceRecords(step, zone));
    if (zone.equals(Model.BASE)) {
      actions.add(step -> ClusterOperations.toggleDrain(step, zone, "203.0.113.1"));
    }
    actions.add(step -> addTimedChanges(step, zone));
    actions.add(ZoneOperations::addOwnSettings);
    actions.add(GuardOperations::toggleProtection);
    actions.add(step -> GuardOperations.toggleLock(step, zone, first));
    actions.add(step -> GuardOperations.toggleLock(step, zone, noted));
    if (!isOverlay) {
      actions.add(ZoneOperations::toggleSigning);
    }
    for (var action : actions) {
      session.prepare(List.of(zone), SEED, action);
    }
    session.settleAndCheck();
  }

  /// Deletes the zone's last name, so that another name can be renamed to it.
  void freeOneName(ModelSession session) throws Exception {
    session.prepare(
        List.of(id),
        SEED,
        step -> {
          var operation = RecordOperations.deleteName(step, id, Model.owners(id).getLast());
          RecordOperations.submit(step, id, List.of(operation));
        });
    session.settleAndCheck();
  }

  private static ModelZone addToModel(Step step, String zone) {
    var created = new ModelZone();
    created.group = ModelCluster.LAST_GROUP;
    step.model.zones.put(zone, created);
    return created;
  }

  private static void createEmpty(Step step, String zone) throws Exception {
    var created = addToModel(step, zone);
    step.importText(step.at.header(zone).setGroup(created.group), ZoneOperations.apex(1));
  }

  private static void createOverlay(Step step) throws Exception {
    addToModel(step, Model.IN_VIEW).isOverlay = true;
    step.edit(Model.IN_VIEW, "overlay: true");
  }

  private static void addByUpdate(Step step, String zone, RRsetKey key) throws Exception {
    var data =
        switch (zone) {
          case Model.REVERSE -> "one.example.";
          case Model.IN_VIEW -> "192.0.2.1";
          default -> "192.0.2.2";
        };
    RecordOperations.update(step, zone, key, Set.of(data), RecordOperations.UpdateAction.ADD);
  }

  private static void addDisabledLease(Step step, String zone) throws Exception {
    var key = new RRsetKey(Model.owners(zone).get(1), "TXT");
    var records = Set.of("\"two\"");
    RecordOperations.update(step, zone, key, records, RecordOperations.UpdateAction.ADD);
    step.committed = step.model.copy();
    HistoryOperations.extend(step, zone, key, Set.of(), records);
  }

  /// Adds an RRset with a comment, a disabled record and an unusual spelling.
  private static void addNotes(Step step, String zone, RRsetKey key) throws Exception {
    var disabled = Set.of("\"two\"");
    var comment = "in " + zone;
    step.model.put(
        zone,
        key,
        new ModelRRset(
            Set.of(ModelRRset.STANDARD), disabled, List.of(comment), true, false, false));
    var patch =
        "patch {records: REPLACE replace_comments: true rrset {%s disabled: %s comments {content: '%s'}}}"
            .formatted(
                RecordOperations.rrset(key, Set.of(ModelRRset.SPELLED)),
                Step.list(disabled),
                comment);
    RecordOperations.submit(step, zone, List.of(patch));
  }

  /// The model has two names for source records, so the zone in the view gets the POOL record, and
  /// the ALIAS record that stands beside addresses.
  private static void addSourceRecords(Step step, String zone) throws Exception {
    addScoped(step, zone, new RRsetKey("db", "ALIAS"), Model.TARGET + "." + Model.BASE);
    if (zone.equals(Model.IN_VIEW)) {
      addScoped(step, zone, new RRsetKey("db", "A"), "192.0.2.3");
      addScoped(step, zone, new RRsetKey("app", "POOL"), "web");
    } else {
      addScoped(step, zone, new RRsetKey("app", "STEER"), "geo");
    }
  }

  /// Uses a credential that is limited to some zones, which marks a source record as restricted.
  private static void addScoped(Step step, String zone, RRsetKey key, String data)
      throws Exception {
    step.model.put(
        zone, key, ModelRRset.NONE.withRecords(Set.of(data)).withRestriction(key.isSource()));
    step.at.caller = new Caller.KeyHolder("scoped");
    RecordOperations.submit(
        step, zone, List.of("set {" + RecordOperations.rrset(key, Set.of(data)) + "}"));
    step.at.caller = new Caller.LocalOwner();
  }

  /// Adds a temporary record, and a switch of an existing RRset.
  private static void addTimedChanges(Step step, String zone) throws Exception {
    var keys = TimedOperations.ownKeys(zone);
    TimedOperations.create(step, zone, keys.getFirst(), "add", 0, 1);
    TimedOperations.write(
        step, zone, keys.getLast(), new ModelTimedChange.Data(ModelTimedChange.TTL, Set.of("old")));
    TimedOperations.create(step, zone, keys.getLast(), "set", 1, 0);
  }

  private static void addAutomaticPtrs(Step step) throws Exception {
    step.model.zone(Model.REVERSE).ptrSources = Set.of(Model.BASE);
    RecordOperations.submit(
        step, Model.REVERSE, List.of("ptr_sources {zones: '" + Model.BASE + "'}"));
  }
}
