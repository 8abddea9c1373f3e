package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ClientCalls;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.PlanPart;
import io.swarmdns.proto.Refused;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// The guards judge all zones of a changeset or of `swarmctl apply` together. The zone `a.test` is
/// in placement group 0, and its name `app` is in use.
@Tag("slow")
class WholeRequestTest extends SettingsFilesFixture {
  private static final String HOSTS = "blue A 192.0.2.7\ngreen A 192.0.2.8\n";
  private static final String PLAN_MARK = "[in-use judged for the whole plan]";

  private void start(int groupOfB) throws Exception {
    zone("a.test", "app CNAME blue.b.test.\napi.dev A 192.0.2.20");
    zone("b.test", HOSTS);
    ctl(0, "zone import ~/dns/b.test.zone --group " + groupOfB);
    ctl(0, "zone import ~/dns/a.test.zone --group 0");
    ctl(0, "zone set a.test --protect");
    ctl(0, "zone set b.test --protect");
    use("app.a.test.");
    use("api.dev.a.test.");
  }

  @Override
  void zone(String id, String records) throws IOException {
    super.zone(id, "$TTL 60\n" + records);
  }

  private void use(String name) throws IOException {
    for (var node : cluster.nodes()) {
      if (name.endsWith("a.test.") || node == cluster.holder()) {
        node.query(name, Type.A, Model.Client.OUTSIDE);
      }
    }
  }

  private String apply(int code) throws Exception {
    return ctl(code, "apply ~/dns --yes");
  }

