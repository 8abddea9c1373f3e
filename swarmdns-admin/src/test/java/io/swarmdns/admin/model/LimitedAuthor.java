package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.ModelCluster.parse;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.TestNode;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.Setting;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import java.util.List;
import java.util.concurrent.Callable;

/// An API key or an administrator that is limited to some zones.
record LimitedAuthor(Caller caller, List<ZoneId> grants, boolean includesPrivate) {
  /// The result of a request that was not refused.
  static final String ACCEPTED = "accepted";

  /// The option that also covers private zones, as an element of a list of grants.
  static final String INCLUDE_PRIVATE = "--include-private";

  private static final String NAME = "limited";

  static LimitedAuthor apiKey(TestNode node, List<String> grants) throws Exception {
    var author = of(new Caller.KeyHolder(NAME), grants);
    node.set(
        parse(
            Setting.class,
            "key {kind: API_KEY name: '%s'} api_key {name: '%1$s' %s}"
                .formatted(NAME, author.permissions())));
    return author;
  }

  static LimitedAuthor administrator(TestNode node, List<String> grants) throws Exception {
    var enrolment = "01".repeat(16);
    var author = of(node.admin(NAME, enrolment), grants);
    var setting =
        parse(
            Setting.class,
            "key {kind: ADMIN name: '%s'} admin {%s}".formatted(NAME, author.permissions()))
            .toBuilder();
    setting.getAdminBuilder().setEnrolment(ByteString.fromHex(enrolment));
    node.set(setting.build());
    return author;
  }

  private static LimitedAuthor of(Caller caller, List<String> grants) {
    var zones = grants.stream().filter(grant -> !grant.equals(INCLUDE_PRIVATE)).map(ZoneId::parse);
    return new LimitedAuthor(caller, zones.toList(), grants.contains(INCLUDE_PRIVATE));
  }

  private String permissions() {
    var zones = Step.list(grants.stream().map(ZoneId::toString).toList());
    return "level: EDITOR zones: %s include_private: %s".formatted(zones, includesPrivate);
  }

  /// Makes a request in the name of this author.
  ///
  /// @return the request's result, or the status of the failed call
  String call(TestNode node, Callable<String> request) throws Exception {
    var previous = node.caller;
    node.caller = caller;
    try {
      return request.call();
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode() + ": " + e.getStatus().getDescription();
    } finally {
      node.caller = previous;
    }
  }

  boolean covers(ZoneId zone) {
    return grants.stream()
        .anyMatch(
            grant -> grant.view().equals(zone.view()) && zone.origin().isAtOrBelow(grant.origin()));
  }

  /// Follows docs/reference/permissions.md, without the product's code.
  boolean sees(ZoneId zone, ServedZones served) {
    return served.isPrivate(zone)
        ? grants.contains(zone) || (includesPrivate && covers(zone))
        : zone.isInDefaultView() || covers(zone);
  }
}
