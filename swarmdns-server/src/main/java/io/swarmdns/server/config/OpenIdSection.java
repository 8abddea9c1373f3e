package io.swarmdns.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The `openid` section: sign-in to the web page with OpenID Connect.
///
/// @param issuer the provider's URL; empty if OpenID Connect is disabled
public record OpenIdSection(
    String issuer,
    String clientId,
    Optional<Path> clientSecretFile,
    Optional<Path> caFile,
    String scopes,
    boolean trustEmail,
    List<String> owners,
    List<String> editors,
    List<String> readers) {

  static final ConfigSection SECTION =
      new ConfigSection(
          "openid",
          "Sign-in to the web page with OpenID Connect. Register the URL of"
              + " the web page as the redirect URI at the provider.");

  private static final ConfigKey<String> ISSUER =
      SECTION.key(
          "issuer",
          ValueTypes.text(1000),
          "",
          "Issuer URL of the provider, exactly as it appears in the"
              + " provider's tokens. Empty: OpenID Connect is disabled.");

  private static final ConfigKey<String> CLIENT_ID =
      SECTION.key(
          "client-id",
          ValueTypes.text(1000),
          "swarmdns",
          "Client ID under which the web page is registered at the provider.");

  private static final ConfigKey<Optional<Path>> SECRET =
      SECTION.key(
          "client-secret-file",
          ValueTypes.optionalPath(),
          "",
          "File that contains the client secret. Empty: the node acts as a public client.");

  private static final ConfigKey<Optional<Path>> CA_FILE =
      SECTION.key(
          "ca-file",
          ValueTypes.optionalPath(),
          "",
          "PEM file with the CAs that verify the provider's TLS certificate. Empty: the system's CAs.");
  private static final ConfigKey<String> SCOPES =
      SECTION.key(
          "scopes",
          ValueTypes.text(1000),
          "openid email",
          "Scopes to request. Some providers report group"
              + " membership only if the scope 'groups' is included.");

  private static final ConfigKey<Boolean> TRUST_EMAIL =
      SECTION.key(
          "trust-email",
          ValueTypes.flag(),
          "false",
          """
          Whether e-mail addresses count even if the claim email_verified is missing or false. Enable
          this only if users cannot choose their own addresses. With Entra ID, use roles or groups.\
          """);
  private static final ConfigKey<List<String>> OWNERS =
      principalsKey(
          "owners",
          "Users with full access. Each entry is a verified"
              + " e-mail address, group:NAME, role:NAME or subject:ID.");

  private static final ConfigKey<List<String>> EDITORS =
      principalsKey("editors", "Users who may edit all zones. Same format as owners.");

  private static final ConfigKey<List<String>> READERS =
      principalsKey("readers", "Users with read-only access. Same format as owners.");

  private static ConfigKey<List<String>> principalsKey(String key, String documented) {
    return SECTION.list(
        key, ValueTypes.listOf(ValueTypes.text(255), 0, 1024), List.of(), documented);
  }

  static OpenIdSection of(ConfigValues values) {
    return new OpenIdSection(
        values.get(ISSUER),
        values.get(CLIENT_ID),
        values.optionalPath(SECRET),
        values.optionalPath(CA_FILE),
        values.get(SCOPES),
        values.get(TRUST_EMAIL),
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
                "'openid.issuer' is not an https URL",
                "copy the issuer value from the provider's discovery document"));
  }
}
