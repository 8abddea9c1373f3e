package io.swarmdns.zone.answer;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.ZoneChange;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.Message;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// All queries in these tests have the same ID.
final class AddressRotationTest {
  static final ResponderSettings ROTATING =
      new ResponderSettings(1232, new byte[0], "", "", false, 100, null, null, false, true);

  /// A multiple of the size of every RRset in the zone.
  private static final int QUERIES = 60;

  private static final String ZONE =
      """
      @ SOA ns hostmaster 1 3600 600 86400 300
      @ NS ns
      @ MX 10 www
      @ MX 20 ns
      ns A 192.0.2.53
      alias CNAME www
      tree DNAME @
      sub NS ns.sub
      """
          + records("www A 192.0.2.%d", 3)
          + records("www AAAA 2001:db8:%d::%<d", 4)
          + records("*.wild A 192.0.2.1%d", 5)
          + records("ns.sub A 192.0.2.2%d", 2)
          + records("one A 192.0.2.3%d", 2)
          + records("two A 192.0.2.4%d", 2)
          + records("long TXT %d" + "x".repeat(250), 70)
          + records("long AAAA 2001:db8::%d", 3);

  private final ResponderFixture fixture = new ResponderFixture(ROTATING, "example.test.", ZONE);

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest
  @CsvSource({
    "www., A, 1, A, 3",
    "www., AAAA, 1, AAAA, 4",
    "www., ANY, 1, AAAA, 4",
    "alias., A, 1, A, 3",
    "www.tree., AAAA, 1, AAAA, 4",
    "x.y.wild., A, 1, A, 5",
    "ns., A, 1, A, 1",
    "'', MX, 3, AAAA, 4",
    "x.sub., A, 3, A, 2",
    // The addresses follow 18 kB of TXT records, beyond the reach of compression pointers.
    "long., ANY, 1, AAAA, 3"
  })
  void everyRotationIsEquallyFrequent(
      String name, String queryType, int section, String type, int count) {
    var orders =
        Stream.generate(() -> send(name, Type.value(queryType)))
            .limit(QUERIES)
            .map(response -> data(response, section, Type.value(type)))
            .toList();
    fixture.responder.settings(ResponderSettings.DEFAULT);
    var stored = data(send(name, Type.value(queryType)), section, Type.value(type));
    assertEquals(count, stored.size());
    assertBalanced(stored, orders);
  }

  @Test
  void alternatelyQueriedRRsetsRotateIndependently() {
    List<List<String>> one = new ArrayList<>();
    List<List<String>> two = new ArrayList<>();
    for (int i = 0; i < QUERIES; i++) {
      one.add(addresses("one."));
      two.add(addresses("two."));
    }
    assertBalanced(List.of("192.0.2.31", "192.0.2.32"), one);
    assertBalanced(List.of("192.0.2.41", "192.0.2.42"), two);
  }

  /// A correct implementation fails with a probability of 2^-59.
  @Test
  void aClientThatSendsEverySecondQueryGetsBothOrders() {
    var orders = new HashSet<List<String>>();
    for (int i = 0; i < QUERIES; i++) {
      orders.add(addresses("one."));
      var _ = addresses("one.");
    }
    assertEquals(2, orders.size());
  }

  @Test
  void otherTypesKeepTheirOrder() {
    for (int i = 0; i < QUERIES; i++) {
      assertEquals(
          List.of("10 www.example.test.", "20 ns.example.test."),
          data(send("", Type.MX), Section.ANSWER, Type.MX));
    }
  }

  @Test
  void theDefaultSettingsRestoreTheStoredOrder() {
    var _ = addresses("www.");
    fixture.responder.settings(ResponderSettings.DEFAULT);
    for (int i = 0; i < QUERIES; i++) {
      assertEquals(List.of("192.0.2.1", "192.0.2.2", "192.0.2.3"), addresses("www."));
    }
  }

  @ParameterizedTest
  @CsvSource({"www", "alias", "x.wild", "static"})
  void signedAndSteeredAnswersRotateAndValidate(String name) throws Exception {
    var addresses = List.of("10.0.0.1", "10.0.0.2", "10.0.0.3");
    var plan = SteeringPlan.of(SteeringFixture.pool("all", addresses.toArray(String[]::new)));
    try (var zone = new SteeringFixture()) {
      zone.steer("www", plan);
      zone.steer("*.wild", plan);
      var rdata = addresses.stream().map(it -> InetAddress.ofLiteral(it).getAddress()).toList();
      var set = new EditOperation.SetRRset(SteeringFixture.name("static"), Type.A, 60, rdata);
      zone.commit(new ZoneChange.Update(ZoneId.of(SteeringFixture.ORIGIN), List.of(set)));
      var key = zone.sign(SigningPlan.Denial.NSEC3);
      zone.responder.responder.settings(ROTATING);
      List<List<String>> orders = new ArrayList<>();
      for (int i = 0; i < addresses.size(); i++) {
        var response = zone.send(name, Type.A, "");
        for (var rrset : response.getSectionRRsets(Section.ANSWER)) {
          DNSSEC.verify(rrset, rrset.sigs().getFirst(), key);
        }
        orders.add(data(response, Section.ANSWER, Type.A));
      }
      assertBalanced(addresses, orders);
    }
  }

  /// Asserts that `orders` contains each rotation of `stored` equally often, and nothing else.
  private static void assertBalanced(List<String> stored, List<List<String>> orders) {
    var expected = new HashMap<List<String>, Long>();
    for (int i = 0; i < stored.size(); i++) {
      var rotated = new ArrayList<>(stored);
      Collections.rotate(rotated, i);
      expected.put(rotated, (long) orders.size() / stored.size());
    }
    assertEquals(expected, orders.stream().collect(groupingBy(order -> order, counting())));
  }

  private static String records(String format, int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(number -> format.formatted(number) + "\n")
        .collect(Collectors.joining());
  }

  private Message send(String name, int type) {
    var query = ResponderFixture.query(name + "example.test.", type);
    return ResponderFixture.parse(
        fixture.send(Transport.TCP, List.of(query)).getFirst().orElseThrow());
  }

  private List<String> addresses(String name) {
    return data(send(name, Type.A), Section.ANSWER, Type.A);
  }

  private static List<String> data(Message response, int section, int type) {
    return response.getSection(section).stream()
        .filter(record -> record.getType() == type)
        .map(Record::rdataToString)
        .toList();
  }
}
