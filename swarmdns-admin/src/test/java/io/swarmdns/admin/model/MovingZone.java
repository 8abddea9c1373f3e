package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.ModelCluster.parse;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.TestNode;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// The zone of an [InterruptedMoveTest], with the state that its acknowledged changes require.
final class MovingZone {
  private static final ZoneId BASE = ZoneId.parse(Model.BASE);
  private static final ZoneId OVERLAY = ZoneId.parse(Model.IN_VIEW);
  private static final int GROUPS = ModelCluster.LAST_GROUP + 1;

  /// The operations that meet the move.
  enum Operation {
    DELETE,
    CHANGE_PRIVACY,
    RETRY,
    EDIT
  }

  final Operation operation;
  final boolean hasOverlay;
  final int target;

  private final ModelCluster cluster;
  private final Random random;
  private final StringBuilder trace;
  private final int source;
  private final boolean isSigned;

  /// Acknowledged requests that would change the zone if they were applied again.
  private final List<EditRequest> retries = new ArrayList<>();

  /// The zone's last change before the move. Its prerequisite would fail a second time.
  private final Update update = new Update(Name.fromConstantString(Model.BASE));

  private final Set<String> addresses = new TreeSet<>();
  private boolean isPrivate;
  private boolean isDeleted;
  private boolean wasDeleted;

  MovingZone(ModelCluster cluster, Random random, StringBuilder trace, Operation operation)
      throws Exception {
    this.cluster = cluster;
    this.random = random;
    this.trace = trace;
    this.operation = operation;
    source = random.nextInt(GROUPS);
    target = (source + 1 + random.nextInt(GROUPS - 1)) % GROUPS;
    hasOverlay = random.nextInt(4) == 0;
    isSigned = random.nextInt(3) == 0;
    cluster.log(0).elect(node().name);
    cluster.log(1).elect(node().name);
    trace.append(
        "\nfrom %d to %d, overlay %b, signed %b".formatted(source, target, hasOverlay, isSigned));
    create();
    prepareRetries();
  }

  private TestNode node() {
    return cluster.node(ModelCluster.NODES.get(random.nextInt(2))).node;
  }

  private void create() throws Exception {
    var admin = node().admin();
    admin.putView(
        parse(PutViewRequest.class, "view {name: 'office' clients {network: '10.0.0.0/8'}}"));
    for (var verb : List.of("QUERY", "UPDATE")) {
      var zones = Step.list(List.of(Model.BASE, Model.IN_VIEW));
      admin.addGrant(
          parse(
              Grant.class,
              "verbs: %s networks: ['10.1.0.0/16', '172.16.0.0/16'] zones: %s"
                  .formatted(verb, zones)));
    }
    commit(
        request(
            "group: %d create {text: '@ 300 SOA ns.example. host 1 7200 3600 1209600 300\\n@ 300 NS ns.example.\\n'}"
                .formatted(source)));
    if (isSigned) {
      admin.signZone(SignZoneRequest.newBuilder().setOrigin(Model.BASE).build());
      cluster.settle("");
    }
    if (hasOverlay) {
      commit(request(Model.IN_VIEW, "overlay: true"));
    }
    cluster.settle("");
    if (operation == Operation.CHANGE_PRIVACY && !hasOverlay && random.nextBoolean()) {
      changePrivacy();
    }
  }

  private void prepareRetries() throws Exception {
    var addition = addition("192.0.2.200");
    var withoutEffect = request("operations {operations {remove_name: 'www'}}");
    commit(withoutEffect);
    commit(addition);
    commit(request("operations {operations {remove_name: 'www'}}"));
    assertTrue(addAddress());
    retries.addAll(List.of(addition, withoutEffect));
    update.absent(Name.fromString("once." + Model.BASE));
    update.add(Name.fromString("once." + Model.BASE), Type.A, 300, "192.0.2.1");
    assertEquals(Rcode.NOERROR, sendUpdate());
  }

  private int sendUpdate() throws IOException {
    return cluster.holder().request(update, Model.Client.PARTNER, RelayedQuery.Way.UDP).getRcode();
  }

  private EditRequest request(String edit) {
    return request(Model.BASE, edit);
  }

  private EditRequest request(String zone, String edit) {
    var request = EditRequest.newBuilder();
    request
        .getChangesetBuilder()
        .setRequestId(node().requestId())
        .addZones(parse(ZoneEdit.class, edit).toBuilder().setOrigin(zone));
    return request.build();
  }

  private EditRequest addition(String address) {
    return request(
        "operations {operations {add {owner: 'www' type: 'A' records: '%s'}}}".formatted(address));
  }

  private EditProgress send(EditRequest request) {
    return Step.all(node().admin().edit(request)).stream()
        .filter(reply -> !reply.hasImporting())
        .findFirst()
        .orElseThrow();
  }

  private void commit(EditRequest request) {
    var outcome = send(request);
    assertTrue(outcome.hasCommitted(), outcome::toString);
  }

  /// Returns whether a request was committed. It may fail only for one of the given reasons.
  private boolean attempt(EditRequest request, Refused.Kind... others) {
    var outcome = send(request);
    var kind = outcome.getRefused().getKind();
    assertTrue(
        outcome.hasCommitted() || kind == Refused.Kind.MOVING || List.of(others).contains(kind),
        outcome::toString);
    return outcome.hasCommitted();
  }

