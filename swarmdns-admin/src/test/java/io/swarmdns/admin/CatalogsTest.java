package io.swarmdns.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.catalog.CatalogScheduler;
import io.swarmdns.proto.CatalogInfo;
import io.swarmdns.proto.FollowCatalogRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.ListCatalogsRequest;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Tests that member zones are added and deleted as the catalog zones of BIND and Knot DNS change.
@Tag("slow")
class CatalogsTest {
  static final String CATALOG = "catalog.example.";
  private static final String OTHER = "other-catalog.example.";

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = SecondaryTestNodes.start(Files.createDirectory(directory.resolve("node")));
    new CatalogScheduler(SecondaryTestNodes.jobContext(node)).start();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private TestZoneFile zone(String origin, String... records) throws IOException {
    var text =
        "$ORIGIN " + origin + "\n@ 300 SOA ns hostmaster 1 7200 3600 1209600 300\n@ 300 NS ns\n";
    return new TestZoneFile(
        origin,
        Files.writeString(
            directory.resolve(origin + "zone"),
            text + "ns 300 A 192.0.2.1\n" + String.join("\n", records) + "\n"));
  }

  private static List<String> catalog(String... records) {
    var all = new ArrayList<>(List.of("version 0 TXT 2"));
    all.addAll(List.of(records));
    return all;
  }

  private static String entry(String id, String zone) {
    return id + ".zones 0 PTR " + zone;
  }

  private void follow(RunningServer primary, String catalog) {
    var _ =
        node.admin()
            .followCatalog(
                FollowCatalogRequest.newBuilder()
                    .setSource(
                        FollowPrimariesRequest.newBuilder()
                            .setOrigin(catalog)
                            .addAddresses("127.0.0.1:" + primary.address().getPort())
                            .setKey(PrimaryServer.KEY))
                    .build());
  }

  private CatalogInfo catalogInfo(String catalog) {
    return node
        .admin()
        .listCatalogs(ListCatalogsRequest.getDefaultInstance())
        .getCatalogsList()
        .stream()
        .filter(info -> info.getOrigin().equals(catalog))
        .findFirst()
        .orElseThrow();
  }

  private boolean has(String zone) {
    return node.store.current().get(ZoneId.ofOrigin(zone)) != null;
  }

  /// Changes a catalog on BIND with an UPDATE, and then makes the node refresh the catalog.
  private void update(RunningServer bind, String catalog, Change change) throws Exception {
    var resolver = new SimpleResolver(bind.address());
    resolver.setTSIGKey(new TSIG(TSIG.HMAC_SHA256, PrimaryServer.KEY, PrimaryServer.SECRET));
    resolver.setTCP(true);
    var update = new Update(Name.fromString(catalog));
    change.applyTo(update);
    assertEquals(Rcode.NOERROR, resolver.send(update).getRcode());
    var _ = node.admin().refreshZone(ZoneRequest.newBuilder().setOrigin(catalog).build());
  }

  private interface Change {
    void applyTo(Update update) throws IOException;
  }

  private static Name entry(String id) throws IOException {
    return Name.fromString(id + ".zones." + CATALOG);
  }

  @Test
  void memberZonesFollowKnotsCatalog() throws Exception {
    var home = directory.resolve("peer");
    int port = FreePort.choose();
    var one = zone("one.example.");
    var two = zone("two.example.");
    try (var knot = RunningServer.start(CatalogServer.KNOT, home, port, List.of(one, two))) {
      follow(knot, CATALOG);
      Poll.until(() -> has("one.example.") && has("two.example."));
      CatalogServer.KNOT.prepare(home, port, List.of(two, zone("three.example.")));
      assertEquals(0, new ProcessBuilder("kill", "-HUP", "" + knot.pid()).start().waitFor());
      Poll.until(() -> {
        var _ = node.admin().refreshZone(ZoneRequest.newBuilder().setOrigin(CATALOG).build());
        return has("three.example.") && !has("one.example.");
      });
      assertTrue(has("two.example."));
      Poll.until(() -> catalogInfo(CATALOG).getStanding().getMembers() == 2);
      assertTrue(node.state.settings().primarySource(ZoneId.ofOrigin("one.example.")).isEmpty());
    }
  }

  @Test
  void aBrokenCatalogChangesNothing() throws Exception {
    var catalog = zone(CATALOG, catalog(entry("a", "one.example.")).toArray(String[]::new));
    try (var bind =
        RunningServer.start(
            CatalogServer.BIND,
            directory.resolve("peer"),
            FreePort.choose(),
            List.of(catalog, zone("one.example."), zone("two.example.")))) {
      follow(bind, CATALOG);
      Poll.until(() -> has("one.example."));
      update(bind, CATALOG, update -> update.add(entry("b"), Type.PTR, 0, "one.example."));
      Poll.until(() -> catalogInfo(CATALOG).getStanding().getProblem().contains("twice"));
      update(bind, CATALOG, update -> update.delete(entry("b")));
      Poll.until(() -> catalogInfo(CATALOG).getStanding().getProblem().isEmpty());
      update(
          bind,
          CATALOG,
          update -> {
            update.delete(entry("a"));
            update.add(Name.fromString("version." + CATALOG), Type.TXT, 0, "3");
          });
      Poll.until(() -> catalogInfo(CATALOG).getStanding().getProblem().contains("version."));
      assertTrue(has("one.example."));
      update(
          bind,
          CATALOG,
          update -> update.delete(Name.fromString("version." + CATALOG), Type.TXT, "3"));
      Poll.until(() -> !has("one.example."));
      Poll.until(() -> catalogInfo(CATALOG).getStanding().getProblem().isEmpty());
    }
  }

