package io.swarmdns.admin.stats;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.HistoryAccess;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.cluster.stats.Resolution;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.system.text.DurationParser;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The zone and the period of a request for statistics, and the part of the zone's past that the
/// caller may see.
///
/// @param zone empty for the whole cluster
/// @param history the visible history of the zone, newest first
/// @param notBeforeMillis the end of the hidden past, in which the zone was private or may have
///   belonged to another customer; 0 if there is none
record StatisticsScope(
    Optional<ZoneId> zone,
    long sinceMillis,
    long untilMillis,
    List<HistoryRecord> history,
    long notBeforeMillis) {
  private static final Duration DEFAULT_PERIOD = Duration.ofDays(1);

  /// @throws io.grpc.StatusRuntimeException unless the caller's scope covers the zone
  static StatisticsScope of(AdminContext context, Actor actor, String origin, String period) {
    long nowMillis = context.clock().millis();
    long sinceMillis = nowMillis - period(period).toMillis();
    if (origin.isEmpty()) {
      requireUnrestricted(actor, "the statistics of the whole cluster");
      return new StatisticsScope(Optional.empty(), sinceMillis, nowMillis, List.of(), 0);
    }
    var zone = Arguments.zone(origin);
    if (!actor.scope().allows(zone)) {
      throw Arguments.denied(
          actor.author() + " is not allowed to read the statistics of zone " + zone);
    }
    requireZone(context, zone);
    var access = HistoryAccess.ofCaller(context.clusterSettings());
    var state = heldState(context, zone);
    var visible = state.flatMap(it -> access.history(it, zone)).orElse(List.of());
    // Before the history starts, the name may have belonged to another customer.
    boolean isAllVisible =
        access.equals(HistoryAccess.ALL) || (visible.isEmpty() && context.state().isFromFile(zone));
    long visibleSinceMillis = visible.isEmpty() ? nowMillis : visible.getLast().getTimeMillis();
    boolean hasHiddenRecords =
        state
            .flatMap(it -> it.history(zone))
            .filter(all -> all.size() > visible.size())
            .isPresent();
    long notBeforeMillis =
        hasHiddenRecords
            ? visibleSinceMillis
            : isAllVisible ? 0 : Math.min(visibleSinceMillis, access.createdMillis());
    return new StatisticsScope(Optional.of(zone), sinceMillis, nowMillis, visible, notBeforeMillis);
  }

  static void requireUnrestricted(Actor actor, String subject) {
    if (!actor.scope().all()) {
      throw Arguments.denied(
          "%s require a credential for all zones, but %s is restricted to some"
              .formatted(subject, actor.author()));
    }
  }

  static void requireZone(AdminContext context, ZoneId zone) {
    if (!context.locator().isKnown(zone)) {
      throw Arguments.notFound("zone " + zone + " not found; see swarmctl zone list");
    }
  }

  static Optional<GroupState> heldState(AdminContext context, ZoneId zone) {
    return context
        .groups()
        .apply(context.locator().groupOf(zone).orElse(0))
        .map(GroupContext::state);
  }

  /// A number without a unit is rejected, because "unused for 90" must not mean 90 seconds.
  private static Duration period(String text) {
    if (text.isEmpty()) {
      return DEFAULT_PERIOD;
    }
    try {
      return DurationParser.parseWithUnit(
          text.equalsIgnoreCase("1y") ? "365d" : text, Duration.ofSeconds(1), Resolution.RETENTION);
    } catch (IllegalArgumentException _) {
      throw Arguments.invalid(
          "'%s' is not a valid period: use a number with the unit s, m (minutes), h, d or w, up to %dd"
              .formatted(Arguments.printable(text), Resolution.RETENTION.toDays()));
    }
  }

  String origin() {
    return zone.map(ZoneId::toString).orElse("");
  }
}
