package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.DenseZones.ALL;
import static io.swarmdns.admin.model.DenseZones.CHILD;
import static io.swarmdns.admin.model.DenseZones.OVERLAY;
import static io.swarmdns.admin.model.DenseZones.PARENT;
import static io.swarmdns.admin.model.DenseZones.PRIVATE;
import static io.swarmdns.admin.model.DenseZones.REMOTE;
import static io.swarmdns.admin.model.DenseZones.SIGNED;
import static io.swarmdns.admin.model.ModelCluster.parse;

import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import com.google.protobuf.TextFormat;
import com.google.protobuf.util.JsonFormat;
import io.swarmdns.admin.TestNode;
import io.swarmdns.admin.model.ClusterFindings.Input;
import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PutPoolRequest;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.system.FileTrees;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Changes the [DenseZones] of a new cluster at random, and compares the warnings of each change
/// with the findings that `zone check` gains.
final class FindingsRun implements AutoCloseable {
  private static final int STEPS = 30;

  private static final List<Change> MIXTURE =
      List.of(
          Change.EDIT,
          Change.EDIT,
          Change.EDIT,
          Change.EDIT,
          Change.EDIT,
          Change.CHANGESET,
          Change.CHANGESET,
          Change.IMPORT,
          Change.IMPORT,
          Change.UNDO,
          Change.DELETE,
          Change.APPLY);

  enum Change {
    EDIT,
    CHANGESET,
    IMPORT,
    UNDO,
    CREATE,
    DELETE,
    APPLY
  }

  /// A committed request.
  ///
  /// @param warnings by their source, such as the preview
  private record Outcome(Set<String> zones, Input input, Map<String, List<TextProblem>> warnings) {}

  private final Random random;
  private final DenseZones dense;
  private final ModelCluster cluster;
  private final ModelCommandLine command;
  private final StringBuilder trace;
  private TestNode at;
  private ClusterFindings findings = new ClusterFindings(Set.of());

  /// The kinds of changes that have gained findings, and the codes of those findings.
  final Set<Object> seen = new HashSet<>();

  /// @param trace receives the requests
  FindingsRun(long seed, Path directory, ClusterCa authority, StringBuilder trace)
      throws Exception {
    this.trace = trace;
    random = new Random(new SplittableRandom(seed).nextLong());
    dense = new DenseZones(random);
    // With the lowered threshold, an import replaces the whole zone.
    var usual = SizeThresholds.DEFAULT;
    var lowered = new SizeThresholds(0, 1, usual.signedRecords(), usual.outdatedNames());
    cluster = new ModelCluster(directory, authority, seed % 3 == 2 ? lowered : usual);
    command = new ModelCommandLine(cluster);
    at = cluster.holder().node;
  }

  void run() throws Exception {
    var _ =
        at.admin()
            .putView(
                parse(
                    PutViewRequest.class, "view {name: 'office' clients {network: '10.0.0.0/8'}}"));
    for (var pool : DenseZones.POOLS.entrySet()) {
      var text =
          "pool {name: '%s' targets {address: '%s'}}".formatted(pool.getKey(), pool.getValue());
      var _ = at.admin().putPool(parse(PutPoolRequest.class, text));
    }
    for (int i = 0; i < STEPS; i++) {
      at = cluster.node(dense.pick(ModelCluster.NODES)).node;
      var id = i < ALL.size() ? ALL.get(i) : dense.pick(ALL);
      var change = exists(id) ? dense.pick(MIXTURE) : Change.CREATE;
      trace.append("\n%d: %s at %s: ".formatted(i, change, at.name));
      var serials = serials();
      var outcome = send(change, id);
      cluster.settle("");
      var next = ClusterFindings.of(cluster, ALL);
      if (outcome.isPresent()) {
        compare(change, outcome.get(), serials, next.without(findings));
      }
      findings = next;
      if (change == Change.CREATE && id.equals(SIGNED) && exists(id)) {
        sign();
      }
    }
  }

  private void compare(
      Change change, Outcome outcome, Map<String, Integer> oldSerials, ClusterFindings gained) {
    var changed = new HashSet<>(outcome.zones());
    if (changed.contains(PARENT)) {
      changed.add(OVERLAY);
    }
    var serials = serials();
    changed.removeIf(id -> Objects.equals(oldSerials.get(id), serials.get(id)));
    outcome
        .warnings()
        .forEach((source, warnings) ->
            gained.assertReported(source, warnings, outcome.zones(), changed, outcome.input()));
    for (var finding : gained.findings()) {
      seen.addAll(List.of(change, finding.getCode()));
    }
  }

