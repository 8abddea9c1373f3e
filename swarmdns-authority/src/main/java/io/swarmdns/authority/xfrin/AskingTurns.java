package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.zone.name.DomainName;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;

/// Whose turn it is to have its primaries asked. Whoever waits for a silent server takes a place
/// for seconds: so there are few places for each server, only one as long as nobody knows whether
/// it answers, and half of all for zones that nobody has answered for. Not thread-safe.
final class AskingTurns {
  static final int TOGETHER_MAX = 128;
  private static final int DOUBTFUL_MAX = TOGETHER_MAX / 2;
  private static final int OF_SERVER_MAX = 8;

  /// @param isDoubtful whether nobody has answered for the zone when it was asked for last
  record Line(ServerAddress server, boolean isDoubtful) {}

  /// Whether asking a server takes a moment at most.
  private final Predicate<ServerAddress> isQuick;

  /// The zones of each line, and the line of each zone, as long as they wait.
  private final Map<Line, Queue<DomainName>> lines = new LinkedHashMap<>();

  private final Map<DomainName, Line> waiting = new HashMap<>();

  private final Set<DomainName> underWay = new HashSet<>();

  /// Those under way for which servers are needed still.
  private final Map<DomainName, Line> asking = new HashMap<>();

  private final Map<ServerAddress, Integer> ofServer = new HashMap<>();
  private int doubtful;

  AskingTurns(Predicate<ServerAddress> isQuick) {
    this.isQuick = isQuick;
  }

  /// Puts a zone at the end of a line, unless it waits there already.
  void add(DomainName origin, Line line) {
    var former = waiting.put(origin, line);
    if (line.equals(former)) {
      return;
    }
    if (former != null) {
      leave(origin, former);
    }
    lines.computeIfAbsent(line, _ -> new ArrayDeque<>()).add(origin);
  }

  private void leave(DomainName origin, Line line) {
    lines.computeIfPresent(
        line,
        (_, zones) -> {
          zones.remove(origin);
          return zones.isEmpty() ? null : zones;
        });
  }

  boolean isUnderWay(DomainName origin) {
    return underWay.contains(origin);
  }

  /// Nobody waits any more; those under way go on.
  void clear() {
    lines.clear();
    waiting.clear();
  }

  /// The next zone, which is under way from now on; empty when all places are taken.
  Optional<DomainName> next() {
    var line =
        underWay.size() < TOGETHER_MAX
            ? lines.keySet().stream().filter(this::hasPlace).findFirst()
            : Optional.<Line>empty();
    return line.map(this::take);
  }

  private boolean hasPlace(Line line) {
    int max = isQuick.test(line.server()) ? OF_SERVER_MAX : 1;
    return ofServer.getOrDefault(line.server(), 0) < max
        && (!line.isDoubtful() || doubtful < DOUBTFUL_MAX);
  }

  private DomainName take(Line line) {
    var zones = Objects.requireNonNull(lines.remove(line));
    var origin = zones.remove();
    if (!zones.isEmpty()) {
      lines.put(line, zones); // behind all others
    }
    waiting.remove(origin);
    underWay.add(origin);
    asking.put(origin, line);
    ofServer.merge(line.server(), 1, Integer::sum);
    doubtful += line.isDoubtful() ? 1 : 0;
    return origin;
  }

  void end(DomainName origin) {
    leaveServer(origin);
    underWay.remove(origin);
  }

  /// The zone has come, and what is left to do here takes no server's place.
  void leaveServer(DomainName origin) {
    var line = asking.remove(origin);
    if (line != null) {
      ofServer.computeIfPresent(line.server(), (_, count) -> count == 1 ? null : count - 1);
      doubtful -= line.isDoubtful() ? 1 : 0;
    }
  }
}
