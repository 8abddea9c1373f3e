package io.swarmdns.server.config;

/// The `answers` section: the size and content of DNS responses.
public record AnswersSection(
    int udpSizeMaxBytes,
    Any any,
    Aliases aliases,
    boolean rotate,
    String nsid,
    String version,
    String identity) {
  static final ConfigSection SECTION =
      new ConfigSection("answers", "Size and content of DNS responses.");

  private static final ConfigKey<Integer> UDP_SIZE_MAX =
      SECTION.key(
          "udp-size-max",
          ValueTypes.bytes(512, 4096),
          "1232",
          """
          Maximum size of a UDP response, even if the client advertises a larger size. 1232 bytes
          avoids IP fragmentation (DNS Flag Day 2020).\
          """);
  private static final ConfigKey<Any> ANY =
      SECTION.key(
          "any",
          ValueTypes.choice(Any.class),
          "minimal",
          "Response to queries of type ANY: minimal returns one RRset"
              + " over UDP (RFC 8482); full returns all RRsets.");
  private static final ConfigKey<Aliases> ALIASES =
      SECTION.key(
          "aliases",
          ValueTypes.choice(Aliases.class),
          "zone",
          """
          How far CNAME and DNAME chains are followed. zone stops at the zone boundary, as
          resolvers expect. server continues through all zones on this node, for clients that do
          not follow aliases themselves.\
          """);
  private static final ConfigKey<Boolean> ROTATE =
      SECTION.key(
          "rotate",
          ValueTypes.flag(),
          "false",
          "Whether the records of A and AAAA RRsets are rotated (round robin), so that each"
              + " address comes first equally often. Zone transfers are not affected.");
  private static final ConfigKey<String> NSID =
      SECTION.key(
          "nsid",
          ValueTypes.text(128),
          "",
          "Name server identifier (NSID, RFC 5001), sent to"
              + " clients that request it. Empty: no NSID is sent.");
  private static final ConfigKey<String> VERSION =
      SECTION.key(
          "version",
          ValueTypes.text(255),
          "SwarmDNS",
          "Answer to CH TXT queries for version.bind and"
              + " version.server. Empty: these queries are refused.");
  private static final ConfigKey<String> IDENTITY =
      SECTION.key(
          "identity",
          ValueTypes.text(255),
          "",
          "Answer to CH TXT queries for id.server and hostname.bind"
              + " (RFC 4892). Empty: these queries are refused.");

  static AnswersSection of(ConfigValues values) {
    return new AnswersSection(
        values.get(UDP_SIZE_MAX),
        values.get(ANY),
        values.get(ALIASES),
        values.get(ROTATE),
        values.get(NSID),
        values.get(VERSION),
        values.get(IDENTITY));
  }

  /// How far an answer follows a CNAME or DNAME chain.
  public enum Aliases {
    /// Follow the chain only within the zone of the query name.
    ZONE,
    /// Follow the chain through all zones on this node, unless the query requests DNSSEC
    /// signatures.
    SERVER
  }

  /// The response to queries of type ANY.
  public enum Any {
    /// One RRset over UDP (RFC 8482 §4.1), and all RRsets over TCP.
    MINIMAL,
    /// All RRsets.
    FULL
  }
}