  /// Completes with whether the call has reported success.
  CompletableFuture<Boolean> beginMove() {
    var admin = node().admin();
    var request = MoveZoneRequest.newBuilder().setOrigin(Model.BASE).setGroup(target).build();
    return CompletableFuture.supplyAsync(() -> admin.moveZone(request), Thread::startVirtualThread)
        .handle((_, failure) -> failure == null);
  }

  void operate() throws Exception {
    switch (operation) {
      case DELETE -> {
        // An overlay prevents the deletion of its base zone.
        isDeleted = attempt(request("remove: true"), Refused.Kind.INVALID);
        wasDeleted = isDeleted;
        assertFalse(isDeleted && hasOverlay, "the overlay has lost its base zone");
      }
      case CHANGE_PRIVACY -> changePrivacy();
      case RETRY -> {
        retry();
        assertEquals(Rcode.NOERROR, sendUpdate(), "a UDP retransmission");
      }
      case EDIT -> addAddress();
    }
    trace.append("\ndeleted %b, private %b, %s".formatted(isDeleted, isPrivate, addresses));
    checkPrivacy();
  }

  private void changePrivacy() {
    var request = ZonePrivacyRequest.newBuilder().setOrigin(Model.BASE).setPrivate(!isPrivate);
    try {
      var _ = node().admin().setZonePrivacy(request.build());
      isPrivate = !isPrivate;
    } catch (StatusRuntimeException e) {
      assertTrue(isPrivate, () -> "a zone can always be made private, but: " + e);
      assertEquals(Status.Code.ABORTED, e.getStatus().getCode(), e::toString);
    }
  }

  private void retry() {
    for (var request : retries) {
      var outcome = send(request);
      assertTrue(outcome.getCommitted().getRepeated(), () -> "a retry got " + outcome);
    }
  }

  private boolean addAddress() {
    var address = "192.0.2." + (addresses.size() + 1);
    return attempt(addition(address)) && addresses.add(address);
  }

  /// Waits until the zone accepts a change, which is its undeletion if it was deleted.
  void awaitChange() {
    if (isDeleted) {
      Poll.until("the name is released", () -> !cluster.settings().placedZones().containsKey(BASE));
      Poll.until(
          "the zone is undeleted", () -> attempt(request("undelete: true group: " + holder())));
      isDeleted = false;
    }
    Poll.until("the zone accepts a change", this::addAddress);
  }

  /// Returns the group that keeps the deleted zone.
  private int holder() {
    return cluster.holder().group(target).state.deletedZone(BASE).isPresent() ? target : source;
  }

  /// Waits until no move, mark or late request is left.
  void awaitRest() throws InterruptedException {
    Poll.until(
        "the move has ended",
        () -> {
          if (hasOverlay) { // A cancelled move of an overlay is repeated by the maintenance.
            cluster.nodes().forEach(node -> node.node.cleanUp());
          }
          return cluster.nodes().stream().allMatch(node -> node.node.hasNoMoveJob())
              && !cluster.settings().isMoving(BASE)
              && !cluster.settings().isMoving(OVERLAY)
              && (!hasOverlay || cluster.settings().placedZone(OVERLAY).getGroup() == group())
              && cluster.holder().group(1).state.settings().placedZones().isEmpty()
              && cluster.holder().group(2).state.settings().placedZones().isEmpty();
        });
  }

  void check() throws Exception {
    retry();
    assertTrue(addAddress(), "the zone is locked again");
    cluster.settle("");
    for (int group = 0; group < GROUPS; group++) {
      var state = cluster.holder().group(group).state;
      assertEquals(group == group(), state.has(BASE), "the copy in group " + group);
      assertEquals(hasOverlay && group == group(), state.has(OVERLAY), "the overlay in " + group);
    }
    checkPrivacy();
    try (var zone = cluster.lease(Model.BASE)) {
      assertEquals(isPrivate, zone.get().isPrivate(), "the privacy mark");
      assertEquals(isSigned, zone.get().isSigned(), "signed");
    }
    for (var client : List.of(Model.Client.PARTNER, Model.Client.STAFF)) {
      var served =
          cluster
              .holder()
              .query("www." + Model.BASE, Type.A, client)
              .getSection(Section.ANSWER)
              .stream()
              .filter(record -> record.getType() == Type.A)
              .map(Record::rdataToString)
              .collect(Collectors.toSet());
      assertEquals(addresses, served, client.toString());
    }
  }

  private void checkPrivacy() {
    for (var node : cluster.nodes()) {
      var served = node.node.context.served();
      assertEquals(isPrivate, served.isPrivate(BASE), "privacy at " + node.node.name);
      assertEquals(isPrivate && hasOverlay, served.isPrivate(OVERLAY), "privacy of the overlay");
    }
  }

  int group() {
    return cluster.settings().placedZone(BASE).getGroup();
  }

  boolean wasDeleted() {
    return wasDeleted;
  }

  boolean involves(int group) {
    return group == source || group == target;
  }

  int someGroup() {
    return List.of(0, source, target).get(random.nextInt(3));
  }
}
