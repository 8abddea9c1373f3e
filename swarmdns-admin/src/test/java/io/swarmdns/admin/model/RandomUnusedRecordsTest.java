package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.CheckZoneRequest;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.RRsetPatch;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Draws records that refer to each other across placement groups, queries a few, and deletes all
/// that `--unused` lists. The property `model.seeds` sets the number of rounds.
@Tag("slow")
class RandomUnusedRecordsTest {
  private static final List<String> HOSTS = List.of("a", "b", "c", "d", "e", "x.w");

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void deletingTheUnusedRecordsChangesNoAnswerAndAddsNoError(@TempDir Path home) throws Exception {
    int seeds = Integer.getInteger("model.seeds", 12);
    int deleted = 0;
    try (var cluster =
            new ModelCluster(
                home, ClusterCa.found(InstantSource.system()).authority(), SizeThresholds.DEFAULT);
        var command = new ModelCommandLine(cluster)) {
      for (int seed = 0; seed < seeds; seed++) {
        deleted += new Round(cluster, command, seed).run();
      }
    }
    System.out.printf("%d seeds deleted %d RRsets%n", seeds, deleted);
    assertTrue(deleted > 5 * seeds);
  }

  private static final class Round {
    private final ModelCluster cluster;
    private final ModelCommandLine command;
    private final SplittableRandom random;
    private final String id;

    /// A parent, its child and an unrelated zone. The index is the placement group.
    private final List<String> zones;

    private final String activeHost;
    private final List<Question> questions = new ArrayList<>();
    private final StringBuilder description = new StringBuilder();

    private record Question(String name, int type) {}

    Round(ModelCluster cluster, ModelCommandLine command, int seed) {
      this.cluster = cluster;
      this.command = command;
      random = new SplittableRandom(seed);
      id = "seed" + seed;
      zones = List.of(id + ".test.", "child." + id + ".test.", id + ".other.");
      activeHost = host();
    }

    /// Returns the number of deleted RRsets.
    int run() throws Exception {
      create();
      // A client has not yet needed the targets in these answers.
      for (var question : questions) {
        answer(question);
      }
      var unused = zones.stream().map(this::unused).toList();
      description.append(questions).append(unused);
      var answers = answersBeforeAndAfterAFailover();
      var errors = errors();
      for (var edit : unused) {
        delete(edit);
      }
      assertEquals(answers, answersBeforeAndAfterAFailover(), description::toString);
      assertEquals(
          List.of(),
          errors().stream().filter(error -> !errors.contains(error)).toList(),
          description::toString);
      return unused.stream().mapToInt(edit -> edit.getOperations().getOperationsCount()).sum();
    }

    private String host() {
      return HOSTS.get(random.nextInt(HOSTS.size()))
          + "."
          + zones.get(random.nextInt(zones.size()));
    }

    private void create() throws Exception {
      var pools =
          "version: swarmdns/1\npools: [{name: %1$s, targets: [{address: %2$s}]}, {name: %1$s-spare, targets: [{address: %3$s}]}]\n"
              .formatted(id, activeHost, host());
      command.expect(0, "apply", write("pools.yaml", pools), "--yes");
      command.expect(0, "steering", "create", id, "--default", id + "," + id + "-spare");
      for (int group = 0; group < zones.size(); group++) {
        var text =
            "$TTL 60\n"
                + ZoneOperations.apex(1)
                + (group == 0 ? "child NS ns." + zones.getLast() + "\n" : "")
                + records(zones.get(group));
        command.expect(
            0, "zone", "import", zones.get(group), write("zone", text), "--group", group, "--yes");
      }
      cluster.settle("");
    }

    private Path write(String file, String text) throws IOException {
      description.append(text);
      return Files.writeString(cluster.directory.resolve(file), text);
    }

