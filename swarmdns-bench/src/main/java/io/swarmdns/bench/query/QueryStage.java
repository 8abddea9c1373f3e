package io.swarmdns.bench.query;

import java.util.List;

/// A stage of processing a UDP query, with the classes and methods that implement it.
enum QueryStage {
  RECEIVE("recvmmsg", "LinuxSyscalls.recvmmsg"),
  UNPACK("decode datagram headers", "DatagramRing", "LinuxAddress"),
  PARSE("parse the query", "Query", "ParsedName", "Responder.locate"),
  HASH("hash the query name", "NameHash"),
  ZONE(
      "find the zone",
      "Responder.zoneFor",
      "Responder.viewOf",
      "ZoneFinder",
      "ZoneTable",
      "ServedZones"),
  TOUCH("prefetch buckets and nodes", "MemoryPrefetcher"),
  NODE("find the node", "ZoneLookup"),
  COOKIE("verify and create the cookie", "ResponseWriter.cookie", "ServerCookies", "CookieInput"),
  WRITE(
      "write the answer",
      "ZoneAnswer",
      "AdditionalSection",
      "DenialWriter",
      "MessageWriter",
      "OptWriter",
      "Responder.answerQuestion",
      "ResponseWriter.finish",
      "Responder.respond"),
  LIMIT(
      "apply rate limits",
      "Responder.findAccounts",
      "Responder.isWithinRateLimit",
      "RateTable",
      "RrlAccount",
      "RateLimits"),
  COUNT("count", "Responder.countAnswer", "QueryCounters", "FrontendCounters", "LatencyBuckets"),
  SEND("sendmmsg", "LinuxSyscalls.sendmmsg"),
  LOOP("rest of the event loop");

  private final String label;

  @SuppressWarnings("ImmutableEnumChecker") // created by List.of, so it is immutable
  private final List<String> code;

  /// @param code simple class names, each optionally followed by a dot and a method name
  QueryStage(String label, String... code) {
    this.label = label;
    this.code = List.of(code);
  }

  String label() {
    return label;
  }

  /// Returns the stage that a call stack belongs to. The innermost stack frame that is listed for a
  /// stage decides; if there is none, the result is [#LOOP].
  ///
  /// @param methods the stack frames as `Class.method`, innermost first
  static QueryStage of(List<String> methods) {
    for (String method : methods) {
      String type = method.substring(0, method.indexOf('.'));
      for (var stage : values()) {
        if (stage.code.contains(method) || stage.code.contains(type)) {
          return stage;
        }
      }
    }
    return LOOP;
  }
}
