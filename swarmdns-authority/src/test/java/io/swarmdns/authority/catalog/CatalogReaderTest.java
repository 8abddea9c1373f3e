package io.swarmdns.authority.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.catalog.CatalogContent.Broken;
import io.swarmdns.authority.catalog.CatalogContent.Member;
import io.swarmdns.authority.catalog.CatalogContent.Valid;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests the parsing of catalog zones (RFC 9432) and the detection of broken catalogs.
class CatalogReaderTest {
  private static final DomainName CATALOG = DomainName.parse("catalog.example");

  private static CatalogContent read(String... records) {
    return content(
        "@ 0 SOA invalid. invalid. 1 3600 600 2147483646 0\n@ 0 NS invalid.\n"
            + String.join("\n", records)
            + "\n");
  }

  private static CatalogContent content(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    var source = new TextSource("text", bytes.length, () -> new ByteArrayInputStream(bytes));
    var zone =
        new ZoneTextLoader(new NameHash(5), InstantSource.system())
            .load(source, ZoneId.of(CATALOG), _ -> {})
            .version()
            .orElseThrow();
    try {
      return CatalogReader.read(zone);
    } finally {
      zone.release();
    }
  }

  private static String broken(String... records) {
    return assertInstanceOf(Broken.class, read(records)).reason();
  }

  /// Based on the example in RFC 9432 §4.4.2 and the adjacent sections.
  @Test
  void membersHaveTheirProperties() {
    var members =
        assertInstanceOf(
                Valid.class,
                read(
                    "version TXT \"2\"",
                    "a.zones PTR Example.COM.",
                    "group.a.zones TXT \"sign\" ",
                    "group.a.zones TXT \"nsec3\"",
                    "b.zones PTR example.net.",
                    "coo.b.zones PTR other.example.",
                    "serial.b.zones TXT \"1\"",
                    "zones.ext TXT \"whatever\"",
                    "group.c.zones TXT \"of nobody\""))
            .members();
    var one = ZoneId.ofOrigin("example.com");
    var two = ZoneId.ofOrigin("example.net");
    assertEquals(
        Map.of(
            one, new Member(one, "a", List.of("sign", "nsec3"), Optional.empty()),
            two, new Member(two, "b", List.of(), Optional.of(ZoneId.ofOrigin("other.example")))),
        members);
  }

  @Test
  void aCatalogOfAnotherVersionIsBroken() {
    assertTrue(broken().contains("no TXT record"));
    assertTrue(broken("version TXT \"1\"").contains("but has \"1\""));
    assertTrue(broken("version TXT \"2\"", "version TXT \"3\"").contains("\"2\" and \"3\""));
    assertTrue(broken("version A 192.0.2.1").contains("none"));
  }

  @Test
  void conflictingEntriesBreakACatalog() {
    assertTrue(
        broken("version TXT 2", "a.zones PTR one.example.", "a.zones PTR two.example.")
            .contains("a PTR RRset with more than one record"));
    assertTrue(
        broken("version TXT 2", "a.zones PTR one.example.", "b.zones PTR one.example.")
            .contains("twice"));
  }

  @Test
  void aProducedCatalogCanBeConsumed() {
    var zones =
        IntStream.range(0, 50).mapToObj(i -> ZoneId.ofOrigin("n" + i + ".example")).toList();
    var records =
        new CatalogMemberDiff(_ -> true)
            .operations(Map.of(), zones.stream()).stream()
                .map(step ->
                    step.getSet().getOwner() + " 0 PTR " + step.getSet().getRecords(0) + "\n")
                .collect(Collectors.joining());
    var read =
        assertInstanceOf(
                Valid.class, content(CatalogRecords.apex(7) + "version 0 TXT 2\n" + records))
            .members();
    assertEquals(50, read.size());
    assertEquals(List.of(), new CatalogMemberDiff(_ -> true).operations(read, zones.stream()));
    assertEquals(
        1,
        new CatalogMemberDiff(zone -> !zone.equals(zones.getFirst()))
            .operations(read, zones.stream())
            .size());
    read.values()
        .forEach(entry ->
            assertEquals(
                DomainName.parse(entry.id() + ".zones.catalog.example"),
                CatalogRecords.owner(CATALOG, entry.zone().origin())));
  }
}