  @Test
  void aMassDeletionNeedsConfirmation() throws Exception {
    var members = IntStream.range(0, 12).mapToObj(i -> "n" + i + ".example.").toList();
    var entries = IntStream.range(0, 12).mapToObj(i -> entry("n" + i, members.get(i))).toList();
    var zones = new ArrayList<TestZoneFile>();
    for (var member : members) {
      zones.add(zone(member));
    }
    zones.add(zone(CATALOG, catalog(entries.toArray(String[]::new)).toArray(String[]::new)));
    try (var bind =
        RunningServer.start(
            CatalogServer.BIND, directory.resolve("peer"), FreePort.choose(), zones)) {
      follow(bind, CATALOG);
      Poll.until(() -> members.stream().allMatch(this::has));
      update(
          bind,
          CATALOG,
          update -> {
            for (int i = 0; i < 11; i++) {
              update.delete(entry("n" + i));
            }
          });
      Poll.until(() -> catalogInfo(CATALOG).getStanding().getRemovalsWaiting() == 11);
      assertTrue(members.stream().allMatch(this::has));
      assertTrue(node.service.warnings().stream().anyMatch(warning -> warning.contains("confirm")));
      var _ =
          node.admin().allowCatalogRemovals(ZoneRequest.newBuilder().setOrigin(CATALOG).build());
      Poll.until(() -> members.stream().filter(this::has).count() == 1);
      Poll.until(() -> catalogInfo(CATALOG).getStanding().getRemovalsWaiting() == 0);
      Poll.until(() -> catalogInfo(CATALOG).getFollowed().getRemovalsAllowed() == 0);
    }
  }

  /// Returns the label of each member zone of the catalog, by zone name. A zone that is being
  /// removed has the value "leaving".
  private Map<String, String> memberLabels() {
    return node.state.settings().all(Kind.PRIMARY_SOURCE).stream()
        .filter(setting -> setting.getPrimarySource().getMember().getCatalog().equals(CATALOG))
        .collect(
            Collectors.toMap(
                setting -> setting.getKey().getName(),
                setting -> {
                  var member = setting.getPrimarySource().getMember();
                  return member.getLeaving() ? "leaving" : member.getId();
                }));
  }

  @Test
  void memberZonesMatchTheCatalogAfterManyChanges() throws Exception {
    var random = new Random(3);
    var listed = new HashMap<String, String>();
    try (var bind =
        RunningServer.start(
            CatalogServer.BIND,
            directory.resolve("peer"),
            FreePort.choose(),
            List.of(zone(CATALOG, "version 0 TXT 2")))) {
      follow(bind, CATALOG);
      for (int i = 0; i < 60; i++) {
        int edit = i;
        update(bind, CATALOG, update -> change(update, listed, random, edit));
        if (i % 5 == 0) {
          Poll.until(() -> memberLabels().equals(listed));
          Poll.until(() -> catalogInfo(CATALOG).getStanding().getMembers() == listed.size());
        }
      }
    }
  }

