package io.swarmdns.server.admin;

import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.NewApiKey;
import io.swarmdns.proto.PageLink;

/// Makes secrets for HTTP, and says where they are of use.
record ApiKeyCalls(ApiKeys keys, NodeFacts node) {

  NewApiKey create(Actor actor, ApiKey wanted) throws InterruptedException {
    return keys.create(actor, wanted).toBuilder().setUrl(node.page().orElse("")).build();
  }

  /// The secret stands behind `#`, which browsers send to nobody.
  PageLink link(Actor actor) throws InterruptedException {
    var page =
        node.page()
            .orElseThrow(() ->
                Arguments.refused(
                    "this node has no page: set api.enabled: true in its configuration, and restart it"));
    var link = keys.link(actor);
    return PageLink.newBuilder()
        .setUrl(page + "/#/link/" + link.getSecret())
        .setExpiresMillis(link.getKey().getExpiresMillis())
        .build();
  }
}
