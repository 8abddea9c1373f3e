package io.swarmdns.authority.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.UnknownFieldSet;
import io.swarmdns.authority.acl.Acl.Decision;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.RecordTypes;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the ACL for dynamic updates, in which grants can be restricted to names and record types.
class UpdateAclTest {
  private static final ZoneId ZONE = ZoneId.ofOrigin("example.org");

  private final List<Setting> grants = new ArrayList<>();

  private void grant(Grant.Builder grant) {
    var key = Settings.key(Kind.GRANT, Integer.toString(grants.size() + 1));
    grants.add(Setting.newBuilder().setKey(key).setGrant(grant).build());
  }

  private static Grant.Builder update() {
    return Grant.newBuilder().addVerbs(Verb.UPDATE);
  }

  private static Requester requester(String key) {
    var name = Optional.of(key).filter(text -> !text.isEmpty()).map(DomainName::parse);
    return new Requester(InetAddress.ofLiteral("192.0.2.7"), name);
  }

  private Acl acl() {
    return new Acl(Settings.of(grants));
  }

  private static int type(String type) {
    return RecordTypes.parse(type).orElseThrow();
  }

  private Decision decide(String key, String owner, String type) {
    return acl().decideUpdate(ZONE, requester(key), DomainName.parse(owner), type(type));
  }

  private boolean updates(String key, String owner, String type) {
    return decide(key, owner, type).allowed();
  }

  private boolean updatesDefaultTypes(String owner) {
    var name = DomainName.parse(owner);
    return acl().decideUpdate(ZONE, requester("k"), name, Acl.DEFAULT_TYPES).allowed();
  }

  private boolean deletes(String owner, Integer... there) {
    return acl()
        .decideDeletion(ZONE, requester("k"), DomainName.parse(owner), List.of(there))
        .allowed();
  }

  @Test
  void aGrantWithoutConditionsIsForEveryRecord() {
    assertEquals(
        new Decision(
            false,
            "no grant allows 192.0.2.7 with key k. to update TXT records of www.example.org."),
        decide("k", "www.example.org", "TXT"));
    grant(update().addKeys("k.").addZones("example.org."));

    for (var type : List.of("A", "NS", "SOA", "RRSIG", "NSEC3PARAM", "TYPE65280", "ANY")) {
      assertTrue(updates("k", "example.org", type), type);
    }
    assertTrue(acl().decide(Verb.UPDATE, ZONE, requester("k")).allowed());
    assertFalse(updates("", "www.example.org", "A"), "not signed");
    assertEquals(
        new Decision(false, "www.example.net. is not in zone example.org."),
        decide("k", "www.example.net", "A"));
  }

  @Test
  void aGrantForOneNameAndTypeIsForNothingElse() {
    grant(update().addKeys("k.").addNames("_acme-challenge.www.example.org.").addTypes("TXT"));

    assertEquals(
        new Decision(
            true,
            "grant 1 allows any address with key k. to update TXT"
                + " records of _acme-challenge.www.example.org."),
        decide("k", "_ACME-challenge.www.example.org", "TXT"));
    assertFalse(updates("k", "_acme-challenge.www.example.org", "A"));
    assertFalse(updates("k", "_acme-challenge.www.example.org", "ANY"));
    assertFalse(updates("k", "a._acme-challenge.www.example.org", "TXT"), "below");
    assertFalse(updates("k", "www.example.org", "TXT"), "above");
    assertFalse(updates("", "_acme-challenge.www.example.org", "TXT"), "not signed");
    assertFalse(acl().decide(Verb.UPDATE, ZONE, requester("k")).allowed(), "the whole zone");
  }

  private boolean checksPrerequisites(String key) {
    return acl().decidePrerequisites(ZONE, requester(key)).allowed();
  }

  @Test
  void aGrantForAnyRecordOfTheZoneAllowsPrerequisites() {
    grant(update().addKeys("name.").addNames("app.example.org.").addTypes("A"));
    grant(update().addKeys("tree.").addTrees("org."));
    grant(update().addKeys("other-name.").addNames("app.example.net."));
    grant(update().addKeys("other-zone.").addZones("example.net."));
    grant(update().setKeyName(true));
    grant(update().setKeyTree(true));
    grant(update().setException(true).addNames("www.example.org."));
    grant(update().setException(true).addKeys("banned.example.org."));

    for (var key : List.of("name", "tree", "host.example.org", "org")) {
      assertTrue(checksPrerequisites(key), key);
    }
    for (var key :
        List.of("", "other-name", "other-zone", "host.example.net", "banned.example.org")) {
      assertFalse(checksPrerequisites(key), key);
    }
  }

  @Test
  void eachKindOfNameRangeAloneAllowsPrerequisites() {
    for (var only : List.of(update().addTrees("dyn.example.org."), update().setKeyName(true))) {
      grants.clear();
      grant(only);
      assertTrue(checksPrerequisites("host.example.org"), only.toString());
    }
  }