  /// Adds, removes or relabels one to three random member zones, in both the UPDATE and `listed`.
  private static void change(Update update, Map<String, String> listed, Random random, int edit)
      throws IOException {
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      var zone = "n" + random.nextInt(15) + ".example.";
      var before = listed.remove(zone);
      if (before != null) {
        update.delete(entry(before));
      }
      if (before == null || random.nextInt(3) == 0) {
        var id = "e" + edit + "-" + i;
        listed.put(zone, id);
        update.add(entry(id), Type.PTR, 0, zone);
      }
    }
  }

  private String catalogOf(String zone) {
    return node.state
        .settings()
        .primarySource(ZoneId.ofOrigin(zone))
        .map(source -> source.getMember().getCatalog() + source.getMember().getLeaving())
        .orElse("");
  }

  private long deletions(String zone) {
    return node.state.history(ZoneId.ofOrigin(zone)).orElse(List.of()).stream()
        .filter(step -> step.getDeleted())
        .count();
  }

  @Test
  void cooMigratesAMemberAndANewLabelResetsIt() throws Exception {
    var catalog = zone(CATALOG, catalog(entry("a", "one.example.")).toArray(String[]::new));
    var other = zone(OTHER, catalog(entry("a", "one.example.")).toArray(String[]::new));
    try (var bind =
        RunningServer.start(
            CatalogServer.BIND,
            directory.resolve("peer"),
            FreePort.choose(),
            List.of(catalog, other, zone("one.example.")))) {
      follow(bind, CATALOG);
      Poll.until(() -> has("one.example."));
      follow(bind, OTHER);
      Poll.until(() -> catalogInfo(OTHER).getStanding().getWarningCount() == 1);
      assertEquals(CATALOG + false, catalogOf("one.example."));

      var coo = Name.fromString("coo.a.zones." + CATALOG);
      update(bind, CATALOG, update -> update.add(coo, Type.PTR, 0, OTHER));
      Poll.until(() -> catalogOf("one.example.").equals(OTHER + false));
      assertEquals(0, deletions("one.example."), "the migration must not delete the zone");
      update(bind, CATALOG, update -> update.delete(entry("a")));

      update(
          bind,
          OTHER,
          update -> {
            update.delete(Name.fromString("a.zones." + OTHER));
            update.add(Name.fromString("b.zones." + OTHER), Type.PTR, 0, "one.example.");
          });
      Poll.until(() -> deletions("one.example.") == 1 && has("one.example."));
      assertEquals(OTHER + false, catalogOf("one.example."));
    }
  }

  @Test
  void aRefusedMemberIsAddedWhenTheClashEnds() throws Exception {
    AdminRequests.assertCommitted(
        AdminRequests.edit(node, AdminRequests.createZone("two.example.")));
    var catalog = zone(CATALOG, "version 0 TXT 2", entry("a", "one.example."));
    var other =
        zone(OTHER, "version 0 TXT 2", entry("a", "one.example."), entry("b", "two.example."));
    try (var bind = startBind(catalog, other, zone("one.example."), zone("two.example."))) {
      follow(bind, CATALOG);
      Poll.until(() -> has("one.example."));
      follow(bind, OTHER);
      Poll.until(() -> catalogInfo(OTHER).getStanding().getWarningCount() == 2);

      AdminRequests.assertCommitted(AdminRequests.edit(node, AdminRequests.remove("two.example.")));
      Poll.until(() -> catalogOf("two.example.").equals(OTHER + false) && has("two.example."));
      update(bind, CATALOG, update -> update.delete(entry("a")));
      Poll.until(() -> catalogOf("one.example.").equals(OTHER + false) && has("one.example."));
      Poll.until(() -> catalogInfo(OTHER).getStanding().getWarningCount() == 0);
    }
  }

  @Test
  void anUndeletedMemberFollowsTheCatalogAgainUnlessItWasEdited() throws Exception {
    var catalog =
        zone(CATALOG, "version 0 TXT 2", entry("a", "one.example."), entry("b", "two.example."));
    try (var bind = startBind(catalog, zone("one.example."), zone("two.example."))) {
      follow(bind, CATALOG);
      Poll.until(() -> has("one.example.") && has("two.example."));
      update(
          bind,
          CATALOG,
          update -> {
            update.delete(entry("a"));
            update.delete(entry("b"));
          });
      Poll.until(() -> memberLabels().isEmpty());
      for (var zone : List.of("one.example.", "two.example.")) {
        var undelete = ZoneEdit.newBuilder().setOrigin(zone).setUndelete(true);
        var _ = AdminRequests.edit(node, undelete);
        Poll.until(() -> has(zone));
      }
      AdminRequests.assertCommitted(
          AdminRequests.edit(node, AdminRequests.setAddress("two.example.", "192.0.2.9")));

      update(
          bind,
          CATALOG,
          update -> {
            update.add(entry("a"), Type.PTR, 0, "one.example.");
            update.add(entry("b"), Type.PTR, 0, "two.example.");
          });
      Poll.until(() -> catalogInfo(CATALOG).getStanding().getWarningCount() == 1);
      assertEquals(Map.of("one.example.", "a"), memberLabels());
      var added = Name.fromString("new.one.example.");
      update(bind, "one.example.", update -> update.add(added, Type.A, 60, "192.0.2.7"));
      Poll.until(() -> AdminRequests.exportText(node, "one.example.").contains("192.0.2.7"));
    }
  }

  private RunningServer startBind(TestZoneFile... zones) throws Exception {
    return RunningServer.start(
        CatalogServer.BIND, directory.resolve("peer"), FreePort.choose(), List.of(zones));
  }

  @Test
  void aCatalogDoesNotTakeOverALocalZone() throws Exception {
    AdminRequests.assertCommitted(
        AdminRequests.edit(node, AdminRequests.createZone("one.example.")));
    var catalog = zone(CATALOG, catalog(entry("a", "one.example.")).toArray(String[]::new));
    try (var bind =
        RunningServer.start(
            CatalogServer.BIND,
            directory.resolve("peer"),
            FreePort.choose(),
            List.of(catalog, zone("one.example.")))) {
      follow(bind, CATALOG);
      Poll.until(() -> catalogInfo(CATALOG).getStanding().getWarningCount() == 1);
      assertFalse(node.state.settings().primarySource(ZoneId.ofOrigin("one.example.")).isPresent());
    }
  }
}
