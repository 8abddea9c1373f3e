package io.swarmdns.bench.cluster;

import io.swarmdns.proto.Committed;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ZoneSerial;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// Checks requests that are sent again with the same ID, after a later change has undone them. Such
/// a replay must get its first result or a refusal, and must never be applied. Thread-safe.
final class ReplayHistory {
  private final List<Undone> undone = new ArrayList<>();
  private final Set<String> withNewResult = new TreeSet<>();
  private long answered;
  private long refused;
  private long acrossMoves;
  private long moves;

  /// A request that has added a name, which a later change has deleted.
  ///
  /// @param moves the number of the zone's moves before the request was acknowledged
  record Undone(String label, EditRequest request, Committed firstResult, long moves) {}

  /// @param answered the replays with a result or a refusal
  /// @param acrossMoves the answered replays of requests from before a move
  record Counts(long answered, long refused, long acrossMoves, long moves) {}

  synchronized void add(Undone request) {
    undone.add(request);
  }

  synchronized void countMove() {
    moves++;
  }

  /// Chooses the newest request in half of the cases, because a fault most likely affects that one.
  synchronized Optional<Undone> choose(RandomGenerator random) {
    if (undone.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        random.nextBoolean() ? undone.getLast() : undone.get(random.nextInt(undone.size())));
  }

  synchronized void addReplay(Undone request, AttemptResult result) {
    switch (result) {
      case AttemptResult.Unknown _ -> {
        return;
      }
      case AttemptResult.Rejected _ -> refused++;
      case AttemptResult.Done(var commit, _, _) -> {
        // The log index may differ, because the zone may be in another placement group by now.
        if (!commit.getRepeated() || !serials(commit).equals(serials(request.firstResult))) {
          withNewResult.add(request.label);
        }
      }
    }
    answered++;
    acrossMoves += moves > request.moves ? 1 : 0;
  }

  private static List<Integer> serials(Committed commit) {
    return commit.getZonesList().stream().map(ZoneSerial::getSerial).toList();
  }

  synchronized Counts counts() {
    return new Counts(answered, refused, acrossMoves, moves);
  }

  /// Returns the labels of the requests that got a new result, or whose name has returned.
  ///
  /// @param copies the first labels of the owner names in each copy of the zone
  synchronized Set<String> appliedAgain(List<Set<String>> copies) {
    var labels = new TreeSet<>(withNewResult);
    for (var request : undone) {
      if (copies.stream().anyMatch(copy -> copy.contains(request.label))) {
        labels.add(request.label);
      }
    }
    return labels;
  }
}
