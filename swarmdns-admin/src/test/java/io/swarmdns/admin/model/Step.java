package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.ModelCluster.parse;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.TestNode;
import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ZoneEdit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Update;

/// One operation in progress: its random choices, the node that it calls, and the model that it
/// changes.
///
/// An operation first changes [#model], and then calls the cluster. A call that is refused ends the
/// step, and the changed model is dropped.
final class Step {
  final ModelCluster cluster;
  final Random random;
  final Model before;
  final List<ModelBackup> backups;
  Model model;

  /// The model after the step's last accepted change of a zone.
  Model committed;

  /// Whether the step may end after a guard has refused its change.
  boolean mayGiveUp = true;

  TestNode at;

  /// The preview of the step's last change.
  Optional<Prediction> prediction = Optional.empty();

  /// The whole preview of the step's last edit or import.
  List<PlanPiece> preview = List.of();

  /// All replies to the step's last edit or import, including its warnings.
  List<EditProgress> replies = List.of();

  private final StringBuilder trace;
  private List<String> candidates;
  private boolean mustBeRefused;
  private boolean mayBeRefused;

  /// Ends a step that changes nothing.
  static final class NoChange extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /// @param candidates the zones from which the operation may choose
  Step(
      ModelCluster cluster,
      Model before,
      List<ModelBackup> backups,
      List<String> candidates,
      long seed,
      StringBuilder trace) {
    this.candidates = candidates;
    this.cluster = cluster;
    this.before = before;
    this.backups = backups;
    this.trace = trace;
    random = new Random(seed);
    model = before.copy();
    committed = before;
    at = cluster.node(pick(ModelCluster.NODES)).node;
    note("at " + at.name);
  }

  void note(Object detail) {
    trace.append(' ').append(detail.toString().replace('\n', ';'));
  }

  boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  <T> T pick(List<T> all) {
    return pick(all, _ -> true);
  }

  /// The choice rarely changes when earlier steps are removed, which keeps a shortened sequence
  /// failing.
  <T> T pick(List<T> all, Predicate<T> isEligible) {
    var shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    return shuffled.stream().filter(isEligible).findFirst().orElseThrow(NoChange::new);
  }

  Set<String> some(List<String> all) {
    var chosen = new TreeSet<>(Set.of(pick(all)));
    all.stream().filter(_ -> oneIn(2)).forEach(chosen::add);
    return chosen;
  }

  /// Selects a zone that need not exist. All operations of one step use the same zone.
  String zoneId(Predicate<String> isEligible) {
    var id = pick(candidates, isEligible);
    candidates = List.of(id);
    return id;
  }

  /// Selects an existing zone.
  String zone(Predicate<ModelZone> isEligible) {
    return zoneId(id -> model.zones.containsKey(id) && isEligible.test(model.zone(id)));
  }

  /// Selects a zone for a change of records, which a secondary zone must refuse.
  String zoneToEdit(Predicate<ModelZone> isEligible) {
    boolean allowsSecondary = oneIn(4);
    var id = zone(isEligible.and(zone -> allowsSecondary || !zone.isSecondary));
    mustRefuseIf(model.zone(id).isSecondary);
    return id;
  }

  Set<String> records(RRsetKey key) {
    return switch (key.type()) {
      case "A" -> some(List.of("192.0.2.1", "192.0.2.2", "192.0.2.3"));
      case "TXT" -> some(List.of(ModelRRset.STANDARD, "\"two\""));
      case "PTR" -> some(List.of("one.example.", "two.example."));
      case "POOL" -> Set.of("web");
      case "STEER" -> Set.of("geo");
      case "ALIAS" -> Set.of(Model.TARGET + "." + pick(List.of(Model.BASE, Model.OTHER)));
      default -> throw new IllegalArgumentException(key.type());
    };
  }

  void skipIf(boolean condition) {
    if (condition) {
      throw new NoChange();
    }
  }

  void mustRefuseIf(boolean condition) {
    mustBeRefused |= condition;
  }

  void mayRefuseIf(boolean condition) {
    mayBeRefused |= condition;
  }

  /// Calls the admin service with a request in the text format of protobuf.
  <Q extends Message> void call(
      BiConsumer<AdminGrpc.AdminBlockingStub, Q> method, Class<Q> type, String request) {
    note(request);
    try {
      method.accept(at.admin(), parse(type, request));
    } catch (StatusRuntimeException e) {
      refused(e.getStatus());
    }
    accepted();
  }

  /// Like [#call], but first checks that a preview has the same reply or the same refusal.
  ///
  /// @param previewFields the fields that the preview adds to the request
  <Q extends Message> void previewAndCall(
      BiFunction<AdminGrpc.AdminBlockingStub, Q, Message> previewMethod,
      String previewFields,
      BiFunction<AdminGrpc.AdminBlockingStub, Q, Message> method,
      Class<Q> type,
      String request) {
    String previewed;
    try {
      previewed =
          previewMethod.apply(at.admin(), parse(type, request + " " + previewFields)).toString();
    } catch (StatusRuntimeException e) {
      previewed = e.getMessage();
    }
    note(request);
    try {
      var reply = method.apply(at.admin(), parse(type, request));
      assertEquals(withoutTimes(reply.toString()), withoutTimes(previewed), "the preview");
    } catch (StatusRuntimeException e) {
      assertEquals(e.getMessage(), previewed, "the preview");
      refused(e.getStatus());
    }
    accepted();
  }

