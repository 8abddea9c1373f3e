package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ServerAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What all secondaries are to be sent. Not thread-safe.
final class Courses {
  /// Servers from NS records at most: whoever writes these chooses how many there are.
  static final int NAME_SERVERS_MAX = 1_000;

  private final Map<ServerAddress, SecondaryCourse> courses = new LinkedHashMap<>();
  private Audience audience = Audience.NONE;

  /// Sets who is told from now on.
  ///
  /// @return those that were not, or otherwise
  List<SecondaryServer> follow(Audience next, long nowMillis) {
    audience = next;
    var added = new HashMap<ServerAddress, SecondaryServer>();
    next.servers().forEach(server -> added.put(server.address(), server));
    courses
        .keySet()
        .removeIf(address -> !added.containsKey(address) && next.nameServers().isEmpty());
    var fresh = new ArrayList<SecondaryServer>();
    for (var server : next.servers()) {
      var known = courses.get(server.address());
      if (known == null) {
        courses.put(server.address(), new SecondaryCourse(server));
        fresh.add(server);
      } else if (!known.server().equals(server)) {
        known.server(server, nowMillis);
        fresh.add(server);
      }
    }
    return fresh;
  }

  /// A server may not have a zone as it is.
  void changed(SecondaryServer server, ChangedZone zone, long nowMillis) {
    var course = course(server);
    if (course != null) {
      course.changed(zone, nowMillis);
    }
  }

  private @Nullable SecondaryCourse course(SecondaryServer server) {
    var known = courses.get(server.address());
    int most = NAME_SERVERS_MAX + audience.servers().size();
    if (known != null || audience.nameServers().isEmpty()) {
      return known; // or it was removed meanwhile
    }
    if (courses.size() >= most) {
      courses.values().removeIf(course -> course.isIdle() && !isAdded(course.server()));
    }
    return courses.size() >= most
        ? null
        : courses.computeIfAbsent(server.address(), _ -> new SecondaryCourse(server));
  }

  /// Whether somebody has added the server, and not an NS record.
  private boolean isAdded(SecondaryServer server) {
    return audience.servers().contains(server);
  }

  void forgetIf(Predicate<ChangedZone> gone) {
    courses.values().forEach(course -> course.forgetIf(gone));
  }

  /// What to send now.
  List<Errand> due(long nowMillis) {
    var errands = new ArrayList<Errand>();
    courses.values().forEach(course -> errands.addAll(course.due(nowMillis)));
    return errands;
  }

  /// Takes what came of a message.
  void answered(Errand errand, Reply reply, long nowMillis) {
    var course = courses.get(errand.server().address());
    if (course != null) {
      course.answered(errand, reply, nowMillis);
    }
  }

  /// A zone is not there any more for which something was due.
  void gone(Errand errand) {
    var course = courses.get(errand.server().address());
    if (course != null) {
      course.gone(errand);
    }
  }

  /// When to ask for what is [#due] again; the largest number: not before something happens.
  long nextMillis() {
    return courses.values().stream()
        .mapToLong(SecondaryCourse::nextMillis)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  List<SecondaryState> states(long nowMillis) {
    return courses.values().stream().map(course -> course.state(nowMillis)).toList();
  }
}
