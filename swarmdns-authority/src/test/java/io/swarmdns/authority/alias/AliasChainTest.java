package io.swarmdns.authority.alias;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.steer.LuaScript;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.text.RdataText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests what the owner of `owner. ALIAS a.` serves. It currently has 192.0.2.9 and 2001:db8::9.
final class AliasChainTest {
  private static final DomainName OWNER = DomainName.parse("owner.");
  private static final DomainName A = DomainName.parse("a.");
  private static final DomainName B = DomainName.parse("b.");

  private final Map<DomainName, AliasStep> steps = new HashMap<>();

  private static Set<ByteString> rdata(String... addresses) {
    return Stream.of(addresses)
        .map(address -> ByteString.copyFrom(new Target(address).rdata()))
        .collect(Collectors.toSet());
  }

  private static SteeringPlan plan(String address) {
    return LuaScript.translate(RrType.A, "pickrandom({'192.0.2.1', '" + address + "'})", _ -> "");
  }

  private AliasChain.Result follow(Reach reach) {
    return new AliasChain(
            OWNER,
            name -> Optional.ofNullable(steps.get(name)),
            type -> List.of(new Target(type == RrType.A ? "192.0.2.9" : "2001:db8::9").rdata()))
        .follow(A, reach);
  }

  private void assertResult(Reach reach, String failure, String... addresses) {
    var result = follow(reach);
    assertEquals(
        List.of(addresses),
        result.addresses().stream()
            .map(rdata -> RdataText.of(rdata.length == 4 ? RrType.A : RrType.AAAA, rdata))
            .sorted()
            .toList());
    assertEquals(List.of(), result.plans());
    assertEquals(failure.isEmpty(), result.failure().isEmpty(), result.failure().toString());
    assertTrue(result.failure().orElse("").contains(failure), result.failure().toString());
  }

  @Test
  void nothingChangesUntilEveryNameHasBeenLookedUp() {
    steps.put(A, new AliasStep.Redirect(B, Reach.ANY));
    assertResult(Reach.ANY, "");
    steps.put(B, new AliasStep.Found(rdata("192.0.2.1"), List.of()));
    assertResult(Reach.ANY, "", "192.0.2.1");
  }

  @Test
  void anErrorKeepsTheLastAddressesOfItsType() {
    var errors = Map.of(RrType.AAAA, "SERVFAIL");
    steps.put(A, new AliasStep.Found(rdata("192.0.2.1"), List.of(), errors, Set.of(), 60));
    assertResult(Reach.ANY, "SERVFAIL", "192.0.2.1", "2001:db8::9");
    steps.put(A, new AliasStep.Found(rdata(), List.of(), errors, Set.of(), 60));
    assertResult(Reach.ANY, "SERVFAIL");
  }

  @Test
  void aTargetWithoutAnyAddressIsAFailure() {
    steps.put(A, new AliasStep.Found(rdata(), List.of()));
    assertResult(Reach.ANY, "a. has no A or AAAA record");
  }

  @Test
  void loopsAreRefusedInsideAndOutsideTheCluster() {
    steps.put(A, new AliasStep.Redirect(B, Reach.ANY));
    steps.put(B, new AliasStep.Redirect(A, Reach.ANY));
    assertResult(Reach.ANY, "owner. -> a. -> b. -> a.");
    steps.put(B, new AliasStep.Found(rdata("192.0.2.9"), List.of(), Map.of(), Set.of(OWNER), 60));
    assertResult(Reach.ANY, "leads back");
  }

  @Test
  void anAliasOfAScopedKeyAnywhereInTheChainYieldsOnlyPublicAddresses() {
    steps.put(A, new AliasStep.Redirect(B, Reach.ANY));
    steps.put(B, new AliasStep.Found(rdata("10.0.0.1", "192.0.2.1", "fd00::1"), List.of()));
    assertResult(Reach.ANY, "", "10.0.0.1", "192.0.2.1", "fd00::1");
    assertResult(Reach.PUBLIC_ONLY, "not public", "192.0.2.1");
    steps.put(A, new AliasStep.Redirect(B, Reach.PUBLIC_ONLY));
    assertResult(Reach.ANY, "not public", "192.0.2.1");
    steps.put(B, new AliasStep.Found(rdata(), List.of(plan("10.0.0.1"))));
    assertResult(Reach.ANY, "not public");
  }

  @Test
  void aSteeredTargetYieldsItsPlanAndTheAddressesOfTheOtherFamily() {
    steps.put(A, new AliasStep.Found(rdata("2001:db8::1"), List.of(plan("192.0.2.2"))));
    var plans = follow(Reach.PUBLIC_ONLY).plans();
    assertEquals(plan("192.0.2.2"), plans.getFirst());
    assertEquals(List.of(new Target("2001:db8::1")), plans.getLast().pools().getFirst().targets());
  }

  @Test
  void everyStepSurvivesTheCallToAnotherNode() {
    for (var step :
        List.of(
            new AliasStep.Redirect(B, Reach.PUBLIC_ONLY),
            new AliasStep.Found(rdata(), List.of()),
            new AliasStep.Found(rdata("2001:db8::1"), List.of(plan("192.0.2.2"))),
            new AliasStep.Hidden(ZoneId.parse("corp.example..office")),
            new AliasStep.Failed("no such name"))) {
      assertEquals(Optional.of(step), AliasTargetService.decode(AliasTargetService.encode(step)));
    }
  }
}