  /// Like [#previewAndCall], for a request with the field `dry_run`.
  <Q extends Message> void dryRunAndCall(
      BiFunction<AdminGrpc.AdminBlockingStub, Q, Message> method, Class<Q> type, String request) {
    previewAndCall(method, "dry_run: true", method, type, request);
  }

  private static String withoutTimes(String reply) {
    return reply.replaceAll("since_millis: \\d+", "");
  }

  /// @param edit the fields of a `ZoneEdit` other than the origin
  EditProgress edit(String id, String edit) throws Exception {
    note(id + " " + edit);
    return submit(id, () -> send(id, edit));
  }

  private EditProgress send(String id, String edit) throws InterruptedException {
    var request = EditRequest.newBuilder().setReportWarnings(true);
    request
        .getChangesetBuilder()
        .setRequestId(at.requestId())
        .addAllOverride(ModelCluster.HARM)
        .addZones(parse(ZoneEdit.class, edit).toBuilder().setOrigin(id));
    cluster.runJobs(); // A job would otherwise commit between the preview and the change.
    preview = all(at.admin().planEdit(request.build()));
    if (edit.startsWith("operations") || edit.startsWith("roll_back") || edit.startsWith("undo")) {
      predict(id, preview);
    }
    var findings = new FindingsCheck(cluster, id, ClusterFindings.Input.RECORDS);
    replies = all(at.admin().edit(request.build()));
    findings.compare(replies);
    return outcome();
  }

  /// Previews an import, and sends it with a new request ID.
  EditProgress sendImport(ImportHeader.Builder header, String text) throws Exception {
    previewImport(header, text);
    return commitImport(header, text);
  }

  void previewImport(ImportHeader.Builder header, String text) throws Exception {
    preview = at.plan(header.addAllOverride(ModelCluster.HARM), text);
  }

  EditProgress commitImport(ImportHeader.Builder header, String text) throws Exception {
    var findings = new FindingsCheck(cluster, header.getOrigin(), ClusterFindings.Input.ZONE_FILE);
    replies =
        at.importWithProgress(header.setRequestId(at.requestId()).setReportWarnings(true), text);
    findings.compare(replies);
    return outcome();
  }

  /// Previews the restore of a zone stream, and sends it with a new request ID.
  EditProgress sendStream(ImportHeader.Builder header, ByteString stream) throws Exception {
    preview = at.planStream(header.addAllOverride(ModelCluster.HARM), stream);
    var findings = new FindingsCheck(cluster, header.getOrigin(), ClusterFindings.Input.ZONE_FILE);
    replies = at.streamReplies(header.setRequestId(at.requestId()).setReportWarnings(true), stream);
    findings.compare(replies);
    return outcome();
  }

  /// Returns the outcome of the last change, after comparing it with the preview.
  private EditProgress outcome() {
    return new PreviewComparison(preview, replies).checkedOutcome();
  }

  static <T> List<T> all(Iterator<T> messages) {
    var all = new ArrayList<T>();
    messages.forEachRemaining(all::add);
    return all;
  }

  void predict(String id, List<PlanPiece> plan) {
    prediction =
        plan.stream()
            .findFirst()
            .filter(first ->
                first.hasSummary() && before.zones.containsKey(id) && model.zones.containsKey(id))
            .map(first -> new Prediction(this, id, first.getSummary().getEffects()));
  }

  /// Imports a zone file into the zone that the header names.
  void importText(ImportHeader.Builder header, String text) throws Exception {
    submit(header.getOrigin(), () -> sendImport(header, text));
  }

  /// Sends an UPDATE of the zone to a node.
  void update(String id, ModelNode node, Update update, Model.Client client) throws Exception {
    Callable<Integer> request =
        () -> {
          // With the same ID, a repeated message would count as a retransmission.
          update.getHeader().setID(update.getHeader().getID() ^ 1);
          return node.request(update, client).getRcode();
        };
    int rcode = mustBeRefused ? request.call() : new GuardedChange(this, id).update(request);
    if (rcode != Rcode.NOERROR) {
      refused(Rcode.string(rcode));
    }
    accepted();
  }

  boolean mustBeRefused() {
    return mustBeRefused;
  }

  /// Sends a change of one zone, and compares the outcome with the model.
  EditProgress submit(String id, Callable<EditProgress> request) throws Exception {
    mustRefuseIf(model.zones.containsKey(id) && model.zone(id).hasConflict());
    var outcome = mustBeRefused ? request.call() : new GuardedChange(this, id).submit(request);
    mayRefuseIf(
        outcome.getRefused().getKind() == Refused.Kind.INVALID
            && (model.hasUnresolvedAlias(id) || model.hasHiddenPtrSource(id)));
    if (!outcome.hasCommitted()) {
      refused(outcome);
    }
    accepted();
    committed = model.copy();
    mayGiveUp = false;
    return outcome;
  }

  void refused(Object reason) {
    note("(refused)");
    prediction = Optional.empty();
    assertTrue(mustBeRefused || mayBeRefused, () -> "refused: " + reason);
    throw new NoChange();
  }

  void accepted() {
    assertFalse(mustBeRefused, "the request was not refused");
  }

  /// Formats a repeated field in the text format of protobuf.
  static String list(Collection<String> texts) {
    return texts.stream()
        .map(text -> "'" + text.replace("\\", "\\\\").replace("\n", "\\n") + "'")
        .toList()
        .toString();
  }
}