  private static void assertCommittedInOrder(String output, String first, String second) {
    assertTrue(
        output.matches(
            "(?s).*\n%s serial \\d+ committed.*\n%s serial \\d+ committed.*"
                .formatted(first, second)),
        output);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, ModelCluster.LAST_GROUP})
  void aBusyNameCannotMoveToAHostThatTheSameRunDeletes(int group) throws Exception {
    start(group);
    zone("a.test", "app CNAME green.b.test.\napi.dev A 192.0.2.20");
    zone("b.test", "blue A 192.0.2.7");
    long entries = cluster.entryCount();
    var output = apply(3);
    assertMentions(output, "a guard would refuse the changes of a.test., b.test.");
    assertMentions(output, "warning: app.a.test.: the target green.b.test. does not exist");
    assertEquals(entries, cluster.entryCount());

    // Either zone's protection suffices.
    ctl(0, "zone set a.test --no-protect");
    assertMentions(apply(3), "green.b.test. A becomes NXDOMAIN: needed by app.a.test. CNAME");
    ctl(0, "zone set a.test --protect");
    ctl(0, "zone set b.test --no-protect");
    assertMentions(apply(3), "a guard would refuse the changes of a.test.;");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, ModelCluster.LAST_GROUP})
  void aTargetIsCreatedBeforeItsAliasAndRemovedAfterIt(int group) throws Exception {
    start(group);
    zone("a.test", "app CNAME red.b.test.\napi.dev A 192.0.2.20");
    zone("b.test", HOSTS + "red A 192.0.2.9");
    assertCommittedInOrder(ctl(0, "apply ~/dns --yes --strict"), "b.test.", "a.test.");

    use("app.a.test.");
    zone("a.test", "app CNAME green.b.test.\napi.dev A 192.0.2.20");
    zone("b.test", HOSTS);
    assertCommittedInOrder(ctl(0, "apply ~/dns --yes --strict"), "a.test.", "b.test.");
    assertFalse(ctl(0, "zone history a.test").contains(PLAN_MARK));
    assertFalse(ctl(0, "zone history b.test").contains(PLAN_MARK));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, ModelCluster.LAST_GROUP})
  void aChildZoneCanBeSplitOffIfItKeepsTheBusyNames(int group) throws Exception {
    start(0);
    zone("a.test", "app CNAME blue.b.test.\ndev NS ns.example.");
    zone("dev.a.test", "other A 192.0.2.20");
    assertMentions(
        ctl(3, "apply ~/dns --yes --group " + group), "api.dev.a.test. A becomes NXDOMAIN");
    zone("dev.a.test", "api A 192.0.2.20");
    assertCommittedInOrder(
        ctl(0, "apply ~/dns --yes --strict --group " + group), "dev.a.test.", "a.test.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mail MX 10 typo.b.test. | blue A 192.0.2.7;mx A 192.0.2.9 | mail.dev.a.test. MX breaks
          mail MX 10 mx.b.test.   | blue A 192.0.2.7                | needed by mail.dev.a.test. MX
          """)
  void recordsKeepTheirUseWhenTheyMoveIntoAChildZone(String child, String hosts, String refusal)
      throws Exception {
    start(0);
    zone("a.test", "app CNAME blue.b.test.\nmail.dev MX 10 mx.b.test.");
    zone("b.test", "blue A 192.0.2.7\nmx A 192.0.2.9");
    ctl(0, "apply ~/dns --yes --override in-use");
    cluster.advanceTo(cluster.hour(2));
    for (var node : cluster.nodes()) {
      node.query("mail.dev.a.test.", Type.MX, Model.Client.OUTSIDE);
    }
    zone("a.test", "app CNAME blue.b.test.\ndev NS ns.example.");
    zone("dev.a.test", child);
    zone("b.test", hosts.replace(';', '\n'));
    assertMentions(apply(3), refusal);
  }

  @ParameterizedTest
  @CsvSource({"--ns ns.example., 3", "--overlay, 0"})
  void aViewLosesAReferenceOnlyIfItInheritsIt(String kind, int code) throws Exception {
    start(0);
    ctl(0, "view create office --from 10.0.0.0/8");
    ctl(0, "zone create a.test --view office --override in-use " + kind);
    if (code != 0) {
      ctl(0, "record set a.test..office app CNAME blue.b.test.");
    }
    for (var node : cluster.nodes()) {
      node.query("app.a.test.", Type.A, Model.Client.trustedFor("a.test..office"));
    }
    zone("a.test", "app CNAME green.b.test.\napi.dev A 192.0.2.20");
    zone("b.test", "green A 192.0.2.8");
    assertEquals(
        code != 0, apply(code).contains("needed by app.a.test. CNAME in zone a.test..office"));
  }

  @Test
  void theOrderFollowsAnUnchangedAlias() throws Exception {
    start(0);
    ctl(0, "zone create c.test --ns ns.example. --group " + ModelCluster.LAST_GROUP);
    ctl(0, "record add c.test hop CNAME red.b.test.");
    zone("a.test", "app CNAME hop.c.test.\napi.dev A 192.0.2.20");
    zone("b.test", HOSTS + "red A 192.0.2.9");
    assertCommittedInOrder(apply(0), "b.test.", "a.test.");
  }

  @Test
  void aRecentRRsetMustGiveItsAnswerBackToTheWildcard() throws Exception {
    start(0);
    ctl(0, "record add a.test * A 192.0.2.1");
    cluster.advanceTo(cluster.hour(2));
    ctl(0, "record add a.test shop A 192.0.2.2");
    use("shop.a.test.");
    ctl(0, "record delete a.test shop A --dry-run");
    ctl(0, "record add a.test shop TXT text");
    assertMentions(ctl(3, "record delete a.test shop A"), "shop.a.test. A becomes NODATA");
  }

  /// Each zone needs the other one's change first.
  private void planCycle() throws Exception {
    start(0);
    zone("a.test", "app CNAME red.b.test.\napi.dev A 192.0.2.20");
    zone("b.test", "green A 192.0.2.8\nred A 192.0.2.9");
  }

  @Test
  void aPlanThatHasPassedIsNotRefusedForItsIntermediateStates() throws Exception {
    planCycle();
    assertMentions(apply(0), "the changes of a.test., b.test. depend on each other");
    assertMentions(ctl(0, "zone history a.test") + ctl(0, "zone history b.test"), PLAN_MARK);
  }

  @Test
  void aPlanDoesNotCoverAReferenceThatAppearsAfterItsJudgement() throws Exception {
    start(0);
    ctl(0, "grant update b.test --from 198.51.100.1");
    zone("a.test", "app CNAME blue.b.test.\napi.dev A 192.0.2.21");
    zone("b.test", "blue A 192.0.2.7");
    var isJudged = new AtomicBoolean();
    command.gate =
        method -> {
          if (method.equals("Batch") && isJudged.getAndSet(false)) {
            addBusyAlias();
          }
          isJudged.compareAndSet(false, method.equals("CheckPlan"));
          return true;
        };
    assertMentions(apply(3), "guard in-use: green.b.test. A becomes NXDOMAIN");
  }

  /// The import leaves a dynamic RRset alone, so it still makes the previewed changes.
  private void addBusyAlias() {
    try {
      var update = new Update(Name.fromString("b.test."));
      update.add(Name.fromString("shop.b.test."), Type.CNAME, 60, "green.b.test.");
      assertEquals(
          Rcode.NOERROR, cluster.holder().request(update, Model.Client.OUTSIDE).getRcode());
      use("shop.b.test.");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aZoneIsSkippedIfTheZoneThatItDependsOnFails() throws Exception {
    start(0);
    zone("a.test", "app CNAME red.b.test.\napi.dev A 192.0.2.20");
    zone("b.test", HOSTS + "red A 192.0.2.9");
    var isChanged = new AtomicBoolean();
    command.gate =
        method -> {
          if (method.equals("Import") && !isChanged.getAndSet(true)) {
            edit(
                "zones {origin: 'b.test.' operations {operations {set {owner: 'x' type: 'A' records: '192.0.2.1'}}}}");
          }
          return true;
        };
    assertMentions(
        apply(3), "a.test. was not changed, because it depends on the change of b.test.");
    assertMentions(ctl(0, "record list a.test"), "blue.b.test.");
  }

  private EditProgress edit(String changeset) {
    var node = cluster.holder().node;
    var request =
        EditRequest.newBuilder()
            .setChangeset(
                ModelCluster.parse(Changeset.class, changeset).toBuilder()
                    .setRequestId(node.requestId()))
            .build();
    var replies = new ArrayList<EditProgress>();
    Context.ROOT.run(() -> node.admin().edit(request).forEachRemaining(replies::add));
    return replies.getLast();
  }

  @Test
  void aChangesetIsJudgedAsAWhole() throws Exception {
    start(0);
    var alias =
        "zones {origin: 'a.test.' operations {operations {set {owner: 'app' type: 'CNAME' records: '%s.b.test.'}}}}";
    var harmful =
        alias.formatted("green")
            + "zones {origin: 'b.test.' operations {operations {remove_name: 'green'}}}";
    assertEquals(Refused.Kind.GUARDED, edit(harmful).getRefused().getKind());
    var harmless =
        alias.formatted("red")
            + "zones {origin: 'b.test.' operations {operations {set {owner: 'red' type: 'A' records: '192.0.2.9'}}}}";
    assertTrue(edit(harmless).hasCommitted());
  }

  @Test
  void aRevertedCommitPassesUnlessItsAdditionIsOldOrNeeded() throws Exception {
    start(0);
    zone("b.test", HOSTS + "new A 192.0.2.9\nneeded A 192.0.2.9\nold A 192.0.2.9");
    apply(0);
    ctl(0, "record set a.test app CNAME needed.b.test.");
    Files.delete(home.resolve("dns/a.test.zone"));
    for (var name : List.of("new.b.test.", "needed.b.test.", "old.b.test.")) {
      use(name);
    }
    zone("b.test", HOSTS + "needed A 192.0.2.9\nold A 192.0.2.9");
    apply(0);
    zone("b.test", HOSTS + "old A 192.0.2.9");
    assertMentions(apply(3), "guard in-use: needed.b.test. A");
    cluster.advanceTo(cluster.hour(2));
    zone("b.test", HOSTS + "needed A 192.0.2.9");
    assertMentions(apply(3), "guard in-use: old.b.test. A");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "owner: '\\001x\\001b\\004test\\000' type: 5 after {records: '\\077x'}",
        "owner: '\\001x\\000' type: 1 after {records: 'abcd'}",
        "owner: '\\001x\\001b\\004test\\000' type: 393217 after {records: 'plan'}"
      })
  void aMalformedPlanIsRejected(String change) throws Exception {
    start(0);
    var part =
        ModelCluster.parse(PlanPart.class, "zones {origin: 'b.test.' changes {" + change + "}}");
    var call =
        ClientCalls.blockingBidiStreamingCall(
            cluster.holder().node.admin().getChannel(),
            AdminGrpc.getCheckPlanMethod(),
            CallOptions.DEFAULT);
    assertTrue(call.write(part));
    call.halfClose();
    var failure = assertThrows(StatusException.class, call::read);
    assertEquals(Status.Code.INVALID_ARGUMENT, failure.getStatus().getCode());
  }
}
