package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.LimitedAuthor.ACCEPTED;
import static io.swarmdns.admin.model.LimitedAuthor.INCLUDE_PRIVATE;
import static io.swarmdns.admin.model.ZoneRequests.isTakeover;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.admin.model.ZoneRequests.Creation;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/// Ends a run with the requests of an author who is limited to some zones, and checks that none of
/// them changes the [HiddenAnswers]. The requests meet the zones, overlays, privacy and placement
/// that the run has produced. The [Model] does not follow them, so no other step can come later.
final class LimitedAuthorRun {
  private static final int REQUESTS = 8;
  private static final String PRIVATE_CHILD = "lan." + Model.BASE;

  private static final List<List<String>> GRANTS =
      List.of(
          List.of(Model.BASE),
          List.of(Model.BASE, INCLUDE_PRIVATE),
          List.of(Model.BASE, "www." + Model.BASE),
          List.of("test."),
          List.of("test.", INCLUDE_PRIVATE),
          List.of("test..office"),
          List.of(Model.IN_VIEW, Model.OTHER));

  /// Each origin has records in some zone above it, or is the origin of another zone.
  private static final List<String> ORIGINS =
      List.of(
          "a.test.",
          "www.a.test.",
          "app.a.test.",
          "db.a.test.",
          "lan.a.test.",
          "www.lan.a.test.",
          "b.test.",
          "www.b.test.");

  /// The outcomes that some seed must produce. A [Creation] counts once it is refused as a
  /// takeover.
  enum Outcome {
    CREATED,
    EDITED,
    DELETED,
    OVERLAY_CREATED,
    PRIVACY_CHANGED,
    PRIVACY_REFUSED
  }

  private final Step step;
  private final Set<Enum<?>> seen;
  private final LimitedAuthor author;

  LimitedAuthorRun(Step step, Set<Enum<?>> seen) throws Exception {
    this.step = step;
    this.seen = seen;
    var grants = step.pick(GRANTS);
    step.note(grants);
    author =
        step.oneIn(2)
            ? LimitedAuthor.apiKey(step.at, grants)
            : LimitedAuthor.administrator(step.at, grants);
  }

  void run() throws Exception {
    prepare();
    for (int i = 0; i < REQUESTS; i++) {
      var view = step.pick(author.grants()).view();
      var zones =
          ORIGINS.stream().map(origin -> new ZoneId(DomainName.parse(origin), view)).toList();
      var zone = step.pick(zones, author::covers);
      if (step.at.context.locator().isKnown(zone)) {
        change(requests(zone.toString()));
      } else {
        create(requests(zone.toString()));
      }
    }
  }

  private ZoneRequests requests(String id) {
    return new ZoneRequests(
        step.cluster, step.at, id, step.random.nextInt(ModelCluster.LAST_GROUP + 1));
  }

  /// Adds a private zone with clients, and sometimes a view that refers to other views' zones.
  private void prepare() throws Exception {
    assertEquals(
        ACCEPTED,
        new ZoneRequests(step.cluster, step.at, ZoneRequests.TEMPLATE, 0).create(Creation.CREATE));
    var child = requests(PRIVATE_CHILD);
    if (!step.model.hasPrivateChild) {
      assertEquals(ACCEPTED, child.createPrivate());
    }
    assertEquals(ACCEPTED, child.setRecord("www", "A", "10.0.0.5"));
    step.call(
        AdminBlockingStub::addGrant,
        Grant.class,
        "verbs: QUERY networks: ['10.1.0.0/16', '172.16.0.0/16'] zones: 'test.' include_private: true");
    if (step.model.zones.containsKey(Model.IN_VIEW) && step.oneIn(3)) {
      step.call(
          AdminBlockingStub::putView,
          PutViewRequest.class,
          "view {name: 'partners' clients {network: '172.16.0.0/16'} references: '%s' no_inherit: %s}"
              .formatted(Model.IN_VIEW, step.oneIn(3)));
    }
  }

  private void create(ZoneRequests zone) throws Exception {
    if (author.includesPrivate() && step.oneIn(2)) {
      // Until it is published, the zone hides nothing from the clients without a query grant.
      if (zone.createPrivate().equals(ACCEPTED)) {
        step.note("| the owner creates the private zone " + zone.id());
        changePrivacy(zone, "make public", zone::makePublic);
      }
    } else if (!ZoneId.parse(zone.id()).isInDefaultView() && step.oneIn(2)) {
      var base = ZoneId.of(ZoneId.parse(zone.id()).origin());
      if (!step.at.context.locator().isKnown(base)) {
        step.note(
            "| the owner creates "
                + base
                + ": "
                + requests(base.toString()).create(Creation.CREATE));
      }
      count(Outcome.OVERLAY_CREATED, request(zone, "overlay", () -> zone.edit("overlay: true")));
    } else {
      var creation = step.pick(List.of(Creation.values()));
      // A guard can refuse the owner's steps, and the undeletion then fails.
      if (creation == Creation.UNDELETE && zone.create(Creation.CREATE).equals(ACCEPTED)) {
        step.note(
            "| the owner creates and deletes " + zone.id() + ": " + zone.edit("remove: true"));
      }
      var result = request(zone, creation.name(), () -> zone.create(creation));
      count(Outcome.CREATED, result);
      if (isTakeover(result)) {
        seen.add(creation);
      }
    }
  }

  private void change(ZoneRequests zone) throws Exception {
    switch (step.random.nextInt(4)) {
      case 0 -> count(Outcome.DELETED, request(zone, "delete", () -> zone.edit("remove: true")));
      case 1 -> changePrivacy(zone, "make private", zone::makePrivate);
      case 2 -> changePrivacy(zone, "make public", zone::makePublic);
      default -> {
        var owner = step.pick(List.of("www", "app", "www.lan"));
        count(
            Outcome.EDITED,
            request(zone, "set " + owner, () -> zone.setRecord(owner, "TXT", "changed")));
      }
    }
  }

  private void changePrivacy(ZoneRequests zone, String name, Callable<String> change)
      throws Exception {
    var result = request(zone, name, change);
    count(Outcome.PRIVACY_CHANGED, result);
    if (isTakeover(result)) {
      seen.add(Outcome.PRIVACY_REFUSED);
    }
  }

  private void count(Outcome outcome, String result) {
    if (result.equals(ACCEPTED)) {
      seen.add(outcome);
    }
  }

  /// A request may be refused for any reason, such as a lock, but must not change hidden answers.
  private String request(ZoneRequests zone, String name, Callable<String> request)
      throws Exception {
    step.cluster.runJobs();
    var before = new HiddenAnswers(step.cluster, author);
    var result = author.call(step.at, request);
    step.note("| %s %s in group %d: %s".formatted(name, zone.id(), zone.group(), result));
    step.cluster.runJobs();
    before.assertUnchanged();
    return result;
  }
}
