package io.swarmdns.authority.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.catalog.CatalogContent.Member;
import io.swarmdns.authority.catalog.CatalogPlan.LocalState;
import io.swarmdns.authority.catalog.CatalogPlan.Step;
import io.swarmdns.proto.CatalogTemplate;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests which changes [CatalogPlan] derives from a catalog's member list and the existing zones.
class CatalogPlanTest {
  private static final ZoneId CATALOG = ZoneId.ofOrigin("catalog.example");
  private static final String OTHER = "other.example.";
  private static final ZoneId ZONE = ZoneId.ofOrigin("one.example");

  private final Map<ZoneId, PrimarySource> sources = new HashMap<>();
  private final Set<ZoneId> zones = new HashSet<>();
  private final Map<String, CatalogTemplate> templates = new HashMap<>();
  private int removalsAllowed;

  private static Member member(String zone, String id) {
    return new Member(ZoneId.ofOrigin(zone), id, List.of(), Optional.empty());
  }

  private CatalogPlan plan(Member... members) {
    return plan(List.of(members));
  }

  private CatalogPlan plan(List<Member> members) {
    var own =
        sources.entrySet().stream()
            .filter(each -> each.getValue().getMember().getCatalog().equals(CATALOG.toString()))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    return CatalogPlan.of(
        members.stream().collect(Collectors.toMap(Member::zone, member -> member)),
        new MemberZoneConfig(
            CATALOG,
            PrimarySource.newBuilder().addAddresses("192.0.2.1:53").setKey("key.").build(),
            templates,
            _ -> 3),
        new LocalState(
            own,
            own.size(),
            zone -> Optional.ofNullable(sources.get(zone)),
            zones::contains,
            Set.of(CATALOG.toString(), OTHER)::contains,
            removalsAllowed));
  }

  /// Applies the plan's steps, as the cluster would.
  private void apply(CatalogPlan plan) {
    for (var step : plan.steps()) {
      assertEquals(step.before(), Optional.ofNullable(sources.put(step.zone(), step.after())));
      zones.add(step.zone());
    }
  }

  private PrimarySource only(CatalogPlan plan) {
    assertEquals(1, plan.steps().size(), plan::toString);
    return plan.steps().getFirst().after();
  }

  @Test
  void aNewMemberComesFromTheCatalogsPrimaries() {
    var source = only(plan(member("one.example", "a")));
    assertEquals(List.of("192.0.2.1:53"), source.getAddressesList());
    assertEquals("key.", source.getKey());
    assertEquals(3, source.getGroup());
    assertEquals("a", source.getMember().getId());
  }

  @Test
  void anUnchangedCatalogNeedsNoSteps() {
    apply(plan(member("one.example", "a"), member("two.example", "b")));
    assertEquals(List.of(), plan(member("one.example", "a"), member("two.example", "b")).steps());
  }

  @Test
  void aTemplateWithOnlyAPolicyDoesNotHideTheServersOfAnotherGroup() {
    templates.put("signed", CatalogTemplate.newBuilder().setSigningPolicy("strong").build());
    templates.put("known", CatalogTemplate.newBuilder().addAddresses("192.0.2.9:53").build());
    for (var groups : List.of(List.of("signed", "known"), List.of("known", "signed"))) {
      var source = only(plan(new Member(ZONE, "a", groups, Optional.empty())));
      assertEquals(List.of("192.0.2.9:53"), source.getAddressesList());
      assertEquals("strong", source.getMember().getSigningPolicy());
    }
  }

  @Test
  void theFirstKnownGroupSelectsTheTemplate() {
    templates.put(
        "known", CatalogTemplate.newBuilder().addAddresses("192.0.2.9:53").setGroup(0).build());
    var grouped = new Member(ZONE, "a", List.of("theirs", "known"), Optional.empty());
    var source = only(plan(grouped));
    assertEquals(List.of("192.0.2.9:53"), source.getAddressesList());
    assertEquals(
        "", source.getKey(), "the catalog's TSIG key must not be used for a template's servers");
    assertEquals(0, source.getGroup());
    apply(plan(grouped));
    templates.clear();
    var next = only(plan(grouped));
    assertEquals(List.of("192.0.2.1:53"), next.getAddressesList());
    assertEquals(2, next.getGiven(), "a new primary server has unrelated serials");
  }

