package io.swarmdns.authority.health;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/// The state of one health check of one target, as this node sees it.
///
/// @param since the time of the last change of the verdict
/// @param age the age of the newest vote, or the time for which this node has waited for one
/// @param results the fresh results, ordered by region and node
/// @param transitions the latest changes of the verdict since this node started, newest first
public record CheckStatus(
    Verdict verdict,
    Instant since,
    Duration age,
    List<NodeResult> results,
    List<Transition> transitions) {
  public record Transition(Instant time, Verdict from, Verdict to, String error) {}

  /// Returns the error of a node whose check does not pass, or an empty string.
  public String error() {
    return results.stream()
        .filter(result -> result.vote() != Verdict.UP)
        .map(NodeResult::lastError)
        .filter(error -> !error.isEmpty())
        .findFirst()
        .orElse("");
  }

  /// Returns a phrase such as `since 2026-01-10T02:56:12Z (HTTP status 503)`.
  public String sinceAndError() {
    return "since "
        + since.truncatedTo(ChronoUnit.SECONDS)
        + (error().isEmpty() ? "" : " (" + error() + ")");
  }

  /// The result of one node that runs the check, after rise and fall have been applied.
  ///
  /// @param vote [Verdict#PENDING] if the node is undecided or cannot run the check
  /// @param since the time at which the vote last changed, by that node's clock
  /// @param lastError the reason for the node's most recent failure, or empty; kept after a
  ///   recovery
  public record NodeResult(
      String node, String region, Verdict vote, Instant since, Duration age, String lastError) {}
}
