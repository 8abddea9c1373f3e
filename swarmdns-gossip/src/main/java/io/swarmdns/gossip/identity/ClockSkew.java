package io.swarmdns.gossip.identity;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What the clocks of a swarm's nodes show, compared with each other, and which of them are wrong:
/// those that a majority does not agree with. Immutable.
///
/// @param offsets of one and the same clock, by node
public record ClockSkew(Map<String, Duration> offsets) {
  /// Certificates begin ten minutes in the past, and DNS cookies may be five minutes ahead: nothing
  /// suffers from less than this.
  static final Duration SKEW_THRESHOLD = Duration.ofMinutes(2);

  private static final int NAMED_MAX = 5;

  public ClockSkew {
    offsets = Map.copyOf(offsets);
  }

  /// The clock that more than half of the nodes agree with.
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

  /// The nodes whose clocks are wrong, with how far they are ahead of the right one. Without a
  /// majority that is not known, and there are none.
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

  /// Whether a node may make certificates by its own clock. Where no majority says which clock is
  /// right the earliest may: what begins by it has begun for the others, too.
  public boolean mayIssue(String node) {
    var own = offsets.getOrDefault(node, Duration.ZERO);
    return majorityOffset().isPresent()
        ? !skewedNodes().containsKey(node)
        : offsets.values().stream()
            .allMatch(other -> agree(own, other) || own.compareTo(other) < 0);
  }

  /// What is wrong and what to do about it, in a sentence; empty when all agree.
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
              + ": set those that are wrong. Nodes refuse each other when their clocks differ");
    }
    var sentences = new ArrayList<String>();
    wrong.forEach((node, off) ->
        sentences.add(node + " is " + text(off.abs()) + (off.isNegative() ? " behind" : " ahead")));
    return Optional.of(
        "set the clock of "
            + names(wrong.keySet())
            + ": "
            + String.join(", ", sentences.subList(0, Math.min(NAMED_MAX, sentences.size())))
            + " of most other nodes. Nodes refuse each other when their clocks differ");
  }

  private static String names(Collection<String> nodes) {
    var first = List.copyOf(nodes).subList(0, Math.min(NAMED_MAX, nodes.size()));
    return nodes.size() > NAMED_MAX
        ? String.join(", ", first) + " and others"
        : first.size() == 1
            ? first.getFirst()
            : String.join(", ", first.subList(0, first.size() - 1)) + " and " + first.getLast();
  }

  /// Rounded: the clocks were not read at the same moment.
  private static String text(Duration time) {
    long minutes = time.plusSeconds(30).toMinutes();
    long hours = time.plusMinutes(30).toHours();
    long days = time.plusHours(12).toDays();
    return days > 2 ? days + " days" : hours > 2 ? hours + " hours" : minutes + " minutes";
  }
}
