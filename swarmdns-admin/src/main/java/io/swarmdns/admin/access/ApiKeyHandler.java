package io.swarmdns.admin.access;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.LocalNodeInfo;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.NewApiKey;
import io.swarmdns.proto.PageLink;

/// Makes secrets for HTTP, and says where they are of use.
public record ApiKeyHandler(ApiKeys keys, LocalNodeInfo node) {

  public NewApiKey create(Actor actor, ApiKey wanted) throws InterruptedException {
    return keys.create(actor, wanted).toBuilder().setUrl(node.webUiUrl().orElse("")).build();
  }

  /// The secret stands behind `#`, which browsers send to nobody.
  public PageLink createLink(Actor actor) throws InterruptedException {
    var page =
        node.webUiUrl()
            .orElseThrow(() ->
                Arguments.failedPrecondition(
                    "this node has no page: set api.enabled: true in its configuration, and restart it"));
    var link = keys.createLink(actor);
    return PageLink.newBuilder()
        .setUrl(page + "/#/link/" + link.getSecret())
        .setExpiresMillis(link.getKey().getExpiresMillis())
        .build();
  }
}
