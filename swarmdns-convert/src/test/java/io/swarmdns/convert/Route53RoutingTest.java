package io.swarmdns.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Route53RoutingTest {
  private static final String PRIMARY = "'Failover': 'PRIMARY'";
  private static final String SECONDARY = "'Failover': 'SECONDARY'";

  @TempDir Path directory;
  private String problems = "";

  @Test
  void aTypeWithoutASetForSomeClientsFallsBackAsAtRoute53() throws IOException {
    assertEquals(
        """
        w STEER w
        pool w-primary ALL 192.0.2.1 2001:db8::1
        pool w-secondary ALL 192.0.2.2 2001:db8::1
        """,
        convert(
            set("w", "A", PRIMARY, "192.0.2.1"),
            set("w", "A", SECONDARY, "192.0.2.2"),
            set("w", "AAAA", PRIMARY, "2001:db8::1")));
    assertEquals("", problems);
  }

  @Test
  void aWeightedSetIsAnsweredWithAllItsAddresses() throws IOException {
    assertEquals(
        """
        w STEER w
        pool w-primary ALL 192.0.2.1 192.0.2.2
        pool w-secondary WEIGHTED 192.0.2.3=1
        """,
        convert(
            set("w", "A", "'Weight': 100", "192.0.2.1", "192.0.2.2"),
            set("w", "A", "'Weight': 0", "192.0.2.3")));
    assertEquals(
        """
        set.w._steering A 192.0.2.1 192.0.2.2
        set.w._steering AAAA 2001:db8::1
        set.w._steering A 192.0.2.3
        set.w._steering AAAA 2001:db8::3
        w._steering POOL w
        w ALIAS w._steering
        pool w WEIGHTED set.w._steering=3 set.w._steering=1
        """,
        convert(
                set("w", "A", "'Weight': 3", "192.0.2.1", "192.0.2.2"),
                set("w", "A", "'Weight': 1", "192.0.2.3"),
                set("w", "AAAA", "'Weight': 10", "2001:db8::3"),
                set("w", "AAAA", "'Weight': 30", "2001:db8::1"))
            .replaceAll("set-\\p{XDigit}+", "set"));
    assertEquals("", problems);
  }

  @Test
  void addressesOfTheOtherFamilyStayBesideTheAlias() throws IOException {
    var unrouted =
        "{'Name': 'w.a.test.', 'Type': 'AAAA', 'TTL': 60, 'ResourceRecords': [{'Value': '2001:db8::1'}]}";
    for (var ipv6 : List.of(unrouted, set("w", "AAAA", PRIMARY, "2001:db8::1"))) {
      var zone = convert(alias("A", PRIMARY, "one"), alias("A", SECONDARY, "two"), ipv6);
      assertTrue(zone.contains("w AAAA 2001:db8::1\n") && zone.contains("w ALIAS"), zone);
      assertEquals("", problems);
    }
  }

  @Test
  void aliasesThatDifferByTypeAreNamed() throws IOException {
    var first = alias("A", PRIMARY, "dual");
    var second = alias("A", SECONDARY, "v4");
    convert(first, second, alias("AAAA", PRIMARY, "dual"), alias("AAAA", SECONDARY, "v4"));
    assertEquals("", problems);
    convert(first, second, alias("AAAA", PRIMARY, "dual"));
    assertTrue(problems.contains("the AAAA record sets (dual.b.test.) are skipped"), problems);
    convert(first, second);
    assertTrue(problems.contains("has only A aliases"), problems);
  }

  @Test
  void twoNamesNeverShareAPool() throws IOException {
    assertEquals(
        """
        w STEER w
        w-primary POOL w-primary-2
        pool w-primary ALL one.b.test.
        pool w-secondary ALL two.b.test.
        pool w-primary-2 WEIGHTED 192.0.2.1=1
        """,
        convert(
            set("w", "CNAME", PRIMARY, "one.b.test."),
            set("w", "CNAME", SECONDARY, "two.b.test."),
            set("w-primary", "A", "'Weight': 1", "192.0.2.1")));
  }

  @Test
  void differentTtlsAndAMissingDefaultAreNamed() throws IOException {
    convert(
        set("w", "A", PRIMARY, "192.0.2.1"),
        set("w", "A", SECONDARY, "192.0.2.2").replace("'TTL': 60", "'TTL': 300"),
        set("g", "A", "'GeoLocation': {'CountryCode': '*'}", "192.0.2.1"),
        set("g", "AAAA", "'GeoLocation': {'CountryCode': 'DE'}", "2001:db8::1"));
    assertTrue(problems.contains("different TTLs"), problems);
    assertTrue(problems.contains("add a record set of type AAAA"), problems);
  }

  private static String set(String label, String type, String policy, String... values) {
    return "{'Name': '%s.a.test.', 'Type': '%s', 'TTL': 60, 'SetIdentifier': 'x', %s, 'ResourceRecords': %s}"
        .formatted(
            label,
            type,
            policy,
            Stream.of(values).map(each -> "{'Value': '" + each + "'}").toList());
  }

  private static String alias(String type, String policy, String host) {
    return "{'Name': 'w.a.test.', 'Type': '%s', 'SetIdentifier': 'x', %s, 'AliasTarget': {'DNSName': '%s.b.test.'}}"
        .formatted(type, policy, host);
  }

  /// Returns the records and the pools, with relative names.
  private String convert(String... sets) throws IOException {
    var file =
        Files.writeString(directory.resolve("file"), List.of(sets).toString().replace('\'', '"'));
    var converter =
        new ZoneConverter(
            new ImportSource(file, "file"), ZoneId.parse("a.test."), List.of(), List::of);
    var merged = converter.merge(List::of);
    problems =
        Stream.concat(merged.errors().stream(), merged.warnings().stream())
            .map(TextProblem::getMessage)
            .collect(Collectors.joining("\n"));
    var lines = new ArrayList<String>();
    for (var operation : merged.content().getOperationsList()) {
      var set = operation.getSet();
      lines.add(
          set.getOwner() + " " + set.getType() + " " + String.join(" ", set.getRecordsList()));
    }
    for (var pool : converter.steering().getPoolsList()) {
      var line = new StringBuilder("pool " + pool.getName() + " " + pool.getMode());
      for (var target : pool.getTargetsList()) {
        line.append(' ').append(target.getAddress());
        line.append(target.hasWeight() ? "=" + target.getWeight() : "");
      }
      lines.add(line.toString());
    }
    return String.join("\n", lines).replace(".a.test.", "") + "\n";
  }
}