  @Test
  void aTemplateDeterminesTlsAuthentication() {
    var trust = PrimarySource.Trust.newBuilder().setName("ns9.example.net").build();
    var plain = CatalogTemplate.newBuilder().addAddresses("192.0.2.9:853");
    var grouped = new Member(ZONE, "a", List.of("known"), Optional.empty());
    templates.put("known", plain.setTrust(trust).build());
    assertEquals(trust, only(plan(grouped)).getTrust());
    templates.put("known", plain.clearTrust().build());
    assertFalse(only(plan(grouped)).hasTrust());
  }

  @Test
  void anUnlistedMemberIsRemovedOnce() {
    apply(plan(member("one.example", "a")));
    var former = plan();
    assertTrue(only(former).getMember().getLeaving());
    apply(former);
    assertEquals(List.of(), plan().steps());
  }

  @Test
  void aChangedLabelResetsTheMember() {
    apply(plan(member("one.example", "a")));
    var source = only(plan(member("one.example", "b")));
    assertTrue(source.getMember().getLeaving() && source.getMember().getReturning());
    apply(plan(member("one.example", "b")));
    assertEquals(
        List.of(), plan(member("one.example", "b")).steps(), "the reset is already in progress");
    assertTrue(!only(plan()).getMember().getReturning(), "an unlisted member is not recreated");
  }

  @Test
  void aMemberRelistedBeforeDeletionIsReset() {
    apply(plan(member("one.example", "a")));
    apply(plan());
    assertTrue(only(plan(member("one.example", "a"))).getMember().getReturning());
  }

  @Test
  void zonesOfOtherSourcesAreNotChanged() {
    zones.add(ZONE);
    assertEquals(1, plan(member("one.example", "a")).warningCount());
    sources.put(ZONE, PrimarySource.newBuilder().addAddresses("192.0.2.7:53").build());
    assertEquals(1, plan(member("one.example", "a")).warningCount());
    assertEquals(List.of(), plan(member("one.example", "a")).steps());
    assertEquals(List.of(), plan().steps());
  }

  private void addForeignMember(String id, String heir) {
    var source = PrimarySource.newBuilder().addAddresses("192.0.2.1:53").setKey("key.").setAsked(5);
    source.getMemberBuilder().setCatalog(OTHER).setId(id).setHeir(heir);
    sources.put(ZONE, source.build());
    zones.add(ZONE);
  }

  @Test
  void changeOfOwnershipMigratesAMember() {
    addForeignMember("a", "");
    assertEquals(List.of(), plan(member("one.example", "a")).steps());
    addForeignMember("a", CATALOG.toString());
    var same = only(plan(member("one.example", "a")));
    assertEquals(CATALOG.toString(), same.getMember().getCatalog());
    assertTrue(!same.getMember().getLeaving());
    var anew = only(plan(member("one.example", "b")));
    assertEquals(CATALOG.toString(), anew.getMember().getCatalog());
    assertTrue(anew.getMember().getReturning());
  }

  @Test
  void thePreviousOwnerDoesNotWarnAfterMigration() {
    addForeignMember("a", "");
    var handedOver = new Member(ZONE, "a", List.of(), Optional.of(ZoneId.ofOrigin(OTHER)));
    assertEquals(0, plan(handedOver).warningCount());
  }

  private static List<Member> members(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> member("n" + i + ".example", "n" + i)).toList();
  }

  @Test
  void massRemovalRequiresConfirmation() {
    apply(plan(members(0, 200)));
    assertEquals(20, plan(members(20, 200)).steps().size());
    var tooMany = plan(members(21, 201));
    assertEquals(21, tooMany.removalsWaiting());
    assertEquals(
        List.of(ZoneId.ofOrigin("n200.example")),
        tooMany.steps().stream().map(Step::zone).toList(),
        "new members are added while removals await confirmation");
    removalsAllowed = 21;
    assertEquals(21, plan(members(21, 200)).steps().size());
  }

  @Test
  void tenRemovalsNeedNoConfirmation() {
    apply(plan(members(0, 12)));
    assertEquals(10, plan(members(10, 12)).steps().size());
    assertEquals(11, plan(members(11, 12)).removalsWaiting());
  }
}
