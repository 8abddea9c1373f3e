package io.swarmdns.server.warning;

import io.swarmdns.authority.xfrin.UnconfirmedZone;
import io.swarmdns.cluster.status.BackupSummary;
import io.swarmdns.cluster.status.JournalSummary;
import io.swarmdns.cluster.status.NodeWarning;
import io.swarmdns.gossip.log.LogHealth;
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

/// Which facts about a node are trouble, and in which words. These stay the same while time passes,
/// since each change is gossiped. Pure.
public final class NodeWarnings {
  /// Certificates are renewed long before; this late, something is wrong.
  private static final Duration CERTIFICATE_VALIDITY_MIN = Duration.ofDays(5);

  /// The disk warning begins at this multiple of the free space that changes need.
  private static final int DISK_WARNING_FACTOR = 4;

  private static final double HEAP_SHARE_MAX = 0.85;
  private static final Duration JOURNAL_LAG_MAX = Duration.ofSeconds(30);

  /// Of what files and other servers say.
  private static final int QUOTED_MAX = 300;

  private NodeWarnings() {}

  public static Optional<NodeWarning> ofLog(LogHealth health) {
    return switch (health) {
      case LogHealth.Ok _, LogHealth.Removed _ -> Optional.empty();
      case LogHealth.Repaired(String what) ->
          Optional.of(
              new NodeWarning(
                  "repaired",
                  "the log was repaired (" + truncate(what) + ")",
                  "Check the disk; this is told until the node is restarted"));
      case LogHealth.DiskShortage disk ->
          Optional.of(
              new NodeWarning(
                  "full",
                  "the disk is full: less is free than the "
                      + (disk.neededBytes() >> 20)
                      + " MiB that changes need",
                  "Free space where the node's data is; it goes on by itself"));
      case LogHealth.Stopped(String reason) ->
          Optional.of(
              new NodeWarning(
                  "stopped",
                  "the log has stopped (" + truncate(reason) + ")",
                  "Check the disk; the log is opened again by itself"));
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
            + " left",
        "Free space beside " + dataDirectory);
  }

  /// @param leastBytes in use for a while: what is more at times may be garbage
  public static Optional<NodeWarning> ofHeap(long leastBytes, long maxBytes) {
    return warnIf(
        (double) leastBytes > HEAP_SHARE_MAX * (double) maxBytes,
        "heap",
        "the Java heap of " + (maxBytes >> 20) + " MiB is nearly full",
        "Raise -Xmx in SWARMDNS_JAVA_OPTS, and restart the node");
  }

  /// @param expiries by what the certificates are for; those of the whole swarm are no trouble of a
  ///   node
  public static List<NodeWarning> ofCertificates(Map<String, Instant> expiries, Instant now) {
    var warnings = new ArrayList<NodeWarning>();
    expiries.forEach((use, end) -> {
      if (end.isAfter(now.plus(CERTIFICATE_VALIDITY_MIN))) {
        return;
      }
      var expiryText =
          (end.isBefore(now) ? " has ended at " : " ends at ")
              + end.truncatedTo(ChronoUnit.SECONDS);
      switch (use) {
        case "tls" ->
            warnings.add(
                new NodeWarning(
                    use,
                    "a certificate for clients" + expiryText,
                    "Renew the files of certificate and private-key under tls, doh, api or dyndns; they are read by themselves"));
        case "node" ->
            warnings.add(
                new NodeWarning(
                    use,
                    "the node's certificate" + expiryText,
                    end.isBefore(now)
                        ? "Let it join again with a token"
                        : "To renew it, the node must reach a primary: see its log"));
        default -> {}
      }
    });
    return warnings;
  }

  /// @param first of the zones whose files were refused
  public static Optional<NodeWarning> ofFiles(int refused, List<NodeStatus.FailedZone> first) {
    return first.stream()
        .findFirst()
        .map(zone ->
            new NodeWarning(
                "files",
                "the file of "
                    + zone.zone()
                    + andMore(refused)
                    + " was refused ("
                    + truncate(zone.problem())
                    + ")",
                "Correct it and reload the node; an older version is served if there is one"));
  }

  /// Names the zone that expires first.
  public static Optional<NodeWarning> ofPrimaries(List<UnconfirmedZone> zones, Instant now) {
    return zones.stream()
        .min(
            Comparator.comparing((UnconfirmedZone zone) -> zone.expiry().orElse(Instant.MAX))
                .thenComparing(UnconfirmedZone::origin))
        .map(zone ->
            new NodeWarning(
                "primaries",
                zone.origin()
                    + andMore(zones.size())
                    + " cannot be had from a primary ("
                    + truncate(zone.reason())
                    + "), and "
                    + zone.expiry()
                        .map(end ->
                            (end.isBefore(now) ? "has expired at " : "expires at ")
                                + end.truncatedTo(ChronoUnit.SECONDS))
                        .orElse("is not here yet"),
                "Mend the primary, then swarmctl zone refresh; or do without it by swarmctl zone release"));
  }

  public static Optional<NodeWarning> ofSecondaries(SecondarySummary secondaries) {
    return warnIf(
        secondaries.behind() > 0,
        "secondaries",
        "a secondary"
            + andMore(secondaries.behind())
            + " has lacked changes for more than a minute",
        "See swarmctl secondary list");
  }

  public static Optional<NodeWarning> ofJournal(JournalSummary journal) {
    return warnIf(
        journal.lagMillis() > JOURNAL_LAG_MAX.toMillis(),
        "journal",
        "recent changes are in no backup at another node",
        "The log here says which node cannot keep them");
  }

  public static Optional<NodeWarning> ofBackups(BackupSummary backups) {
    return warnIf(
        backups.missingObjects() > 0,
        "vault",
        "backups here lack parts that no node has",
        "See swarmctl backup verify, and make a new one by swarmctl backup now");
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
