package io.swarmdns.server.config;

import io.swarmdns.zone.text.Prefix;
import java.util.List;

/// The `rate-limit` section: response rate limiting (RRL). Each rate is in responses per second,
/// for one client network and one kind of response; 0 means no limit.
public record RateLimitSection(
    boolean enabled,
    int answersPerSecond,
    int referralsPerSecond,
    int nodataPerSecond,
    int nxdomainPerSecond,
    int errorsPerSecond,
    int allPerSecond,
    int handshakesPerSecond,
    boolean dryRun,
    int slip,
    int ipv4PrefixLength,
    int ipv6PrefixLength,
    int tableBytes,
    List<Prefix> exempt) {
  static final ConfigSection SECTION =
      new ConfigSection(
          "rate-limit",
          """
          Response rate limiting (RRL) against reflection attacks. Each limit applies to one \
          client network. Responses are limited only over UDP and without a valid DNS cookie.\
          """);

  private static final ConfigKey<Boolean> ENABLED =
      SECTION.key(
          "enabled", ValueTypes.flag(), "true", "Whether response rate limiting is enabled.");
  private static final ConfigKey<Integer> ANSWERS_PER_SECOND =
      SECTION.key(
          "answers-per-second",
          ValueTypes.wholeNumber(0, 1_000_000),
          "200",
          "Maximum positive answers per second for one name. 0: no limit.");
  private static final ConfigKey<Integer> REFERRALS_PER_SECOND =
      SECTION.key(
          "referrals-per-second",
          ValueTypes.wholeNumber(0, 1_000_000),
          "200",
          "Maximum referrals per second for one delegation. 0: no limit.");
  private static final ConfigKey<Integer> NODATA_PER_SECOND =
      SECTION.key(
          "nodata-per-second",
          ValueTypes.wholeNumber(0, 1_000_000),
          "200",
          "Maximum NODATA responses (the name exists, but not the"
              + " type) per second for one zone. 0: no limit.");
  private static final ConfigKey<Integer> NXDOMAIN_PER_SECOND =
      SECTION.key(
          "nxdomain-per-second",
          ValueTypes.wholeNumber(0, 1_000_000),
          "200",
          "Maximum NXDOMAIN responses per second for one zone. 0: no limit.");
  private static final ConfigKey<Integer> ERRORS_PER_SECOND =
      SECTION.key(
          "errors-per-second",
          ValueTypes.wholeNumber(0, 1_000_000),
          "200",
          "Maximum error responses, such as REFUSED and FORMERR, per second. 0: no limit.");
  private static final ConfigKey<Integer> ALL_PER_SECOND =
      SECTION.key(
          "all-per-second",
          ValueTypes.wholeNumber(0, 1_000_000),
          "0",
          "Maximum responses per second of all kinds and names together. 0: no limit.");
  private static final ConfigKey<Integer> HANDSHAKES_PER_SECOND =
      SECTION.key(
          "handshakes-per-second",
          ValueTypes.wholeNumber(0, 1_000_000),
          "0",
          "Maximum new DoT, DoH and DoQ connections per second. 0: no limit.");
  private static final ConfigKey<Boolean> DRY_RUN =
      SECTION.key(
          "dry-run",
          ValueTypes.flag(),
          "false",
          "Whether traffic above the limits of this section is only counted, as the query event"
              + " would_be_rate_limited.");
  private static final ConfigKey<Integer> SLIP =
      SECTION.key(
          "slip",
          ValueTypes.wholeNumber(0, 100),
          "2",
          """
          One in this many rate-limited responses is sent truncated or with a cookie instead of
          being dropped, so that a legitimate client can retry, for example over TCP. 0: all are
          dropped. 1: none is dropped. \
          Unless the value is 0, all-per-second drops nothing.\
          """);
  private static final ConfigKey<Integer> IPV4_PREFIX_LENGTH =
      SECTION.key(
          "ipv4-prefix-length",
          ValueTypes.wholeNumber(8, 32),
          "24",
          "Prefix length that groups IPv4 clients into one network for rate limiting.");
  private static final ConfigKey<Integer> IPV6_PREFIX_LENGTH =
      SECTION.key(
          "ipv6-prefix-length",
          ValueTypes.wholeNumber(16, 64),
          "56",
          "Prefix length that groups IPv6 clients into one network for rate limiting.");
  private static final ConfigKey<Integer> TABLE_SIZE =
      SECTION.key(
          "table-size",
          ValueTypes.bytes(64 << 10, 1 << 30),
          "16MiB",
          "Total memory for the rate counters of all event loops. A change requires a restart.");
  private static final ConfigKey<List<Prefix>> EXEMPT =
      SECTION.list(
          "exempt",
          ValueTypes.listOf(ValueTypes.prefix(), 0, 256),
          List.of("127.0.0.0/8", "::1"),
          "Client networks that are exempt from rate limiting.");

  static RateLimitSection of(ConfigValues values) {
    return new RateLimitSection(
        values.get(ENABLED),
        values.get(ANSWERS_PER_SECOND),
        values.get(REFERRALS_PER_SECOND),
        values.get(NODATA_PER_SECOND),
        values.get(NXDOMAIN_PER_SECOND),
        values.get(ERRORS_PER_SECOND),
        values.get(ALL_PER_SECOND),
        values.get(HANDSHAKES_PER_SECOND),
        values.get(DRY_RUN),
        values.get(SLIP),
        values.get(IPV4_PREFIX_LENGTH),
        values.get(IPV6_PREFIX_LENGTH),
        values.get(TABLE_SIZE),
        values.get(EXEMPT));
  }
}
