package io.swarmdns.server.warning;

import io.swarmdns.authority.alias.AliasJob;
import io.swarmdns.authority.notify.SecondaryReply;
import io.swarmdns.authority.notify.SecondaryState;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.timed.jobs.TimedChangeJob;
import io.swarmdns.authority.xfrin.UnconfirmedZone;
import io.swarmdns.cluster.status.JournalSummary;
import io.swarmdns.proto.MemoryReport;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.server.metrics.SecondarySummary;
import io.swarmdns.server.status.NodeStatus;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.AddressText;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Pure functions that decide whether a condition of the node needs a warning, and build the
/// warning's text. A warning's text must not contain values that change with time, such as an age,
/// because every change of the text is gossiped.
public final class NodeWarnings {
  /// A certificate that expires within this time causes a warning. Renewal normally happens much
  /// earlier.
  private static final Duration CERTIFICATE_VALIDITY_MIN = Duration.ofDays(5);

  /// A node warns when its free disk space falls below this multiple of the disk reserve. The
  /// reserve is the free space below which the node rejects changes.
  private static final int DISK_WARNING_FACTOR = 4;

  private static final double HEAP_SHARE_MAX = 0.85;

  /// A node warns when less than this share of its memory limit is left for new zone data.
  private static final double MEMORY_SHARE_MIN = 0.1;

  private static final Duration JOURNAL_LAG_MAX = Duration.ofSeconds(30);

  /// The maximum number of characters that a warning quotes from a file or from another server.
  private static final int QUOTED_MAX = 300;

  private static final int TIMED_ZONES_MAX = 3;

  private NodeWarnings() {}

  public static Optional<Problem> ofLog(int group, LogHealth health) {
    var log = group == 0 ? "the replicated log" : "the log of placement group " + group;
    return switch (health) {
      case LogHealth.Ok _, LogHealth.Removed _ -> Optional.empty();
      case LogHealth.Repaired(String what) ->
          Optional.of(
              new Problem(
                      ProblemKind.REPAIRED,
                      log + " was damaged and has been repaired (" + truncate(what) + ")")
                  .about("group " + group));
      case LogHealth.DiskShortage disk ->
          Optional.of(
              new Problem(
                  ProblemKind.DISK_FULL,
                  "the disk is full: changes require "
                      + (disk.neededBytes() >> 20)
                      + " MiB of free space"));
      case LogHealth.Halted(long index, String reason) ->
          Optional.of(
              new Problem(
                      ProblemKind.ENTRY_FAILED,
                      "a software defect has stopped " + log + ": " + reason,
                      remedyForDefect(group, index))
                  .about("group " + group));
      case LogHealth.Stopped(String reason) ->
          Optional.of(
              new Problem(ProblemKind.STOPPED, log + " has stopped (" + truncate(reason) + ")")
                  .about("group " + group));
    };
  }

  private static Remedy remedyForDefect(int group, long index) {
    var command =
        group == 0
            ? ShellCommand.of("swarmdnsd recover --cut-before", index)
            : GroupQuorum.cutCommand(group, "NODE", index);
    return Remedy.of(
        "Queries are still answered. Restart the node; if the entry fails again, install a fixed release, which loses nothing. If no node can apply the entry, the last resort is: ",
        command);
  }

  /// The free disk space below which a node warns: 1 GiB by default, less on a small disk.
  ///
  /// @param reserveBytes the free space below which the node rejects changes
  public static long diskWarningBytes(long reserveBytes) {
    return DISK_WARNING_FACTOR * reserveBytes;
  }

  /// @param reserveBytes the free space below which the node rejects changes
  public static Optional<Problem> ofDisk(Path dataDirectory, long freeBytes, long reserveBytes) {
    long warningBytes = diskWarningBytes(reserveBytes);
    long mebibytes = Math.ceilDiv(warningBytes, 1 << 20);
    return warnIf(
        freeBytes < warningBytes,
        new Problem(
            ProblemKind.DISK,
            "the disk has less than "
                + (mebibytes % 1024 == 0 ? mebibytes / 1024 + " GiB" : mebibytes + " MiB")
                + " of free space",
            "Free some space on the disk that holds " + dataDirectory));
  }

