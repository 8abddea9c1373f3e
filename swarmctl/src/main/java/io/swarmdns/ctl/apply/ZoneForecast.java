package io.swarmdns.ctl.apply;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.ZoneFilePlan;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.system.Plural;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The results that the previews of zone files predict for a whole run.
record ZoneForecast(List<ZoneFilePlan> plans) {
  private static final int NAMED_MAX = 5;

  /// Without settings files, only a zone's file or `--private` can make a new zone private.
  void reportPublicZones(CommandSession session) {
    for (var file : plans) {
      var summary = file.plan().summary();
      if (summary.getZoneIsNew() && !file.createsPrivateZone() && !session.isJson()) {
        session.note(
            "the new zone %s is %s  [WIDENS ACCESS]"
                .formatted(
                    summary.getOrigin(),
                    summary.getOverlay() ? "as public as its base zone" : "public"));
      }
    }
  }

  /// Describes the imports that a guard will refuse, if any.
  Optional<String> refusals() {
    return zones(file -> file.plan().exitCode() == ExitCode.REFUSED)
        .map(zones -> "a guard would refuse the changes of " + zones);
  }

  /// Describes the zones that will still differ from their files, if any.
  Optional<String> contradictions() {
    return zones(file -> file.plan().summary().getContradictedRrsets() > 0)
        .map(zones ->
            "dynamic RRsets contradict the files of "
                + zones
                + "; remove these RRsets from the files, or let the files win with --overwrite-dynamic")
        .or(this::deferrals);
  }

  private Optional<String> deferrals() {
    return zones(file -> file.plan().summary().getDeferredRrsets() > 0)
        .map(zones ->
            "timed changes defer parts of the files of "
                + zones
                + "; repeat the command after they have ended, or see swarmctl change list");
  }

  private Optional<String> zones(Predicate<ZoneFilePlan> test) {
    var all = plans.stream().filter(test).map(file -> file.plan().summary().getOrigin()).toList();
    var named = all.subList(0, Math.min(all.size(), NAMED_MAX));
    return Optional.of(
            String.join(", ", named)
                + (all.size() > NAMED_MAX
                    ? " and " + Plural.of(all.size() - NAMED_MAX, "more zone")
                    : ""))
        .filter(_ -> !all.isEmpty());
  }

  /// Repeats the previews after a prompt, which may have waited for a long time.
  ///
  /// @throws CommandFailure if an import would now make other changes
  void requireCurrent(CommandSession session) throws InterruptedException {
    for (var file : plans) {
      var digest = file.plan().summary().getDigest();
      if (!digest.isEmpty() && !digest.equals(file.currentDigest(session))) {
        throw CommandFailure.refused(
            "zone "
                + file.header().getOrigin()
                + " has changed since the preview; nothing was changed, so repeat the command");
      }
    }
  }
}
