package io.swarmdns.server.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.swarmdns.server.it.ReleasedCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.ValidatingClient;
import io.swarmdns.testkit.time.Poll;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Master;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Compares the data of a node with the output and the DNS answers that a release gave.
record ReleasedData(ReleasedCluster cluster, TestNode node) {
  /// The paths of JSON fields that depend on the current time, or on the nodes that are running.
  private static final Predicate<String> MOMENTARY_FIELDS =
      paths(
          "stats .*: /(since|until|lists_since|coverage)",
          "pool show checked: /targets",
          "issuer show: /former_at");

  /// The paths of JSON fields that change with a zone's next version, or in a restore. The first
  /// record of a zone is its SOA record. A restored cluster has a new root key, and therefore new
  /// administrators.
  private static final Predicate<String> VERSION_FIELDS =
      paths(
          "zone (show|list) .*/(serial|changed|changed_by|digest|group)",
          "record list .*: /records/0/data",
          "admin list: /admins");

  private static Predicate<String> paths(String... patterns) {
    return Pattern.compile(String.join("|", patterns)).asMatchPredicate();
  }

  /// Asserts that everything is as recorded, including serials and signatures.
  void assertUnchanged() throws IOException {
    assertOutputs("restarted", MOMENTARY_FIELDS);
    assertOutputs("restored", MOMENTARY_FIELDS);
    assertAnswers(_ -> true);
  }

  /// Asserts the data that each node stores for itself. All nodes must be running.
  void assertLocalData() throws IOException {
    if (cluster.level() >= 11) {
      assertOutputs("complete", MOMENTARY_FIELDS);
    }
  }

  /// Asserts that everything is as recorded, except that the zones may have later versions.
  void assertPreserved() throws IOException {
    assertOutputs("restored", VERSION_FIELDS);
    assertAnswers(record -> record.getRRsetType() != Type.SOA);
  }

  /// Adds a name to a zone of each placement group. The recorded answers stay the same, apart from
  /// a serial.
  void add(String label) {
    for (var zone : List.of("plain.test.", "moved.test.")) {
      cluster.operator(node).run("record add " + zone + " " + label + " A 192.0.2.9 --wait live");
    }
    assertServes(label);
  }

  /// Asserts that the node serves the names that [#add] has added.
  void assertServes(String label) {
    for (var zone : List.of("plain.test.", "moved.test.")) {
      assertEquals(List.of("192.0.2.9"), addresses(label + "." + zone), node::logTail);
    }
  }

  private List<String> addresses(String name) {
    try {
      return query("127.0.0.1", name, Type.A).getSection(Section.ANSWER).stream()
          .map(Record::rdataToString)
          .toList();
    } catch (IOException e) {
      throw new AssertionError(node.logTail(), e);
    }
  }

  /// The first release discarded deleted zones, and the second omitted them from backups.
  boolean hasDeletedZone() {
    return cluster.level() >= (node.name().equals(ReleasedCluster.RESTORED) ? 10 : 8);
  }

  void awaitLevel(int level) throws Exception {
    cluster.await("the feature level is " + level, () -> level() == level);
  }

  int level() {
    return json("status").get("feature_level").getAsInt();
  }

  JsonObject json(String command) {
    var output = node.ctl((command + " -o json").split(" ")).mustSucceed();
    return JsonParser.parseString(output.replaceAll("(?m)^swarmctl: .*$", "")).getAsJsonObject();
  }

  private void assertOutputs(String section, Predicate<String> isIgnored) throws IOException {
    var differences = new ArrayList<String>();
    for (var entry : cluster.expected().getAsJsonObject(section).entrySet()) {
      var command = entry.getKey();
      if (hasDeletedZone() || !command.equals("zone list --deleted")) {
        compare(entry.getValue(), json(command), command + ": ", isIgnored, differences);
      }
    }
    assertTrue(differences.isEmpty(), () -> node.name() + "\n" + String.join("\n", differences));
  }

  /// A later version may add fields, and a history may have newer entries at its start.
  private static void compare(
      JsonElement expected,
      @Nullable JsonElement actual,
      String path,
      Predicate<String> isIgnored,
      List<String> differences) {
    if (expected instanceof JsonObject fields && actual instanceof JsonObject object) {
      for (var name : fields.keySet()) {
        if (!isIgnored.test(path + "/" + name)) {
          compare(fields.get(name), object.get(name), path + "/" + name, isIgnored, differences);
        }
      }
    } else if (expected instanceof JsonArray elements
        && actual instanceof JsonArray array
        && (path.endsWith("/history")
            ? array.size() >= elements.size()
            : array.size() == elements.size())) {
      int newer = array.size() - elements.size();
      for (int i = 0; i < elements.size(); i++) {
        compare(elements.get(i), array.get(newer + i), path + "/" + i, isIgnored, differences);
      }
    } else if (!expected.equals(actual)) {
      differences.add(path + " was " + expected + ", and is " + actual);
    }
  }

  private void assertAnswers(Predicate<Record> isCompared) throws IOException {
    var answers = cluster.expected().getAsJsonArray("answers");
    assertFalse(answers.isEmpty());
    for (var element : answers) {
      var answer = element.getAsJsonObject();
      var response =
          query(
              answer.get("client").getAsString(),
              answer.get("name").getAsString(),
              Type.value(answer.get("type").getAsString()));
      var expected = new ArrayList<Record>();
      for (var line : answer.getAsJsonArray("records")) {
        expected.add(parse(line.getAsString()));
      }
      var actual = new ArrayList<>(response.getSection(Section.ANSWER));
      actual.addAll(response.getSection(Section.AUTHORITY));

      var subject = node.name() + ": " + answer + "\n" + response;
      assertEquals(answer.get("rcode").getAsString(), Rcode.string(response.getRcode()), subject);
      assertEquals(sortedTexts(expected, isCompared), sortedTexts(actual, isCompared), subject);
    }
    assertValidates("www");
  }

  /// Asserts that the SOA record of `signed.test` and the address of this name have valid
  /// signatures.
  void assertValidates(String label) {
    var client = new ValidatingClient("signed.test.");
    assertTrue(
        client.validates(node, List.of(label + ".signed.test."), Instant.now()), node::logTail);
  }

  /// Unlike [Record#equals], the text includes the TTL.
  private static List<String> sortedTexts(List<Record> records, Predicate<Record> isCompared) {
    return records.stream().filter(isCompared).map(Record::toString).sorted().toList();
  }

  private static Record parse(String line) throws IOException {
    try (var file = new Master(new ByteArrayInputStream((line + "\n").getBytes(UTF_8)))) {
      return file.nextRecord();
    }
  }

  private Message query(String client, String name, int type) throws IOException {
    var resolver = new SimpleResolver(node.dns());
    resolver.setLocalAddress(InetAddress.ofLiteral(client));
    resolver.setTCP(true);
    resolver.setTimeout(Poll.TIMEOUT);
    resolver.setEDNS(0, 1232, ExtendedFlags.DO, List.of());
    return resolver.send(
        Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN)));
  }
}