  private Map<String, Integer> serials() {
    var serials = new TreeMap<String, Integer>();
    for (var id : ALL.stream().filter(this::exists).toList()) {
      try (var zone = cluster.lease(id)) {
        serials.put(id, zone.get().serial());
      }
    }
    return serials;
  }

  private void sign() throws InterruptedException, IOException {
    // A zone cannot be signed while its parent has the DS records of other keys.
    var removal = "operations {operations {remove_rrset {owner: 'sig' type: 'DS'}}}";
    var _ = edit(List.of(parse(ZoneEdit.class, removal).toBuilder().setOrigin(PARENT)));
    var _ = at.admin().signZone(SignZoneRequest.newBuilder().setOrigin(SIGNED).build());
    cluster.settle("");
    dense.matchingDs = matchingDs();
    findings = ClusterFindings.of(cluster, ALL);
  }

  private String matchingDs() throws IOException {
    var keys = cluster.holder().query(SIGNED, Type.DNSKEY, Model.Client.OUTSIDE);
    var key = (DNSKEYRecord) keys.getSection(Section.ANSWER).getFirst();
    return new DSRecord(key.getName(), DClass.IN, 60, DNSSEC.Digest.SHA256, key).rdataToString();
  }

  private boolean exists(String id) {
    return cluster.holder().node.context.locator().isKnown(ZoneId.parse(id));
  }

  private static int group(String id) {
    return switch (id) {
      case SIGNED -> 1;
      case REMOTE -> ModelCluster.LAST_GROUP;
      default -> 0;
    };
  }

  /// Returns empty if the request was refused.
  private Optional<Outcome> send(Change change, String id) throws Exception {
    return switch (change) {
      case EDIT -> edit(List.of(operations(id, 1)));
      case CHANGESET -> edit(changeset());
      case IMPORT -> importFile(id);
      case UNDO -> edit(List.of(zone(id).setUndoLast(true)));
      case CREATE ->
          id.equals(OVERLAY) || random.nextBoolean() ? edit(List.of(creation(id))) : importFile(id);
      case DELETE -> edit(List.of(zone(id).setRemove(true)));
      case APPLY -> apply();
    };
  }

  private static ZoneEdit.Builder zone(String id) {
    return ZoneEdit.newBuilder().setOrigin(id);
  }

  private ZoneEdit.Builder creation(String id) {
    var edit = zone(id).setGroup(group(id)).setPrivate(id.equals(PRIVATE));
    return id.equals(OVERLAY)
        ? edit.setOverlay(true)
        : edit.setCreate(ZoneText.newBuilder().setText(dense.file(id)));
  }

  /// The zones of one changeset must be in one placement group.
  private List<ZoneEdit.Builder> changeset() {
    var edits = new ArrayList<ZoneEdit.Builder>();
    for (var id : List.of(dense.pick(List.of(PARENT, OVERLAY)), CHILD, PRIVATE)) {
      if (!exists(id)) {
        edits.add(creation(id));
      } else if (random.nextInt(10) == 0) {
        edits.add(zone(id).setRemove(true));
      } else {
        edits.add(operations(id, 1 + random.nextInt(2)));
      }
    }
    Collections.shuffle(edits, random);
    return edits;
  }

  private ZoneEdit.Builder operations(String id, int count) {
    var edit = zone(id);
    var operations = edit.getOperationsBuilder();
    for (int i = 0; i < count; i++) {
      var rrset = dense.rrset(id);
      var key =
          io.swarmdns.proto.RRsetKey.newBuilder().setOwner(rrset.owner()).setType(rrset.type());
      var text =
          RRsetText.newBuilder()
              .setOwner(rrset.owner())
              .setType(rrset.type())
              .setTtlSeconds(60)
              .addAllRecords(rrset.records());
      int choice = random.nextInt(8);
      boolean clearsName = choice < 3 || (choice > 3 && rrset.isExclusive());
      if (clearsName && !rrset.owner().equals("@") && !rrset.type().equals("DS")) {
        operations.addOperationsBuilder().setRemoveName(rrset.owner());
      }
      switch (choice) {
        case 0, 1, 3 -> operations.addOperationsBuilder().setRemoveRrset(key);
        case 4 -> operations.addOperationsBuilder().setAdd(text);
        default -> operations.addOperationsBuilder().setSet(text);
      }
    }
    return edit;
  }

