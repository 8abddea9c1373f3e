package io.swarmdns.bench.cluster;

import static java.util.Objects.requireNonNull;

import io.grpc.StatusException;
import io.swarmdns.proto.GroupInfo;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A set of small zones in placement groups, so that each zone is on only some of the cluster's
/// nodes.
///
/// @param origins the origins of all zones
/// @param groupOf the placement group of each zone, by origin
/// @param groups the placement groups, by number
public record PlacedZones(
    List<String> origins, Map<String, Integer> groupOf, Map<Integer, GroupInfo> groups) {
  /// The expected properties of each response: the flags HAS_ANSWER and IS_AUTHORITATIVE of
  /// loadgen.c.
  private static final int EXPECTED = 1 | 4;

  /// Creates placement groups and zones, and waits until every node answers queries for every zone.
  ///
  /// @param directory the directory for temporary zone files
  /// @throws IOException if an import fails or a wait times out
  public static PlacedZones create(
      BenchCluster cluster, int groups, int copies, int zones, Path directory)
      throws IOException, StatusException, InterruptedException {
    var admin = cluster.node(0).admin();
    spread(admin, groups, copies);
    var origins = new ArrayList<String>();
    var groupOf = new HashMap<String, Integer>();
    for (int i = 0; i < zones; i++) {
      String origin = "z" + i + ".placed.test.";
      Path text = directory.resolve("placed.zone");
      Files.writeString(text, text(origin));
      admin.importZone(origin, text);
      origins.add(origin);
      groupOf.put(origin, admin.zone(origin).getGroup());
    }
    return awaitServed(cluster, origins, groupOf);
  }

  /// Creates placement groups with one zone each, and waits until every node answers queries for
  /// every zone.
  public static PlacedZones createOnePerGroup(BenchCluster cluster, int groups, int copies)
      throws IOException, StatusException, InterruptedException {
    spread(cluster.node(0).admin(), groups, copies);
    var origins = new ArrayList<String>();
    var groupOf = new HashMap<String, Integer>();
    for (int group = 1; group <= groups; group++) {
      String origin = "g" + group + ".placed.test.";
      cluster.edit(RecordEdits.createInGroup(origin, group));
      origins.add(origin);
      groupOf.put(origin, group);
    }
    return awaitServed(cluster, origins, groupOf);
  }

  private static PlacedZones awaitServed(
      BenchCluster cluster, List<String> origins, Map<String, Integer> groupOf)
      throws IOException, StatusException, InterruptedException {
    var byNumber = new HashMap<Integer, GroupInfo>();
    cluster.node(0).admin().groups().forEach(group -> byNumber.put(group.getGroup(), group));
    var made = new PlacedZones(origins, groupOf, byNumber);
    made.awaitAnswers(cluster);
    return made;
  }

  /// Creates placement groups, and waits until they are ready on their assigned nodes.
  public static void spread(BenchAdminClient admin, int groups, int copies)
      throws IOException, StatusException, InterruptedException {
    admin.spread(groups, copies);
    Await.until(
        groups + " placement groups are ready on their nodes",
        BenchCluster.TIMEOUT,
        () -> arePlaced(admin, groups, copies));
  }

  private static String text(String origin) {
    return """
    $ORIGIN %s
    $TTL 300
    @ SOA ns hostmaster 1 3600 600 86400 300
    @ NS ns
    ns A 192.0.2.1
    www A 192.0.2.2
    """
        .formatted(origin);
  }

  /// Returns whether all placement groups accept edits and are ready on their assigned nodes.
  public static boolean arePlaced(BenchAdminClient admin, int count, int copies) {
    try {
      var groups = admin.groups();
      return groups.size() == count + 1
          && groups.stream()
              .skip(1)
              .allMatch(group ->
                  group.getFounded()
                      && group.getNodesCount() == copies
                      && group.getNodesList().stream()
                          .allMatch(node -> node.getReady() && !node.getLeaving()));
    } catch (StatusException e) {
      return false;
    }
  }

  /// Writes SOA queries for the zones in the file format of the load generator (`loadgen.c`).
  public static Path writeQueries(List<String> origins, Path file) throws IOException {
    try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      for (String origin : origins) {
        byte[] query = BenchQuery.soa(origin);
        out.writeShort(query.length);
        out.writeByte(0); // expected RCODE: NOERROR
        out.writeByte(EXPECTED);
        out.write(query);
      }
    }
    return file;
  }

  /// Waits until every node answers queries for every zone, either locally or by relaying.
  public void awaitAnswers(BenchCluster cluster) throws IOException, InterruptedException {
    for (BenchNode node : cluster.nodes()) {
      for (String origin : origins) {
        Await.until(
            node.name() + " answers queries for " + origin,
            BenchCluster.TIMEOUT,
            () -> node.answers(origin));
      }
    }
  }

  /// Returns the zones that the node holds if `held` is true, and otherwise the zones that it does
  /// not hold.
  public List<String> at(BenchNode node, boolean held) {
    return origins.stream()
        .filter(origin ->
            requireNonNull(groups.get(groupOf.get(origin))).getNodesList().stream()
                    .anyMatch(holder -> holder.getNode().equals(node.name()))
                == held)
        .toList();
  }
}
