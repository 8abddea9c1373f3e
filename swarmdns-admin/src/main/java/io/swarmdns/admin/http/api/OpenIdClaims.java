package io.swarmdns.admin.http.api;

import com.nimbusds.jwt.JWTClaimsSet;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.proto.AdminPolicy.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Determines a user's access level from the claims of an OpenID provider.
///
/// @param sources the claims of the ID token, followed by those of the UserInfo response if there
///   is one. They are not merged, because `email_verified` applies only to the `email` next to it.
record OpenIdClaims(OpenIdClient.Client options, List<JWTClaimsSet> sources) {

  /// @param remarks further explanations for the message if the user is denied
  OpenIdClient.User user(List<String> remarks) {
    var names =
        Stream.of(
                addresses(),
                Stream.of("subject:" + sources.getFirst().getSubject()),
                values("groups").map(group -> "group:" + group),
                values("roles").map(role -> "role:" + role))
            .flatMap(each -> each)
            .distinct()
            .toList();
    for (var level :
        List.of(
            Map.entry(Level.OWNER, options.owners()),
            Map.entry(Level.EDITOR, options.editors()),
            Map.entry(Level.READER, options.readers()))) {
      if (level.getValue().stream()
          .anyMatch(listed -> names.stream().anyMatch(name -> isSame(listed, name)))) {
        return new OpenIdClient.User(names.getFirst(), level.getKey());
      }
    }
    var reasons = new ArrayList<String>();
    reasons.add(
        "none of " + names + " is listed in openid.owners, openid.editors or openid.readers");
    reasons.addAll(missingClaims());
    reasons.addAll(remarks);
    throw new ApiException(403, "sign-in denied: " + String.join("; ", reasons));
  }

  private Stream<String> addresses() {
    return sources.stream()
        .filter(claims ->
            options.trustEmail()
                || String.valueOf(claims.getClaim("email_verified")).equals("true"))
        .flatMap(OpenIdClaims::address);
  }

  private static Stream<String> address(JWTClaimsSet claims) {
    return texts(claims, "email").filter(address -> address.matches("[^:]+@[^:]+"));
  }

  private Stream<String> values(String name) {
    return sources.stream().flatMap(claims -> texts(claims, name));
  }

  /// Entra ID replaces more than 200 groups with a reference (OpenID Connect Core §5.6.2) or a
  /// flag.
  private static boolean hasGroupOverage(JWTClaimsSet claims) {
    return claims.getClaim("hasgroups") != null
        || (claims.getClaim("_claim_names") instanceof Map<?, ?> names
            && names.containsKey("groups"));
  }

  /// Returns the strings of a claim. Some providers send a list of one element as a plain string.
  private static Stream<String> texts(JWTClaimsSet claims, String name) {
    var claim = claims.getClaim(name);
    Stream<?> values = claim instanceof List<?> list ? list.stream() : Stream.ofNullable(claim);
    return values.filter(String.class::isInstance).map(String.class::cast);
  }

  /// Names the missing claims that the configured entries depend on.
  private List<String> missingClaims() {
    var entries =
        Stream.of(options.owners(), options.editors(), options.readers())
            .flatMap(List::stream)
            .toList();
    var missing = new ArrayList<String>();
    if (entries.stream().anyMatch(entry -> !entry.contains(":"))
        && addresses().findAny().isEmpty()) {
      missing.add(
          sources.stream().flatMap(OpenIdClaims::address).findAny().isEmpty()
              ? "the claim 'email' is missing: check openid.scopes and the user's account"
              : "the claim 'email_verified' is missing or false: verify the address, use group:NAME or role:NAME, or set"
                  + " openid.trust-email if users cannot choose their own addresses");
    }
    if (entries.stream().anyMatch(entry -> entry.startsWith("group:"))
        && values("groups").findAny().isEmpty()) {
      missing.add(
          sources.stream().anyMatch(OpenIdClaims::hasGroupOverage)
              ? "the provider has omitted the claim 'groups', because the user is in too many groups: let it send only the groups that are assigned to the application, or use role:NAME"
              : "the claim 'groups' is missing or empty: some providers send it only if openid.scopes"
                  + " includes 'groups'");
    }
    if (entries.stream().anyMatch(entry -> entry.startsWith("role:"))
        && values("roles").findAny().isEmpty()) {
      missing.add(
          "the claim 'roles' is missing or empty: assign a role of the application to the user");
    }
    return missing;
  }

  /// Compares email addresses ignoring ASCII case, and all other entries exactly.
  private static boolean isSame(String listed, String name) {
    return Pattern.compile(
            listed, Pattern.LITERAL | (listed.contains(":") ? 0 : Pattern.CASE_INSENSITIVE))
        .matcher(name)
        .matches();
  }
}
