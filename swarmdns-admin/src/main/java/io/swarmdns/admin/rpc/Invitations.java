package io.swarmdns.admin.rpc;

import io.swarmdns.authority.acl.ApiKeyScope;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.NewApiKey;
import io.swarmdns.proto.SettingKey.Kind;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/// Creates invitations: single-use sign-in links with which an owner gives another person access to
/// the web page for a limited time. An invitation and its session are listed and revoked like API
/// keys, and both end when the inviting administrator is revoked. Blocks.
record Invitations(ApiKeys keys) {

  private static final Duration LINK_LIFETIME = Duration.ofDays(3);
  private static final Duration ACCESS_MAX = Duration.ofDays(366);
  private static final Pattern PERSON =
      Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N} .'@+_-]{0,63}");

  /// @param wanted the person's name, level and zones, and the time at which the access ends
  NewApiKey create(Actor inviter, ApiKey wanted) throws InterruptedException {
    // Only owners may invite, because an editor could otherwise extend their own session.
    inviter.require(Level.OWNER);
    if (!PERSON.matcher(wanted.getName()).matches()) {
      throw Arguments.invalid(
          "the name of the invited person must start with a letter or digit, and consist of"
              + " at most 64 letters, digits, spaces and the characters . ' @ + _ -");
    }
    var access = Duration.ofMillis(wanted.getExpiresMillis()).minusMillis(keys.clock().millis());
    if (!access.isPositive() || access.compareTo(ACCESS_MAX) > 0) {
      throw Arguments.invalid(
          "the expiry time of an invitation must be within the next "
              + ACCESS_MAX.toDays()
              + " days");
    }
    var link = ApiKeys.permissions(wanted);
    if (!new ApiKeyScope(link.build()).coversWholeZones()) {
      throw Arguments.invalid(
          "an invitation can be restricted to zones, but not to names or types");
    }
    // The suffix prevents an invited person from passing as an administrator in zone histories.
    link.setCreatedBy(wanted.getName() + " (invited)")
        .setInvitedBy(inviter.author())
        .setEnrolment(callerEnrolment())
        .setSessionExpiresMillis(wanted.getExpiresMillis());
    keys.forBrowser(link, ApiKey.Purpose.LINK, LINK_LIFETIME);
    link.setExpiresMillis(Math.min(link.getExpiresMillis(), wanted.getExpiresMillis()));
    return keys.add(link, Optional.empty());
  }

  private String callerEnrolment() {
    return switch (Caller.current()) {
      case Caller.Certified(var subject) -> subject.enrolment();
      case Caller.KeyHolder(var name) ->
          keys.settings()
              .state()
              .settings()
              .get(Kind.API_KEY, name)
              .orElseThrow(() -> Arguments.denied("API key " + name + " was revoked"))
              .getApiKey()
              .getEnrolment();
      case Caller.LocalOwner _, Caller.Anonymous _ -> "";
    };
  }
}
