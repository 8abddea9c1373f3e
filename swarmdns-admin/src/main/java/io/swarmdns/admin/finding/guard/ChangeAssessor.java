package io.swarmdns.admin.finding.guard;

import io.swarmdns.admin.finding.NewFindings;
import io.swarmdns.admin.lookup.PlannedReferences;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.stats.AnswerUsage;
import io.swarmdns.admin.stats.NeededRecords;
import io.swarmdns.admin.stats.RRsetReferences;
import io.swarmdns.authority.guard.ChangeImpact;
import io.swarmdns.authority.state.GuardServices.Assessment;
import io.swarmdns.authority.state.GuardServices.Inquiry;
import io.swarmdns.authority.state.GuardServices.Usage;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Examines the statistics and the other zones for the zones of one request, on behalf of a preview
/// or the guards. Blocks; not thread-safe.
final class ChangeAssessor {
  private final AdminContext context;
  private final StoredNames stored;
  private final PlannedZones plan;
  private final Predicate<ZoneId> isReadable;
  private final PlannedReferences planned;
  private final NewFindings findings;

  /// @param isReadable selects the zones whose records the author may read
  ChangeAssessor(StoredNames stored, PlannedZones plan, Predicate<ZoneId> isReadable) {
    this.stored = stored;
    this.plan = plan;
    this.isReadable = isReadable;
    context = stored.context();
    planned = new PlannedReferences(stored, plan);
    findings = new NewFindings(stored, plan, planned, isReadable);
  }

  Assessment assess(Inquiry inquiry, AnswerUsage statistics) throws InterruptedException {
    var zone = inquiry.protection().zone();
    var limits = new LinkedHashSet<String>();
    var broken = new ArrayList<>(inquiry.hiddenHosts());
    if (!inquiry.suspects().isEmpty()) {
      inquiry.suspects().forEach(change -> stored.examined().lookedUp().add(change.owner()));
      var changed = plan.find(inquiry.changed()).orElseThrow();
      broken.addAll(new BrokenAnswers(findings, changed, limits).find(inquiry.suspects()));
    }

    var references = new RRsetReferences(context, planned::search);
    var exempt =
        select(
            references.to(zone, inquiry.possibleChallenges()),
            all -> all.stream().anyMatch(ChangeAssessor::delegatesChallenge));
    exempt.addAll(select(references.to(zone, inquiry.recentAdditions()), List::isEmpty));

    var rrsets = new HashSet<>(inquiry.rrsets());
    broken.stream()
        .filter(effect -> !effect.getExempt())
        .map(ChangeImpact::usageKey)
        .forEach(rrsets::add);
    var usage =
        rrsets.isEmpty()
            ? Assessment.NONE.usage()
            : withNeeds(inquiry, references, statistics.read(rrsets));
    limits.addAll(references.limits());
    return new Assessment(usage, broken, exempt, List.copyOf(limits));
  }

  private Usage withNeeds(Inquiry inquiry, RRsetReferences references, Usage direct)
      throws InterruptedException {
    var protection = inquiry.protection();
    long sinceMillis = context.clock().millis() - protection.inUsePeriod().toMillis();
    var needed = new NeededRecords(context, references, sinceMillis, isReadable);
    return new Usage(needed.complete(protection.zone(), direct.byRRset()), direct.missingNodes());
  }

  /// Whether the request removes a stored reference.
  boolean isRemoved(NameReference reference) {
    return planned.isRemoved(reference);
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

  /// Like [#assess], with the gaps of the statistics among the limits, as the guards report them.
  Assessment assessWithGaps(Inquiry inquiry, AnswerUsage statistics) throws InterruptedException {
    var found = assess(inquiry, statistics);
    var limits = new ArrayList<>(found.limits());
    if (!found.exempt().containsAll(found.usage().byRRset().keySet())) {
      limits.addAll(statistics.gaps(inquiry.protection().inUsePeriod()));
    }
    return new Assessment(found.usage(), found.broken(), found.exempt(), limits);
  }
}