  /// @param leastBytes the lowest recent heap usage; higher readings may include garbage
  public static Optional<Problem> ofHeap(long leastBytes, long maxBytes) {
    return warnIf(
        (double) leastBytes > HEAP_SHARE_MAX * (double) maxBytes,
        new Problem(
            ProblemKind.HEAP, "the Java heap of " + (maxBytes >> 20) + " MiB is nearly full"));
  }

  /// Returns the share of the memory limit that is left for new zone data.
  public static double memorySpareRatio(MemoryReport memory) {
    return (double) (memory.getFreeBytes() - memory.getCompactionBytes())
        / (double) memory.getLimitBytes();
  }

  public static Optional<Problem> ofMemory(MemoryReport memory) {
    return warnIf(
        memorySpareRatio(memory) < MEMORY_SHARE_MIN,
        new Problem(
            ProblemKind.MEMORY,
            "the memory limit of "
                + (memory.getLimitBytes() >> 20)
                + " MiB is nearly reached, so imports and new zones may be rejected"));
  }

  /// @param expiries the expiry times by certificate use; cluster-wide certificates are ignored,
  ///   because they are not a problem of one node
  public static List<Problem> ofCertificates(Map<String, Instant> expiries, Instant now) {
    var warnings = new ArrayList<Problem>();
    expiries.forEach((use, end) -> {
      if (end.isAfter(now.plus(CERTIFICATE_VALIDITY_MIN))) {
        return;
      }
      var expiryText =
          (end.isBefore(now) ? " expired at " : " expires at ")
              + end.truncatedTo(ChronoUnit.SECONDS);
      switch (use) {
        case "tls" ->
            warnings.add(
                new Problem(
                    ProblemKind.TLS, "a TLS certificate for DNS or HTTP clients" + expiryText));
        case "node" ->
            warnings.add(new Problem(ProblemKind.NODE, "the node's certificate" + expiryText));
        default -> {}
      }
    });
    return warnings;
  }

  /// @param first the first few zones whose files were rejected
  public static Optional<Problem> ofFiles(int refused, List<NodeStatus.FailedZone> first) {
    return first.stream()
        .findFirst()
        .map(zone ->
            new Problem(
                    ProblemKind.FILES,
                    "the zone file of "
                        + zone.zone()
                        + andMore(refused)
                        + " was rejected ("
                        + truncate(zone.problem())
                        + ")")
                .about("zone " + zone.zone()));
  }

  /// Warns about secondary zones that cannot be refreshed from their primary servers. The warning
  /// names the zone that expires first.
  public static Optional<Problem> ofPrimaries(List<UnconfirmedZone> zones, Instant now) {
    return zones.stream()
        .min(
            Comparator.comparing((UnconfirmedZone zone) -> zone.expiry().orElse(Instant.MAX))
                .thenComparing(UnconfirmedZone::zone))
        .map(zone ->
            new Problem(
                    ProblemKind.PRIMARIES,
                    "cannot refresh zone "
                        + (zone.zone() + andMore(zones.size()))
                        + " from any primary server ("
                        + truncate(zone.reason())
                        + "); the zone "
                        + zone.expiry()
                            .map(end ->
                                (end.isBefore(now) ? "expired at " : "expires at ")
                                    + end.truncatedTo(ChronoUnit.SECONDS))
                            .orElse("has not been transferred yet"),
                    remedyForPrimaries(zone.zone()))
                .about("zone " + zone.zone()));
  }

  private static Remedy remedyForPrimaries(ZoneId zone) {
    return Remedy.of(
        "Fix the primary server and run ",
        ShellCommand.of("swarmctl zone refresh", zone),
        ", or detach the zone from its primary server with ",
        ShellCommand.of("swarmctl zone release", zone));
  }