  @Test
  void anExceptionForOneNameDeniesTheWholeZoneAndEveryTypeWithAny() {
    grant(update());
    grant(update().setException(true).addNames("www.example.org.").addTypes("ANY"));
    // These grants make the index of keys the most selective one, which does not compare names.
    grant(update().addKeys("one."));
    grant(update().addKeys("two."));

    assertFalse(updates("k", "www.example.org", "A"));
    assertTrue(updates("k", "other.example.org", "A"));
    assertFalse(acl().decide(Verb.UPDATE, ZONE, requester("k")).allowed());
  }

  @Test
  void aGrantForATreeIsForAllBelow() {
    grant(update().addTrees("dyn.example.org."));

    assertTrue(updates("", "dyn.example.org", "A"));
    assertTrue(updates("", "a.b.dyn.example.org", "AAAA"));
    assertTrue(updates("", "*.dyn.example.org", "AAAA"));
    assertFalse(updates("", "xdyn.example.org", "A"));
    assertFalse(updates("", "example.org", "A"));
  }

  @Test
  void aSubtreeGrantExcludesInfrastructureTypes() {
    grant(update().addTrees("example.org."));
    var ofTheZone = List.of("NS", "SOA", "DNAME", "RRSIG", "NSEC", "NSEC3", "NSEC3PARAM", "ANY");
    for (var type : ofTheZone) {
      assertFalse(updates("k", "a.example.org", type), type);
    }
    assertTrue(updates("k", "a.example.org", "DS"));
    assertEquals(
        List.of("grant 1 does not explicitly list type NS"),
        acl().updateNearMisses(ZONE, requester("k"), DomainName.parse("a.example.org"), RrType.NS));

    assertTrue(updatesDefaultTypes("a.example.org"));

    grant(update().addTrees("example.org.").addTypes("NS"));
    assertTrue(updates("k", "a.example.org", "NS"));
    assertFalse(updates("k", "a.example.org", "ANY"));
    grant(update().addTrees("example.org.").addTypes("ANY"));
    ofTheZone.forEach(type -> assertTrue(updates("k", "a.example.org", type), type));
  }

  @Test
  void aGrantForTypesCoversEveryName() {
    grant(update().addTypes("A").addTypes("TYPE28"));
    assertFalse(updatesDefaultTypes("a.example.org"));

    assertTrue(updates("k", "a.example.org", "AAAA"));
    assertFalse(updates("k", "a.example.org", "TXT"));
    assertFalse(updates("k", "a.example.org", "ANY"));
    assertEquals(
        List.of("grant 1 applies only to A or AAAA records of any name"),
        acl()
            .updateNearMisses(ZONE, requester("k"), DomainName.parse("a.example.org"), RrType.TXT));
  }

  @Test
  void aSelfGrantCoversOnlyTheKeyName() {
    grant(update().setKeyName(true));
    assertEquals(
        "grant 1 allows any address with key a.example.org."
            + " to update A records of a.example.org.",
        decide("a.example.org", "A.example.org", "A").reason());
    assertFalse(updates("a.example.org", "b.a.example.org", "A"));
    assertFalse(updates("a.example.org", "example.org", "A"));
    assertFalse(updates("", "a.example.org", "A"), "not signed");

    grant(update().setKeyTree(true).addKeys("a.example.org.").addKeys("b.example.org."));
    assertTrue(updates("a.example.org", "c.b.a.example.org", "A"));
    assertFalse(updates("a.example.org", "a.b.example.org", "A"), "another key's name");
    assertFalse(
        updates("c.example.org", "a.c.example.org", "A"), "a key that the grant does not list");
  }

  @Test
  void anExceptionDeniesAPartialMatch() {
    grant(update());
    grant(update().setException(true).addTrees("secret.example.org.").addTypes("TXT"));

    assertEquals(
        new Decision(
            false,
            "exception 2 forbids any address to update TXT records of a.secret.example.org."),
        decide("k", "a.secret.example.org", "TXT"));
    assertFalse(updates("k", "a.secret.example.org", "ANY"));
    assertTrue(updates("k", "a.secret.example.org", "A"));
    assertTrue(updates("k", "a.example.org", "ANY"));
    assertFalse(updatesDefaultTypes("a.secret.example.org"));
    assertFalse(acl().decide(Verb.UPDATE, ZONE, requester("k")).allowed(), "the whole zone");

    grant(update().setException(true).addNames("www.example.org."));
    assertFalse(
        updates("k", "www.example.org", "NS"), "an exception without types covers all types");
    grant(update().setException(true).setKeyTree(true));
    assertFalse(updates("example.org", "a.example.org", "A"));
    assertTrue(updates("example.net", "a.example.org", "A"));
  }

