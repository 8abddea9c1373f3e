package io.swarmdns.admin.http.api;

import io.swarmdns.admin.access.GrantAdvice;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Route;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.GrantInfo;
import java.io.IOException;

/// The route that adds a grant. In a grant, an empty list means "no restriction", so a program that
/// fills in empty lists by mistake opens the zones. The parameter `strict` rejects such a request.
final class GrantRoute {
  private GrantRoute() {}

  static Route route() {
    return Route.of(
            "POST grants?strict 201",
            Route.RequiredScope.ALL,
            "Adds a grant for queries, zone transfers, NOTIFY or dynamic updates. An empty list means no restriction, which 'strict' rejects",
            GrantRoute::add)
        .withRequestType(Grant.getDescriptor())
        .withReplyType(GrantInfo.getDescriptor());
  }

  private static void add(ApiCall call) throws IOException, InterruptedException {
    call.requireKnownParameters();
    var grant = Grant.newBuilder();
    if (call.exchange().contentLength() != 0) {
      AdminRoutes.read(call.readJson().object(), grant);
    }
    if (call.flag("strict", false) && !grant.getException()) {
      requireExplicit(grant.build());
    }
    call.reply(call.admin().addGrant(grant.build()));
  }

  private static void requireExplicit(Grant grant) {
    if (GrantAdvice.isOpen(grant) && grant.getNetworksCount() == 0) {
      throw ApiException.invalid(
          "open-grant",
          "the grant has neither 'keys' nor 'networks'; to allow anybody, list the networks 0.0.0.0/0 and ::/0");
    }
    if (grant.getZonesCount() == 0) {
      throw ApiException.invalid(
          "open-grant", "the grant has no 'zones'; to cover all public zones, list the zone '.'");
    }
  }
}
