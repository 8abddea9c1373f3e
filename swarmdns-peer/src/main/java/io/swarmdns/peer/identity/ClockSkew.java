package io.swarmdns.peer.identity;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Compares the clocks of the cluster's nodes. A clock is considered wrong if it disagrees with the
/// majority. Immutable.
///
/// @param offsets each node's clock offset from a common reference clock, by node name
public record ClockSkew(Map<String, Duration> offsets) {
  /// Two clocks are considered to agree if they differ by less than this threshold. Such a
  /// difference is harmless, because certificates are backdated by ten minutes and DNS cookie
  /// timestamps are accepted up to five minutes in the future.
  static final Duration SKEW_THRESHOLD = Duration.ofMinutes(2);

  private static final String RISK = ", so the nodes may reject each other's certificates";
  private static final int NAMED_MAX = 5;

  public ClockSkew {
    offsets = Map.copyOf(offsets);
  }

  /// Returns the offset of a clock that agrees with more than half of the nodes, if one exists.
  private Optional<Duration> majorityOffset() {
    return offsets.values().stream()
        .filter(clock ->
            2 * offsets.values().stream().filter(other -> agree(clock, other)).count()
                > offsets.size())
        .findFirst();
  }

  private static boolean agree(Duration a, Duration b) {
    return a.minus(b).abs().compareTo(SKEW_THRESHOLD) < 0;
  }

  /// Returns the nodes with wrong clocks, each with its offset from the majority (positive if
  /// ahead). Returns an empty map if no majority agrees on the time.
  public Map<String, Duration> skewedNodes() {
    var wrong = new TreeMap<String, Duration>();
    majorityOffset()
        .ifPresent(right ->
            offsets.forEach((node, clock) -> {
              if (!agree(clock, right)) {
                wrong.put(node, clock.minus(right));
              }
            }));
    return wrong;
  }

  /// The relation of one clock to the majority of the clocks.
  public enum Agreement {
    AGREES,
    NO_MAJORITY,
    OUTVOTED
  }

  public Agreement agreementOf(String node) {
    if (offsets.size() > 1 && majorityOffset().isEmpty()) {
      return Agreement.NO_MAJORITY;
    }
    return skewedNodes().containsKey(node) ? Agreement.OUTVOTED : Agreement.AGREES;
  }

  /// Returns whether a node's clock is reliable enough to issue certificates. If no majority agrees
  /// on the time, only the node whose clock is furthest behind is allowed to issue, because all
  /// other nodes will consider its certificates already valid.
  public boolean mayIssue(String node) {
    var own = offsets.getOrDefault(node, Duration.ZERO);
    return majorityOffset().isPresent()
        ? !skewedNodes().containsKey(node)
        : offsets.values().stream()
            .allMatch(other -> agree(own, other) || own.compareTo(other) < 0);
  }

  /// Returns a warning that describes the clock skew, or empty if all clocks agree.
  public Optional<String> warning() {
    if (offsets.values().stream()
        .allMatch(a -> offsets.values().stream().allMatch(b -> agree(a, b)))) {
      return Optional.empty();
    }
    var wrong = skewedNodes();
    if (wrong.isEmpty()) {
      var clocks = offsets.values();
      var most = clocks.stream().max(Duration::compareTo).orElseThrow();
      var least = clocks.stream().min(Duration::compareTo).orElseThrow();
      return Optional.of(
          "the clocks of "
              + names(new TreeMap<>(offsets).keySet())
              + " differ by "
              + text(most.minus(least))
              + RISK);
    }
    var sentences = new ArrayList<String>();
    wrong.forEach((node, off) ->
        sentences.add(
            node + " is " + text(off.abs()) + (off.isNegative() ? " behind" : " ahead of")));
    return Optional.of(
        "the clock of "
            + String.join(", ", sentences.subList(0, Math.min(NAMED_MAX, sentences.size())))
            + " most other nodes"
            + RISK);
  }

  private static String names(Collection<String> nodes) {
    var first = List.copyOf(nodes).subList(0, Math.min(NAMED_MAX, nodes.size()));
    return nodes.size() > NAMED_MAX
        ? String.join(", ", first) + " and others"
        : first.size() == 1
            ? first.getFirst()
            : String.join(", ", first.subList(0, first.size() - 1)) + " and " + first.getLast();
  }

  /// Formats a clock difference. The value is rounded because the clocks were not read
  /// simultaneously.
  private static String text(Duration time) {
    long minutes = time.plusSeconds(30).toMinutes();
    long hours = time.plusMinutes(30).toHours();
    long days = time.plusHours(12).toDays();
    return days > 2 ? days + " days" : hours > 2 ? hours + " hours" : minutes + " minutes";
  }
}
