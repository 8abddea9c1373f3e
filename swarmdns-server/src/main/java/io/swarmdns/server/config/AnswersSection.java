package io.swarmdns.server.config;

/// The shape of answers. Sizes in bytes.
public record AnswersSection(
    int udpSizeMaxBytes, Any any, Aliases aliases, String nsid, String version, String identity) {
  static final ConfigSection SECTION = new ConfigSection("answers", "What answers look like.");

  private static final ConfigKey<Integer> UDP_SIZE_MAX =
      SECTION.key(
          "udp-size-max",
          ValueTypes.bytes(512, 4096),
          "1232",
          """
          Largest answer over UDP, whatever the client offers; 1232 is never fragmented
          (DNS Flag Day 2020).\
          """);
  private static final ConfigKey<Any> ANY =
      SECTION.key(
          "any",
          ValueTypes.choice(Any.class),
          "minimal",
          "Answer to ANY: minimal gives one RRset over UDP (RFC 8482), full gives all.");
  private static final ConfigKey<Aliases> ALIASES =
      SECTION.key(
          "aliases",
          ValueTypes.choice(Aliases.class),
          "zone",
          """
          How far aliases are followed: to the edge of their zone, as resolvers expect it, or
          through all zones of this server, for clients that do not go on by themselves.\
          """);
  private static final ConfigKey<String> NSID =
      SECTION.key(
          "nsid",
          ValueTypes.text(128),
          "",
          "Name server identifier (RFC 5001), sent to clients that ask for it; empty: none.");
  private static final ConfigKey<String> VERSION =
      SECTION.key(
          "version",
          ValueTypes.text(255),
          "SwarmDNS",
          "Answer to CH TXT version.bind and version.server; empty: refused.");
  private static final ConfigKey<String> IDENTITY =
      SECTION.key(
          "identity",
          ValueTypes.text(255),
          "",
          "Answer to CH TXT id.server and hostname.bind (RFC 4892); empty: refused.");

  static AnswersSection of(ConfigValues values) {
    return new AnswersSection(
        values.get(UDP_SIZE_MAX),
        values.get(ANY),
        values.get(ALIASES),
        values.get(NSID),
        values.get(VERSION),
        values.get(IDENTITY));
  }

  /// How far aliases are followed.
  public enum Aliases {
    /// To the edge of their zone.
    ZONE,
    /// Through all zones that this node has, where no signatures are asked for.
    SERVER
  }

  /// What ANY is answered with.
  public enum Any {
    /// One RRset (RFC 8482 §4.1) over UDP, all of them over TCP.
    MINIMAL,
    /// All RRsets.
    FULL
  }
}
