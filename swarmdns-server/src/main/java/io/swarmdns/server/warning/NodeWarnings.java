package io.swarmdns.server.warning;

import io.swarmdns.authority.xfrin.UnconfirmedZone;
import io.swarmdns.cluster.status.BackupSummary;
import io.swarmdns.cluster.status.JournalSummary;
import io.swarmdns.cluster.status.NodeWarning;
import io.swarmdns.gossip.log.LogHealth;
import io.swarmdns.proto.MemoryReport;
import io.swarmdns.server.observe.NodeStatus;
import io.swarmdns.server.observe.SecondarySummary;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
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

  private NodeWarnings() {}

  public static Optional<NodeWarning> ofLog(LogHealth health) {
    return switch (health) {
      case LogHealth.Ok _, LogHealth.Removed _ -> Optional.empty();
      case LogHealth.Repaired(String what) ->
          Optional.of(
              new NodeWarning(
                  "repaired",
                  "the replicated log was damaged and has been repaired (" + truncate(what) + ")",
                  "Check the disk; this warning remains until the node is restarted"));
      case LogHealth.DiskShortage disk ->
          Optional.of(
              new NodeWarning(
                  "full",
                  "the disk is full: changes require "
                      + (disk.neededBytes() >> 20)
                      + " MiB of free space",
                  "Free some space on the disk of the data directory;"
                      + " the node then resumes automatically"));
      case LogHealth.Stopped(String reason) ->
          Optional.of(
              new NodeWarning(
                  "stopped",
                  "the replicated log has stopped (" + truncate(reason) + ")",
                  "Check the disk; the node reopens the log automatically"));
    };
  }

  /// The free disk space below which a node warns: 1 GiB by default, less on a small disk.
  ///
  /// @param reserveBytes the free space below which the node rejects changes
  public static long diskWarningBytes(long reserveBytes) {
    return DISK_WARNING_FACTOR * reserveBytes;
  }

  /// @param reserveBytes the free space below which the node rejects changes
  public static Optional<NodeWarning> ofDisk(
      Path dataDirectory, long freeBytes, long reserveBytes) {
    long warningBytes = diskWarningBytes(reserveBytes);
    long mebibytes = Math.ceilDiv(warningBytes, 1 << 20);
    return warnIf(
        freeBytes < warningBytes,
        "disk",
        "the disk has less than "
            + (mebibytes % 1024 == 0 ? mebibytes / 1024 + " GiB" : mebibytes + " MiB")
            + " of free space",
        "Free some space on the disk that holds " + dataDirectory);
  }

  /// @param leastBytes the lowest recent heap usage; higher readings may include garbage
  public static Optional<NodeWarning> ofHeap(long leastBytes, long maxBytes) {
    return warnIf(
        (double) leastBytes > HEAP_SHARE_MAX * (double) maxBytes,
        "heap",
        "the Java heap of " + (maxBytes >> 20) + " MiB is nearly full",
        "Raise -Xmx in SWARMDNS_JAVA_OPTS, and restart the node");
  }

  /// Returns the share of the memory limit that is left for new zone data.
  public static double memorySpareRatio(MemoryReport memory) {
    return (double) (memory.getFreeBytes() - memory.getCompactionBytes())
        / (double) memory.getLimitBytes();
  }

  public static Optional<NodeWarning> ofMemory(MemoryReport memory) {
    return warnIf(
        memorySpareRatio(memory) < MEMORY_SHARE_MIN,
        "memory",
        "the memory limit of "
            + (memory.getLimitBytes() >> 20)
            + " MiB is nearly reached, so imports and new zones may be rejected",
        "Raise the memory limit of the container or service, or delete zones");
  }

  /// @param expiries the expiry times by certificate use; cluster-wide certificates are ignored,
  ///   because they are not a problem of one node
  public static List<NodeWarning> ofCertificates(Map<String, Instant> expiries, Instant now) {
    var warnings = new ArrayList<NodeWarning>();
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
                new NodeWarning(
                    use,
                    "a TLS certificate for DNS or HTTP clients" + expiryText,
                    "Replace the certificate and private-key files configured under tls,"
                        + " doh, api or dyndns; the node reloads them automatically"));
        case "node" ->
            warnings.add(
                new NodeWarning(
                    use,
                    "the node's certificate" + expiryText,
                    "Automatic renewal requires a connection to a primary node: check the node's log"));
        default -> {}
      }
    });
    return warnings;
  }

  /// @param first the first few zones whose files were rejected
  public static Optional<NodeWarning> ofFiles(int refused, List<NodeStatus.FailedZone> first) {
    return first.stream()
        .findFirst()
        .map(zone ->
            new NodeWarning(
                "files",
                "the zone file of "
                    + zone.zone()
                    + andMore(refused)
                    + " was rejected ("
                    + truncate(zone.problem())
                    + ")",
                "Correct the file and reload the node; until then, the"
                    + " previous version of the zone is served, if there is one"));
  }

  /// Warns about secondary zones that cannot be refreshed from their primary servers. The warning
  /// names the zone that expires first.
  public static Optional<NodeWarning> ofPrimaries(List<UnconfirmedZone> zones, Instant now) {
    return zones.stream()
        .min(
            Comparator.comparing((UnconfirmedZone zone) -> zone.expiry().orElse(Instant.MAX))
                .thenComparing(UnconfirmedZone::zone))
        .map(zone ->
            new NodeWarning(
                "primaries",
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
                "Fix the primary server and run swarmctl zone refresh, or detach the"
                    + " zone from its primary server with swarmctl zone release"));
  }

  public static Optional<NodeWarning> ofSecondaries(SecondarySummary secondaries) {
    return warnIf(
            secondaries.zonesAhead() > 0,
            "secondaries-ahead",
            "a secondary server is ahead of this cluster on a zone"
                + andMore(secondaries.zonesAhead())
                + ", and does not transfer changes",
            "Find the zone with swarmctl secondary list. Then raise the zone's serial"
                + " above the secondary server's serial, or force a transfer on that server")
        .or(() -> ofLaggingSecondaries(secondaries));
  }

  private static Optional<NodeWarning> ofLaggingSecondaries(SecondarySummary secondaries) {
    return warnIf(
        secondaries.behind() > 0,
        "secondaries",
        "a secondary server"
            + andMore(secondaries.behind())
            + " has been out of date for more than a minute",
        "For details, run swarmctl secondary list");
  }

  /// @param failures the name of each failing ALIAS record, with the reason
  public static Optional<NodeWarning> ofAliases(List<String> failures) {
    return failures.stream()
        .findFirst()
        .map(first ->
            new NodeWarning(
                "alias",
                "cannot resolve the ALIAS record of " + first + andMore(failures.size()),
                "The name keeps its last addresses, or answers SERVFAIL if it has none. Check the target and alias.resolvers"));
  }

  public static Optional<NodeWarning> ofJournal(JournalSummary journal) {
    return warnIf(
        journal.lagMillis() > JOURNAL_LAG_MAX.toMillis(),
        "journal",
        "recent changes have not been backed up to another node or region",
        "The node's log shows which node cannot store them");
  }

  public static Optional<NodeWarning> ofBackups(BackupSummary backups) {
    return warnIf(
        backups.missingObjects() > 0,
        "vault",
        "some backups on the node are incomplete, and no other node has the missing parts",
        "Check them with swarmctl backup verify, and make a"
            + " new backup with swarmctl backup now");
  }

  private static Optional<NodeWarning> warnIf(
      boolean condition, String kind, String what, String advice) {
    return condition ? Optional.of(new NodeWarning(kind, what, advice)) : Optional.empty();
  }

  private static String andMore(long count) {
    return count > 1 ? " (and " + (count - 1) + " more)" : "";
  }

  private static String truncate(String text) {
    return text.length() <= QUOTED_MAX ? text : text.substring(0, QUOTED_MAX) + "...";
  }
}