    private String records(String zone) {
      var records =
          new ArrayList<>(
              List.of(
                  "ns A 192.0.2.53",
                  "site STEER " + id,
                  "flat ALIAS " + host(),
                  "mail MX 1 " + host(),
                  "_sip._tcp SRV 1 1 1 " + host(),
                  "spf TXT \"v=spf1 a:" + host() + " -all\""));
      for (var host : HOSTS) {
        var target = host();
        // The order prevents loops.
        boolean isAlias = random.nextBoolean() && target.charAt(0) > host.charAt(0);
        records.add(host + (isAlias ? " CNAME " + target : " A 192.0.2." + random.nextInt(256)));
      }
      var text = new StringBuilder();
      for (var record : records) {
        var words = record.split(" ", -1);
        if (random.nextInt(6) == 0) {
          questions.add(
              new Question(
                  words[0] + "." + zone,
                  List.of("MX", "SRV", "TXT").contains(words[1]) ? Type.value(words[1]) : Type.A));
        }
        text.append(record.replaceFirst("^x", "*")).append('\n');
      }
      return text.toString();
    }

    private ZoneEdit unused(String zone) {
      var edit = ZoneEdit.newBuilder().setOrigin(zone);
      var pieces =
          cluster
              .holder()
              .node
              .admin()
              .readZone(ReadZoneRequest.newBuilder().setOrigin(zone).setUnused("1d").build());
      while (pieces.hasNext()) {
        for (var rrset : pieces.next().getRrsetsList()) {
          edit.getOperationsBuilder()
              .addOperationsBuilder()
              .getPatchBuilder()
              .setRecords(RRsetPatch.Records.REPLACE)
              .getRrsetBuilder()
              .setOwner(rrset.getOwner())
              .setType(rrset.getType());
        }
      }
      return edit.build();
    }

    private void delete(ZoneEdit edit) {
      if (edit.hasOperations()) {
        var node = cluster.holder().node;
        var request = EditRequest.newBuilder();
        request.getChangesetBuilder().setRequestId(node.requestId()).addZones(edit);
        node.admin()
            .edit(request.build())
            .forEachRemaining(reply -> assertFalse(reply.hasRefused(), reply::toString));
      }
    }

    private List<Map<Question, List<Record>>> answersBeforeAndAfterAFailover() throws Exception {
      var states = new ArrayList<Map<Question, List<Record>>>();
      for (var health : List.of("up", "down")) {
        command.expect(0, "pool", "force", id, activeHost, health);
        cluster.settle("");
        var answers = new LinkedHashMap<Question, List<Record>>();
        for (var question : questions) {
          resolve(question, answers);
        }
        states.add(answers);
      }
      return states;
    }

    /// Follows all targets, and reaches the child zone only through its delegation, as a resolver
    /// would.
    private void resolve(Question question, Map<Question, List<Record>> answers) throws Exception {
      boolean isInChild = question.name().endsWith(zones.get(1));
      if (answers.containsKey(question) || (isInChild && !isChildDelegated())) {
        return;
      }
      var records = answer(question);
      answers.put(question, records);
      if (isInChild) {
        resolve(new Question("ns." + zones.getLast(), Type.A), answers);
      }
      for (var record : records) {
        for (var word : record.rdataToString().split("[ :]", -1)) {
          if (word.contains(id)) {
            resolve(new Question(word, Type.A), answers);
          }
        }
      }
    }

    private boolean isChildDelegated() {
      var text = new StringBuilder();
      cluster
          .holder()
          .node
          .admin()
          .exportZone(
              ExportRequest.newBuilder().setOrigin(zones.getFirst()).setOwner("child").build())
          .forEachRemaining(piece -> text.append(piece.getText()));
      return text.indexOf(zones.getLast()) >= 0;
    }

    private List<Record> answer(Question question) throws IOException {
      return cluster
          .holder()
          .query(question.name(), question.type(), Model.Client.OUTSIDE)
          .getSection(Section.ANSWER);
    }

    private List<String> errors() {
      return zones.stream()
          .map(zone -> CheckZoneRequest.newBuilder().setOrigin(zone).setWithoutUsage(true).build())
          .flatMap(request ->
              cluster.holder().node.admin().checkZone(request).getFindingsList().stream())
          .filter(finding -> finding.getSeverity() == ZoneFinding.Severity.ERROR)
          .map(finding -> finding.getOwner() + " " + finding.getMessage())
          .toList();
    }
  }
}
