package io.swarmdns.admin.view;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.settings.ViewText;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewInfo;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes views with their warnings, for one state of the settings.
final class ViewReport {
  private final AdminContext context;
  private final Settings settings;
  private final ZoneVisibility visibility;
  private final Map<String, Long> zoneCounts;

  ViewReport(AdminContext context) {
    this.context = context;
    settings = context.clusterSettings();
    visibility = ZoneVisibility.ofCaller(context);
    zoneCounts =
        context
            .locator()
            .names()
            .distinct()
            .filter(visibility)
            .collect(Collectors.groupingBy(ZoneId::view, Collectors.counting()));
  }

  List<View> views() {
    return settings.views();
  }

  /// Returns a warning for each view that earlier views shadow completely, by name.
  Map<String, String> shadowed() {
    var warning =
        "view %s is never used, because earlier views match all its clients; move it with swarmctl view set %<s --before VIEW";
    return ViewSettings.views(settings).shadowed().stream()
        .collect(Collectors.toMap(name -> name, warning::formatted, (one, _) -> one, TreeMap::new));
  }

  ViewInfo.Builder info(View view) {
    var info = ViewInfo.newBuilder().setView(view);
    info.getViewBuilder()
        .clearReferences()
        .addAllReferences(
            view.getReferencesList().stream()
                .filter(zone -> visibility.test(ZoneId.parse(zone)))
                .toList());
    Stream.of(
            ineffectiveNegation(view.getClientsList()),
            Optional.of(
                    "it matches no client, because its list has only exclusions; swarmctl view set replaces the whole list")
                .filter(_ ->
                    view.getClientsCount() > 0
                        && view.getClientsList().stream().allMatch(ViewMatch::getNegated)),
            ineffectiveNegation(view.getLocalAddressesList()),
            view.getReferencesList().stream()
                .flatMap(zone -> unusedReference(view, ZoneId.parse(zone)).stream())
                .findFirst())
        .flatMap(Optional::stream)
        .forEach(problem ->
            info.addDiagnostics(FindingCode.ACCESS.of("view " + view.getName() + ": " + problem)));
    return info.setZones(zoneCounts.getOrDefault(view.getName(), 0L).intValue());
  }

  /// Finds an exclusion that follows a wider network, and therefore admits the clients that it
  /// appears to exclude.
  private static Optional<String> ineffectiveNegation(List<ViewMatch> matches) {
    var admitted = new HashSet<ViewMatch>();
    for (var match : matches) {
      if (!match.getNegated()) {
        admitted.add(match);
        continue;
      }
      var earlier = widenings(match).filter(admitted::contains).findFirst();
      if (earlier.isPresent()) {
        return Optional.of(
            "'%s' has no effect, because '%s' matches first; list the exclusion first"
                .formatted(ViewText.of(match), ViewText.of(earlier.get())));
      }
    }
    return Optional.empty();
  }

  /// Returns the elements that match at least the requests that the given element matches.
  private static Stream<ViewMatch> widenings(ViewMatch match) {
    var networks = new ArrayList<>(List.of(""));
    if (!match.getNetwork().isEmpty()) {
      var network = Prefix.parse(match.getNetwork());
      for (int length = 0; length <= network.length(); length++) {
        networks.add(Prefix.around(network.address(), length).toString());
      }
    }
    return networks.stream()
        .map(network -> ViewMatch.newBuilder().setNetwork(network))
        .flatMap(wider -> Stream.of(wider.build(), wider.setKey(match.getKey()).build()));
  }

  private Optional<String> unusedReference(View view, ZoneId zone) {
    var own = new ZoneId(zone.origin(), view.getName());
    if (context.locator().groupOf(own).isPresent()) {
      return Optional.of(
          "the reference to %s has no effect, because %s exists".formatted(zone, own));
    }
    return Optional.of("the referenced zone %s does not exist".formatted(zone))
        .filter(_ -> context.locator().groupOf(zone).isEmpty());
  }
}
