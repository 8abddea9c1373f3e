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

  static final Section SECTION =
      new Section(
          "openid",
          "Signing in to the page by OpenID Connect. Register the page's own URL for redirects.");

  private static final Key<String> ISSUER =
      SECTION.key(
          "issuer",
          ValueTypes.text(1000),
          "",
          "The provider's URL, as its tokens name it. Empty: nobody signs in this way.");

  private static final Key<String> CLIENT_ID =
      SECTION.key(
          "client-id", ValueTypes.text(1000), "swarmdns", "What the provider calls the page.");

  private static final Key<Optional<Path>> SECRET =
      SECTION.key(
          "client-secret-file",
          ValueTypes.optionalPath(),
          "",
          "Has the client's secret. Empty: it is a public client.");

  private static final Key<String> SCOPES =
      SECTION.key(
          "scopes",
          ValueTypes.text(1000),
          "openid email",
          "What is asked for; some providers name groups only with 'groups'.");

  private static final Key<List<String>> OWNERS =
      people(
          "owners", "Who may do everything: verified e-mail addresses, group:NAME or subject:ID.");

  private static final Key<List<String>> EDITORS = people("editors", "Who may edit all zones.");

  private static final Key<List<String>> READERS = people("readers", "Who may look.");

  private static Key<List<String>> people(String key, String documented) {
    return SECTION.list(
        key, ValueTypes.listOf(ValueTypes.text(255), 0, 1024), List.of(), documented);
  }

  static OpenIdSection of(Values values) {
    return new OpenIdSection(
        values.get(ISSUER),
        values.get(CLIENT_ID),
        values.optionalPath(SECRET),
        values.get(SCOPES),
        values.get(OWNERS),
        values.get(EDITORS),
        values.get(READERS));
  }

  static Optional<Problem> problem(Values values) {
    return values.get(ISSUER).matches("|https://\\S+|http://(localhost|127[.0-9]+)(:\\d+)?(/\\S*)?")
        ? Optional.empty()
        : Optional.of(
            new Problem(
                values.place(ISSUER),
                "'openid.issuer' is no URL with https",
                "write it as the provider's discovery document does"));
  }
}
