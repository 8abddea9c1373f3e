package io.swarmdns.admin.guard;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.admin.stats.AnswerUsage;
import io.swarmdns.admin.stats.NeededRecords;
import io.swarmdns.admin.stats.RRsetReferences;
import io.swarmdns.authority.guard.ChangeImpact;
import io.swarmdns.authority.state.GuardServices;
import io.swarmdns.authority.state.GuardServices.Assessment;
import io.swarmdns.authority.state.GuardServices.Inquiry;
import io.swarmdns.authority.state.GuardServices.Usage;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Examines the statistics and the other zones for one change, on behalf of a preview or the
/// guards. Blocks.
record ChangeAssessor(AdminContext context, NameLookups lookups) {
  Assessment assess(Inquiry inquiry, AnswerUsage statistics) throws InterruptedException {
    var zone = inquiry.protection().zone();
    var names = new ClusterNames(context, lookups, zone, inquiry.isReadable().or(this::isPublic));
    var references = new RRsetReferences(context, lookups::inAllZones);
    var broken =
        inquiry
            .findBroken()
            .apply(
                new GuardServices.OtherRecords(
                    names, policies -> spfReferrers(inquiry, references, policies)));
    var exempt =
        select(
            references.to(zone, inquiry.possibleChallenges()),
            all -> all.stream().anyMatch(ChangeAssessor::delegatesChallenge));
    exempt.addAll(
        select(
            references.to(zone, inquiry.reverted()),
            all -> all.stream().allMatch(inquiry.isRemoved())));
    var rrsets = new HashSet<>(inquiry.rrsets());
    broken.stream()
        .filter(effect -> !effect.getExempt())
        .map(ChangeImpact::usageKey)
        .forEach(rrsets::add);
    var usage =
        rrsets.isEmpty()
            ? Assessment.NONE.usage()
            : withNeeds(inquiry, references, statistics.read(rrsets));
    return new Assessment(
        usage,
        broken,
        exempt,
        Stream.concat(names.unavailable().stream(), references.limits().stream()).toList());
  }

  private Usage withNeeds(Inquiry inquiry, RRsetReferences references, Usage direct)
      throws InterruptedException {
    var protection = inquiry.protection();
    long sinceMillis = context.clock().millis() - protection.inUsePeriod().toMillis();
    var needed =
        new NeededRecords(
            context, references, sinceMillis, inquiry.isReadable(), inquiry.isRemoved().negate());
    return new Usage(needed.complete(protection.zone(), direct.byRRset()), direct.missingNodes());
  }

  private boolean isPublic(ZoneId zone) {
    return zone.isInDefaultView()
        && !ZoneVisibility.isPrivate(context.clusterSettings(), zone)
        && !context.served().isPrivate(zone);
  }

  private static boolean delegatesChallenge(NameReference reference) {
    return reference.getType().equals("CNAME")
        && ("." + reference.getOwner()).contains("._acme-challenge.");
  }

  private static Set<RRsetKey> select(
      Map<RRsetKey, List<NameReference>> references, Predicate<List<NameReference>> test) {
    return references.entrySet().stream()
        .filter(each -> test.test(each.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static List<NameReference> spfReferrers(
      Inquiry inquiry, RRsetReferences references, List<DomainName> policies) {
    var zone = inquiry.protection().zone();
    var rrsets =
        policies.stream()
            .filter(name -> name.isAtOrBelow(zone.origin()))
            .map(name -> RRsetKey.newBuilder().setOwner(name.toString()).setType("TXT").build())
            .toList();
    return references.to(zone, rrsets).values().stream()
        .flatMap(List::stream)
        .filter(each ->
            each.getZone().equals(zone.toString())
                || inquiry.isReadable().test(ZoneId.parse(each.getZone())))
        .filter(inquiry.isRemoved().negate())
        .toList();
  }
}