  @Test
  void deletingANameRequiresAGrantForEachType() {
    grant(update().addNames("a.example.org.").addTypes("A"));
    grant(update().addNames("a.example.org.").addTypes("TXT"));
    grant(update().addTrees("dyn.example.org."));

    assertTrue(deletes("a.example.org", RrType.A, RrType.TXT, RrType.RRSIG, RrType.NSEC));
    assertFalse(deletes("a.example.org", RrType.MX, RrType.A));
    assertFalse(deletes("a.example.org", RrType.A, RrType.MX));
    assertTrue(deletes("a.example.org"), "the name has no records");
    assertFalse(deletes("b.example.org"));
    assertTrue(deletes("b.dyn.example.org", RrType.A, RrType.MX));
    assertFalse(deletes("b.dyn.example.org", RrType.NS), "a delegation");
    grant(update().setException(true).addTypes("TXT"));
    assertFalse(deletes("a.example.org", RrType.A, RrType.TXT));
    assertTrue(deletes("a.example.org", RrType.A));
  }

  @Test
  void unparsableRulesFailClosed() {
    var unknown =
        UnknownFieldSet.newBuilder()
            .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
            .build();
    grant(update().addTypes("NONESUCH").addTypes("A"));
    grant(update().addNames("a..b"));
    grant(update().addTrees(""));
    grant(update().setUnknownFields(unknown));
    grant(update().addVerbs(Verb.TRANSFER).addTypes("A"));
    assertFalse(updates("k", "a.example.org", "A"));
    assertFalse(acl().decide(Verb.TRANSFER, ZONE, requester("k")).allowed());

    grant(update());
    assertTrue(updates("k", "a.example.org", "A"));
    grant(update().setException(true).addNames("www.example.org.").addTypes("NONESUCH"));
    assertFalse(updates("k", "a.example.org", "A"));
  }

  /// Compares the indexed lookup with a linear scan of all grants.
  @Test
  void theIndexAgreesWithALinearScan() {
    long seed = Long.getLong("tests.seed", 1);
    var random = new Random(seed);
    for (int i = 0; i < 200; i++) {
      var grant = update().setException(random.nextInt(10) == 0).addKeys(name(random));
      random.ints(random.nextInt(3), 0, 2).forEach(_ -> grant.addNames(name(random)));
      random.ints(random.nextInt(2), 0, 2).forEach(_ -> grant.addTrees(name(random)));
      random.ints(random.nextInt(3), 1, 5).forEach(type -> grant.addTypes("TYPE" + type));
      grant(grant.setKeyName(random.nextInt(5) == 0).setKeyTree(random.nextInt(5) == 0));
    }
    var rules = grants.stream().flatMap(grant -> AclRule.of(grant).stream()).toList();
    var acl = acl();
    int allowed = 0;
    for (int i = 0; i < 3_000; i++) {
      var requester = requester(name(random));
      var owner = DomainName.parse(name(random));
      int type = random.nextInt(1, 5);
      var request = AclRequest.of(ZONE, requester, List.of()).forRecords(owner, Set.of(type));
      var fitting = rules.stream().filter(rule -> rule.matches(request)).toList();
      boolean expected = !fitting.isEmpty() && fitting.stream().noneMatch(AclRule::isException);
      assertEquals(
          expected,
          acl.decideUpdate(ZONE, requester, owner, type).allowed(),
          () -> requester + " " + owner + " " + type + ", seed " + seed);
      allowed += expected ? 1 : 0;
    }
    assertTrue(allowed > 0 && allowed < 3_000, allowed + " allowed, seed " + seed);
  }

  private static String name(Random random) {
    var below = random.nextBoolean() ? "" : "b" + random.nextInt(3) + ".";
    return below + "a" + random.nextInt(6) + ".example.org.";
  }

  /// Covers two common setups: one TSIG key per host, and one TSIG key for many names.
  @Test
  @Tag("no-mutants")
  void tenThousandGrantsCostLittle() {
    for (int i = 0; i < 5_000; i++) {
      grant(update().addKeys("k" + i + ".").setKeyName(true));
      grant(update().addKeys("k.").addNames("_acme-challenge." + i + ".example.org."));
    }
    var acl = acl();
    var owner = DomainName.parse("_acme-challenge.4999.example.org");
    assertTrue(acl.decideUpdate(ZONE, requester("k"), owner, RrType.TXT).allowed());
    var threads = ManagementFactory.getThreadMXBean();
    long began = threads.getCurrentThreadCpuTime();
    for (int i = 0; i < 10_000; i++) {
      assertTrue(acl.decideUpdate(ZONE, requester("k"), owner, RrType.TXT).allowed());
    }
    long micros = (threads.getCurrentThreadCpuTime() - began) / 10_000_000;
    assertTrue(micros < 100, micros + " µs per decision");
  }
}
