package io.swarmdns.admin.finding.guard;

import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.stats.AnswerUsage;
import io.swarmdns.authority.state.GuardServices.Assessment;
import io.swarmdns.authority.state.GuardServices.ExaminedNames;
import io.swarmdns.authority.state.GuardServices.Inquiry;
import io.swarmdns.authority.state.GuardServices.Review;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import java.util.List;
import java.util.function.Predicate;

/// Examines one request with the statistics and the stored zones. Blocks; not thread-safe.
public final class PlanReview implements Review {
  private final StoredNames stored;
  private final ChangeAssessor assessor;
  private final LostTargets lostTargets;
  private final PlannedZones plan;
  private final Predicate<ZoneId> isReadable;

  /// @param isReadable selects the zones whose records the author may read
  public PlanReview(StoredNames stored, PlannedZones plan, Predicate<ZoneId> isReadable) {
    this.stored = stored;
    this.plan = plan;
    this.isReadable = isReadable;
    assessor = new ChangeAssessor(stored, plan, isReadable);
    lostTargets = new LostTargets(stored, plan);
  }

  /// Finds nothing after the deadline of the stored names.
  @Override
  public Assessment assess(Inquiry inquiry) throws InterruptedException {
    return stored.isExpired()
        ? Assessment.NONE
        : assessor.assessWithGaps(
            inquiry, new AnswerUsage(stored.context(), inquiry.protection().zone()));
  }

  @Override
  public List<NameReference> lostTargets(ZoneId zone, List<RRsetChange> changes, long sinceMillis) {
    return lostTargets.of(zone, changes, sinceMillis);
  }

  @Override
  public List<TextProblem> harm(GuardedAuthor author) {
    var checks = new HarmChecks(stored, plan, author, isReadable);
    return plan.zones().stream().flatMap(zone -> checks.of(zone).stream()).toList();
  }

  @Override
  public ExaminedNames examinedNames() {
    return stored.examined();
  }
}
