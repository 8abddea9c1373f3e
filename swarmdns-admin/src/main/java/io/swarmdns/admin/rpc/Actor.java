package io.swarmdns.admin.rpc;

import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.Wait;
import io.swarmdns.zone.name.ZoneId;
import java.util.Locale;

/// The authenticated caller of an admin call, with the caller's permissions.
///
/// @param author the caller's name in zone histories
/// @param level READER, EDITOR or OWNER
/// @param scope the zones that an editor may change
/// @param forwardedBy the node that received the call and forwarded it; empty if the client called
///   this node directly
/// @param apiKey the name of the caller's API key; empty for other callers, and for sessions of the
///   web page
public record Actor(
    String author, Level level, ZoneScope scope, String forwardedBy, String apiKey) {
  public Actor(String author, Level level, ZoneScope scope, String forwardedBy) {
    this(author, level, scope, forwardedBy, "");
  }

  /// Returns the caller of the current call.
  ///
  /// @throws io.grpc.StatusRuntimeException if the caller's credential has been revoked
  public static Actor ofCaller(AdminContext context) {
    return new AccessControl(context.state()::settings).require(Permission.READ);
  }

  /// @throws io.grpc.StatusRuntimeException PERMISSION_DENIED if the actor's level is lower than
  ///   `least`
  public Actor require(Level least) {
    if (level.getNumber() < least.getNumber()) {
      throw Arguments.denied(
          author
              + " has the level "
              + levelName(level)
              + ", but this operation requires the level "
              + levelName(least)
              + (least == Level.EDITOR ? " or owner" : ""));
    }
    return this;
  }

  private static String levelName(Level level) {
    return level.name().toLowerCase(Locale.ROOT);
  }

  /// Does not consider privacy, because [ZoneVisibilityInterceptor] rejects a request that names a
  /// private zone outside the scope.
  ///
  /// @throws io.grpc.StatusRuntimeException PERMISSION_DENIED if the actor may not change the zone
  public void requireZone(ZoneId zone) {
    if (!scope.allows(zone)) {
      throw Arguments.denied(author + " is not allowed to change zone " + zone);
    }
  }

  /// Parses a zone name, and checks that the actor may change the zone.
  public ZoneId requireZone(String name) {
    var zone = Arguments.zone(name);
    requireZone(zone);
    return zone;
  }

  /// Builds the request that submits a changeset to the leader on behalf of this actor.
  public SubmitRequest.Builder submission(Changeset changeset, Wait wait) {
    return SubmitRequest.newBuilder()
        .setChangeset(changeset)
        .setAuthor(
            ChangeSources.isChallenge(author, changeset.getComment())
                ? ChangeSources.CHALLENGE_AUTHOR
                : author)
        .setNode(forwardedBy)
        .setByOwner(level == Level.OWNER)
        .setApiKey(apiKey)
        .setAllZonesAllowed(scope.all())
        .addAllZonesAllowed(scope.zoneTexts())
        .setIncludePrivate(scope.selection().includesPrivate())
        .setLive(wait == Wait.LIVE);
  }

  /// Rejects an actor who is limited to some zones.
  public void requireAllZones() {
    if (!scope.all()) {
      throw Arguments.denied(
          author + " is limited to some zones, but this operation concerns all zones");
    }
  }
}
