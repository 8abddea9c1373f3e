package io.swarmdns.admin.steer;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.proto.ExplainRequest;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.view.Views;
import java.net.InetAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The view and the zone that answer the query of an [ExplainRequest]. Zones that are hidden from
/// the caller count as absent.
///
/// @param zone empty if the query is refused
/// @param skipped for each private zone that would have answered, the reason why it does not
record AnsweringZone(
    DomainName name,
    int type,
    InetAddress client,
    String view,
    Optional<ZoneId> zone,
    List<String> skipped) {
  /// An address that no geolocation database locates.
  private static final String UNKNOWN_CLIENT = "0.0.0.0";

  /// @throws io.grpc.StatusRuntimeException if the request is invalid
  static AnsweringZone find(AdminContext context, ExplainRequest request) {
    var settings = context.clusterSettings();
    var name = Arguments.owner(request.getName(), DomainName.ROOT);
    int type = request.getType().isEmpty() ? RrType.A : Arguments.type(request.getType());
    var requester = requester(settings, request);
    var view = view(settings, request, requester);
    var views = ViewSettings.views(settings);
    var visibility = ZoneVisibility.ofCaller(context);
    var acl =
        new Acl(
            settings,
            zone -> settings.isPrivate(zone) || context.served().isPrivate(zone),
            _ -> List.of());
    var skipped = new LinkedHashSet<String>();
    Predicate<ZoneId> answers =
        zone -> {
          if (context.locator().groupOf(zone).isEmpty() || !visibility.test(zone)) {
            return false;
          }
          var decision = acl.decide(Verb.QUERY, zone, requester);
          if (!decision.allowed()) {
            skipped.add("private zone " + zone + " is skipped: " + decision.reason());
          }
          return decision.allowed();
        };
    // RFC 4035 §3.1.4.1: the parent zone answers a DS query, if there is one.
    var parent = name.parent().filter(_ -> type == RrType.DS);
    var zone =
        parent
            .flatMap(above -> views.closest(view, above, answers))
            .or(() -> views.closest(view, name, answers));
    return new AnsweringZone(name, type, requester.address(), view, zone, List.copyOf(skipped));
  }

  private static Requester requester(Settings settings, ExplainRequest request) {
    var key =
        Optional.of(request.getKey())
            .filter(text -> !text.isEmpty())
            .map(text -> DomainName.parse(Arguments.tsigKey(settings, text).getKey().getName()));
    var client = request.getClient().isEmpty() ? UNKNOWN_CLIENT : request.getClient();
    return new Requester(address("client", client), key);
  }

  private static String view(Settings settings, ExplainRequest request, Requester requester) {
    if (request.getView().isEmpty()) {
      var local =
          request.getLocal().isEmpty()
              ? Views.UNKNOWN_ADDRESS
              : address("local address", request.getLocal());
      return ViewSettings.views(settings).match(requester.address(), local, requester.key());
    }
    if (!request.getLocal().isEmpty()) {
      throw Arguments.invalid("the local address only selects the view; omit one of the two");
    }
    return Arguments.existing(
            settings, SettingKey.Kind.VIEW, request.getView(), "view", "view list")
        .getView()
        .getName();
  }

  private static InetAddress address(String noun, String text) {
    try {
      return Prefix.parse(text).address();
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid(
          "the " + noun + " '" + Arguments.printable(text) + "' " + e.getMessage());
    }
  }
}
