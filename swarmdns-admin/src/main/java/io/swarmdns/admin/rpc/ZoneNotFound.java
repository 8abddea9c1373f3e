package io.swarmdns.admin.rpc;

import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Nearest;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Builds the error for a zone that does not exist. The cause is usually a typo, so the error
/// suggests a similar zone name if there is one.
public final class ZoneNotFound {
  private static final String LIST_ADVICE = "see swarmctl zone list";

  /// Rate-limits the suggestions of similar names: comparing one zone name is charged as this many
  /// nanoseconds. The charge is about twenty times the actual cost, because a program may request
  /// thousands of missing zones in a cluster with thousands of zones.
  private static final long NANOS_PER_NAME = 30_000;

  /// No names are suggested while the accumulated time charge exceeds this value.
  private static final long DEBT_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  private static long debtEndNanos = System.nanoTime();

  private ZoneNotFound() {}

  public static StatusRuntimeException failure(ZoneLocator locator, ZoneId zone) {
    return Arguments.notFound(
        "zone " + zone + " not found; " + suggestion(locator, zone).orElse(LIST_ADVICE));
  }

  /// If an edit was rejected because its zone does not exist, adds a similar zone name to the
  /// rejection as advice.
  public static Refused withSuggestion(ZoneLocator locator, Refused refused) {
    if (refused.getKind() != Refused.Kind.NO_SUCH_ZONE || refused.getProblemsCount() == 0) {
      return refused;
    }
    var advice = suggestion(locator, ZoneId.parse(refused.getOrigin()));
    var problem = refused.getProblems(0).toBuilder().setAdvice(advice.orElse(LIST_ADVICE));
    return refused.toBuilder().setProblems(0, problem).build();
  }

  private static Optional<String> suggestion(ZoneLocator locator, ZoneId zone) {
    if (Caller.current() instanceof Caller.KeyHolder) {
      // Do not reveal zone names to API keys: the zone may belong to another customer.
      return Optional.empty();
    }
    if (!zone.isInDefaultView() && locator.settings().get().get(Kind.VIEW, zone.view()).isEmpty()) {
      return Optional.of("view " + zone.view() + " does not exist; see swarmctl view list");
    }
    var zones =
        namesWithinBudget(locator).stream().filter(ZoneVisibility.ofCaller(locator)).toList();
    // Never suggest the public zone instead of a zone in a view.
    if (!zone.isInDefaultView() && zones.contains(ZoneId.of(zone.origin()))) {
      return Optional.of(
          "the view has no zone of its own; create one with: swarmctl zone create %s --overlay"
              .formatted(ShellCommand.word(zone)));
    }
    var typed = zone.origin().toString();
    var names =
        zones.stream()
            .filter(other -> other.view().equals(zone.view()))
            .map(other -> other.origin().toString())
            .filter(name -> Math.abs(name.length() - typed.length()) <= 2)
            .toList();
    return zones.stream()
        .filter(other -> other.origin().equals(zone.origin()))
        .findFirst()
        .or(() -> Nearest.to(typed, names).map(name -> zone.withOrigin(DomainName.parse(name))))
        .map(other -> "did you mean " + other + "?");
  }

  /// Returns all zone names, or an empty list if the rate limit for suggestions is exceeded.
  private static synchronized List<ZoneId> namesWithinBudget(ZoneLocator locator) {
    long now = System.nanoTime();
    long owed = Math.max(0, debtEndNanos - now);
    if (owed > DEBT_NANOS_MAX) {
      return List.of();
    }
    var names = locator.names().toList();
    debtEndNanos = now + owed + NANOS_PER_NAME * names.size();
    return names;
  }
}
