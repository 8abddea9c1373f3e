package io.swarmdns.admin.timed;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.StoredTimedChange;
import java.util.HexFormat;

/// Records the caller of the current call as the author of a timed change.
record TimedAuthor(Settings cluster, Actor actor) {
  private static final int ID_BYTES = 4;

  /// The ID follows from the request ID, so that a retry creates the same change.
  static String changeId(Changeset changeset) {
    var hash = ApiKeys.hash(HexFormat.of().formatHex(changeset.getRequestId().toByteArray()));
    return HexFormat.of().formatHex(hash.toByteArray(), 0, ID_BYTES);
  }

  StoredTimedChange header(Changeset changeset) {
    var header =
        StoredTimedChange.newBuilder()
            .setId(changeId(changeset))
            .setComment(changeset.getComment())
            .addAllOverride(changeset.getOverrideList())
            .setAuthor(actor.author())
            .setRestricted(!actor.scope().all());
    switch (Caller.current()) {
      case Caller.Certified(var subject) -> header.setEnrolment(subject.enrolment());
      case Caller.KeyHolder(var name) ->
          addKey(
              header,
              cluster
                  .get(Kind.API_KEY, name)
                  .orElseThrow(() -> Arguments.denied("API key " + name + " was revoked"))
                  .getApiKey());
      case Caller.LocalOwner _, Caller.Anonymous _ -> {}
    }
    return header.build();
  }

  /// A session ends when its user signs out, so the change depends on the credential from which the
  /// session or its invitation was made.
  private void addKey(StoredTimedChange.Builder header, ApiKey key) {
    if (key.getPurpose() == ApiKey.Purpose.PROGRAM) {
      header.setApiKey(key.getName()).setApiKeyCreatedMillis(key.getCreatedMillis());
      return;
    }
    header.setEnrolment(key.getEnrolment()).setBySession(true);
    var sponsor = key.getInvitedBy().isEmpty() ? key.getCreatedBy() : key.getInvitedBy();
    cluster.all(Kind.API_KEY).stream()
        .map(Setting::getApiKey)
        .filter(
            it -> it.getPurpose() == ApiKey.Purpose.PROGRAM && ApiKeys.author(it).equals(sponsor))
        .forEach(lasting -> addKey(header, lasting));
  }
}