  public static Optional<Problem> ofSecondaries(SecondarySummary secondaries) {
    return warnIf(
            secondaries.zonesAhead() > 0,
            new Problem(
                ProblemKind.SECONDARIES_AHEAD,
                "a secondary server is ahead of this cluster on a zone"
                    + andMore(secondaries.zonesAhead())
                    + ", and does not transfer changes"))
        .or(() -> ofLaggingSecondaries(secondaries));
  }

  private static Optional<Problem> ofLaggingSecondaries(SecondarySummary secondaries) {
    return secondaries
        .firstBehind()
        .map(first ->
            new Problem(
                    ProblemKind.SECONDARIES,
                    "secondary server "
                        + first.server().address()
                        + andMore(secondaries.behind())
                        + " has been out of date for more than a minute on zone "
                        + (first.examples().getFirst() + andMore(first.zonesBehind()))
                        + ": it "
                        + (first.problem().isEmpty()
                            ? "has not transferred the zone"
                            : truncate(first.problem())),
                    remedyForSecondary(first))
                .about("server " + first.server().address()));
  }

  private static Remedy remedyForSecondary(SecondaryState state) {
    return state
        .refusal()
        .map(refusal ->
            Remedy.of(
                "To fix this, ",
                SecondaryReply.NotifyRefused.remedy(AddressText.of(refusal.source()))))
        .orElseGet(() -> Remedy.of(ProblemKind.SECONDARIES.remedy()));
  }

  public static Optional<Problem> ofAliases(List<AliasJob.Failure> failures) {
    return failures.stream()
        .findFirst()
        .map(first ->
            new Problem(
                    ProblemKind.ALIAS,
                    "cannot resolve the ALIAS record of "
                        + first.description()
                        + andMore(failures.size()))
                .about("record " + first.owner()));
  }

  public static Optional<Problem> ofSteering(List<String> problems) {
    return problems.stream()
        .findFirst()
        .map(first ->
            new Problem(
                ProblemKind.STEERING,
                first,
                "Until then, the name keeps its last targets (such problems: "
                    + problems.size()
                    + ")"));
  }

  /// Returns one warning for each of the first few zones, so that a reader who is limited to some
  /// zones usually sees the problems of these zones.
  public static List<Problem> ofTimedChanges(List<TimedChangeJob.Stop> problems) {
    var byZone = new LinkedHashMap<ZoneId, List<String>>();
    problems.forEach(
        it -> byZone.computeIfAbsent(it.zone(), _ -> new ArrayList<>()).add(it.text()));
    var warnings = new ArrayList<Problem>();
    byZone.forEach((zone, texts) -> {
      if (warnings.size() < TIMED_ZONES_MAX) {
        var text = truncate(texts.getFirst()) + andMore(texts.size());
        warnings.add(new Problem(ProblemKind.TIMED_CHANGE, text).about("zone " + zone));
      }
    });
    if (byZone.size() > TIMED_ZONES_MAX) {
      warnings.add(
          new Problem(
              ProblemKind.TIMED_CHANGE,
              "timed changes of further zones have stopped, or will stop"));
    }
    return warnings;
  }

  public static Optional<Problem> ofJournal(JournalSummary journal) {
    return warnIf(
        journal.lagMillis() > JOURNAL_LAG_MAX.toMillis(),
        new Problem(
            ProblemKind.JOURNAL,
            "recent changes have not been backed up to another node or region"));
  }

  private static Optional<Problem> warnIf(boolean condition, Problem warning) {
    return condition ? Optional.of(warning) : Optional.empty();
  }

  private static String andMore(long count) {
    return count > 1 ? " (and " + (count - 1) + " more)" : "";
  }

  private static String truncate(String text) {
    return text.length() <= QUOTED_MAX ? text : text.substring(0, QUOTED_MAX) + "...";
  }
}