  private Optional<Outcome> edit(List<ZoneEdit.Builder> edits) {
    var request = EditRequest.newBuilder().setReportWarnings(true);
    var zones = new HashSet<String>();
    for (var edit : edits) {
      request.getChangesetBuilder().addZones(edit);
      zones.add(edit.getOrigin());
    }
    trace.append(TextFormat.printer().emittingSingleLine(true).printToString(request));
    request.getChangesetBuilder().setRequestId(at.requestId());
    var preview = new ArrayList<PlanPiece>();
    at.admin().planEdit(request.build()).forEachRemaining(preview::add);
    var replies = new ArrayList<EditProgress>();
    at.admin().edit(request.build()).forEachRemaining(replies::add);
    return outcome(zones, Input.RECORDS, preview, replies);
  }

  private Optional<Outcome> importFile(String id) throws Exception {
    var text = dense.file(id);
    trace.append(id).append(' ').append(text.replace('\n', ';'));
    var header =
        at.header(id).setGroup(group(id)).setPrivate(id.equals(PRIVATE)).setReportWarnings(true);
    var preview = at.plan(header, text);
    return outcome(Set.of(id), Input.ZONE_FILE, preview, at.importWithProgress(header, text));
  }

  private Optional<Outcome> outcome(
      Set<String> zones, Input input, List<PlanPiece> preview, List<EditProgress> replies) {
    if (replies.stream().noneMatch(EditProgress::hasCommitted)) {
      trace.append(" (refused: ").append(Refusals.text(replies.getLast().getRefused())).append(')');
      return Optional.empty();
    }
    // A zone that the request has left unchanged can still get a new serial from its ALIAS records.
    var changed = new HashSet<String>();
    for (var reply : replies) {
      reply.getCommitted().getZonesList().forEach(zone -> changed.add(zone.getOrigin()));
    }
    changed.retainAll(zones);
    var warnings = new TreeMap<String, List<TextProblem>>();

    // A node finds only the ALIAS loops through the placement groups that it holds.
    if (!Refusals.text(preview.getLast().getRefused()).contains("ALIAS record forms a loop")) {
      warnings.put("preview", ClusterFindings.ofPreview(preview));
    }
    warnings.put("commit", ClusterFindings.ofCommit(replies));
    return Optional.of(new Outcome(input == Input.RECORDS ? changed : zones, input, warnings));
  }

  private Optional<Outcome> apply() throws Exception {
    var directory = Files.createTempDirectory(cluster.directory, "files");
    var zones = new HashSet<String>();
    for (var id : ALL) {
      // A new zone of these two would need settings.
      boolean isPossible = exists(id) || !List.of(OVERLAY, SIGNED).contains(id);
      if (isPossible && random.nextBoolean()) {
        var text = (id.equals(PRIVATE) ? "$PRIVATE\n" : "") + dense.file(id);
        Files.writeString(directory.resolve(id.replaceFirst("\\.$", "") + ".zone"), text);
        trace.append("\n    ").append(id).append(' ').append(text.replace('\n', ';'));
        zones.add(id);
      }
    }
    var result = command.run("apply", directory, "--yes", "-o", "json");
    if (result.code() != 0) {
      trace.append(" (refused: ").append(result.output().replace('\n', ';')).append(')');
      return Optional.empty();
    }
    return Optional.of(
        new Outcome(zones, Input.ZONE_FILE, Map.of("command", diagnostics(result.output()))));
  }

  private static List<TextProblem> diagnostics(String output) throws IOException {
    var document = output.substring(("\n" + output).indexOf("\n{"));
    var json = JsonParser.parseReader(new JsonReader(new StringReader(document))).getAsJsonObject();
    var warnings = new ArrayList<TextProblem>();
    if (json.has("diagnostics")) {
      for (var each : json.getAsJsonArray("diagnostics")) {
        var warning = TextProblem.newBuilder();
        JsonFormat.parser().merge(each.toString(), warning);
        warnings.add(warning.build());
      }
    }
    return warnings;
  }

  @Override
  public void close() throws IOException {
    command.close();
    cluster.close();
    FileTrees.delete(cluster.directory);
  }
}
