package io.swarmdns.admin.view;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.GrantValidator;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashSet;
import java.util.List;

/// Validates views from clients, and normalizes them to the form in which they are stored.
public final class ViewValidator {
  private static final int VIEWS_MAX = 100;

  /// A log entry must hold the old and the new definition of a view. A network takes 20 to 25
  /// bytes.
  private static final int VIEW_BYTES_MAX = 250_000;

  /// Keeps the list of all views within one message.
  private static final int TOTAL_BYTES_MAX = 2_000_000;

  private ViewValidator() {}

  /// Returns the normalized view, without a position.
  public static View validate(View wanted) {
    var view =
        View.newBuilder().setName(name(wanted.getName())).setNoInherit(wanted.getNoInherit());
    wanted.getClientsList().forEach(match -> view.addClients(normalize(match)));
    for (var match : wanted.getLocalAddressesList()) {
      if (!match.getKey().isEmpty()) {
        throw Arguments.invalid("a local address cannot have a TSIG key; list the key as a client");
      }
      view.addLocalAddresses(normalize(match));
    }
    var origins = new HashSet<DomainName>();
    for (var zone : wanted.getReferencesList().stream().map(Arguments::zone).distinct().toList()) {
      if (zone.view().equals(view.getName())) {
        throw Arguments.invalid(
            "view %s cannot refer to its own zone %s".formatted(zone.view(), zone));
      }
      if (!origins.add(zone.origin())) {
        throw Arguments.invalid(
            "a view can refer to only one zone with the origin " + zone.origin());
      }
      view.addReferences(zone.toString());
    }
    return view.build();
  }

  private static String name(String name) {
    if (name.isEmpty()) {
      throw Arguments.invalid("the view's name is empty");
    }
    try {
      return new ZoneId(DomainName.ROOT, Arguments.printable(name)).view();
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid(String.valueOf(e.getMessage()));
    }
  }

  private static ViewMatch normalize(ViewMatch wanted) {
    var match = ViewMatch.newBuilder().setNegated(wanted.getNegated());
    if (!wanted.getNetwork().isEmpty()) {
      match.setNetwork(GrantValidator.network(wanted.getNetwork()));
    }
    if (!wanted.getKey().isEmpty()) {
      match.setKey(Arguments.owner(wanted.getKey(), DomainName.ROOT).toString());
    }
    return match.build();
  }

  /// Checks the limits for the views that a change would result in.
  public static void checkLimits(List<View> views) {
    if (views.size() > VIEWS_MAX) {
      throw Arguments.exhausted(
          "the limit of " + VIEWS_MAX + " views has been reached; delete an unused view first");
    }
    if (views.stream().anyMatch(view -> view.getSerializedSize() > VIEW_BYTES_MAX)
        || views.stream().mapToLong(View::getSerializedSize).sum() > TOTAL_BYTES_MAX) {
      throw Arguments.exhausted(
          "the views would exceed the limit of 250 kB (about 10,000 networks) for one view, or of"
              + " 2 MB for all views; combine adjacent networks");
    }
  }
}
