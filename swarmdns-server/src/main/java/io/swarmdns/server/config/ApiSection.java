package io.swarmdns.server.config;

import java.util.List;

/// The HTTP API and the page.
public record ApiSection(
    HttpListenerSection port, String url, boolean clientCertificates, int requestsPerSecond) {

  static final ConfigSection SECTION =
      new ConfigSection(
          "api", "PowerDNS' HTTP API, and the web page. Keys: swarmctl api-key create.");

  static final HttpListenerSection.Keys PORT =
      new HttpListenerSection.Keys(SECTION, 8081, List.of("127.0.0.1"));

  private static final ConfigKey<String> URL =
      SECTION.key(
          "url",
          ValueTypes.text(1000),
          "",
          "Where browsers find the page, for swarmctl web. Empty: at the first address.");

  private static final ConfigKey<Boolean> CLIENT_CERTIFICATES =
      SECTION.key(
          "client-certificates",
          ValueTypes.flag(),
          "false",
          "Whether browsers are asked for an administrator's certificate, to sign in with.");

  private static final ConfigKey<Integer> REQUESTS =
      SECTION.key(
          "requests-per-second",
          ValueTypes.wholeNumber(1, 1_000_000),
          "1000",
          "Of one key at this node; further ones get status 429.");

  static ApiSection of(ConfigValues values) {
    return new ApiSection(
        PORT.of(values), values.get(URL), values.get(CLIENT_CERTIFICATES), values.get(REQUESTS));
  }
}
