package io.swarmdns.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Signing in to the page by OpenID Connect.
///
/// @param issuer empty: it is off
public record OpenIdSection(
    String issuer,
    String clientId,
    Optional<Path> clientSecretFile,
    String scopes,
    List<String> owners,
    List<String> editors,
    List<String> readers) {

  static final ConfigSection SECTION =
      new ConfigSection(
          "openid",
          "Signing in to the page by OpenID Connect. Register the page's own URL for redirects.");

  private static final ConfigKey<String> ISSUER =
      SECTION.key(
          "issuer",
          ValueTypes.text(1000),
          "",
          "The provider's URL, as its tokens name it. Empty: nobody signs in this way.");

  private static final ConfigKey<String> CLIENT_ID =
      SECTION.key(
          "client-id", ValueTypes.text(1000), "swarmdns", "What the provider calls the page.");

  private static final ConfigKey<Optional<Path>> SECRET =
      SECTION.key(
          "client-secret-file",
          ValueTypes.optionalPath(),
          "",
          "Has the client's secret. Empty: it is a public client.");

  private static final ConfigKey<String> SCOPES =
      SECTION.key(
          "scopes",
          ValueTypes.text(1000),
          "openid email",
          "What is asked for; some providers name groups only with 'groups'.");

  private static final ConfigKey<List<String>> OWNERS =
      principalsKey(
          "owners", "Who may do everything: verified e-mail addresses, group:NAME or subject:ID.");

  private static final ConfigKey<List<String>> EDITORS =
      principalsKey("editors", "Who may edit all zones.");

  private static final ConfigKey<List<String>> READERS = principalsKey("readers", "Who may look.");

  private static ConfigKey<List<String>> principalsKey(String key, String documented) {
    return SECTION.list(
        key, ValueTypes.listOf(ValueTypes.text(255), 0, 1024), List.of(), documented);
  }

  static OpenIdSection of(ConfigValues values) {
    return new OpenIdSection(
        values.get(ISSUER),
        values.get(CLIENT_ID),
        values.optionalPath(SECRET),
        values.get(SCOPES),
        values.get(OWNERS),
        values.get(EDITORS),
        values.get(READERS));
  }

  static Optional<ConfigProblem> problem(ConfigValues values) {
    return values.get(ISSUER).matches("|https://\\S+|http://(localhost|127[.0-9]+)(:\\d+)?(/\\S*)?")
        ? Optional.empty()
        : Optional.of(
            new ConfigProblem(
                values.location(ISSUER),
                "'openid.issuer' is no URL with https",
                "write it as the provider's discovery document does"));
  }
}
