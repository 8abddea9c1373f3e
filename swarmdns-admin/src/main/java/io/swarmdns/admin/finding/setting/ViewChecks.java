package io.swarmdns.admin.finding.setting;

import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.SettingReferences;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.settings.ViewText;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the parts of views that have no effect, for one state of the settings.
///
/// @param exists tests whether a zone exists, or is about to be created
public record ViewChecks(Settings settings, Predicate<ZoneId> exists) {

  /// Returns a warning for each view that earlier views shadow completely, by name.
  public Map<String, TextProblem> shadowed() {
    var byName = new TreeMap<String, TextProblem>();
    ViewSettings.views(settings)
        .shadowed()
        .forEach(name ->
            byName.put(
                name,
                FindingCode.ACCESS.of(
                    "view %s is never used, because earlier views match all its clients; move it with swarmctl view set %<s --before VIEW"
                        .formatted(name))));
    return byName;
  }

  List<TextProblem> ofChange(Settings before, View view) {
    var findings = new ArrayList<>(of(view));
    var key = Settings.key(Kind.VIEW, view.getName());
    if (!before.byKey().containsKey(key)) {
      var permissions = new ArrayList<>(new SettingReferences(before).usersOf(key));
      permissions.retainAll(new SettingReferences(settings).usersOf(key));
      if (!permissions.isEmpty()) {
        findings.add(
            FindingCode.ACCESS.of(
                "these existing permissions name view %s and now take effect: %s; remove any that were meant for a former view of this name"
                    .formatted(view.getName(), ViewText.ofUses(permissions))));
      }
    }
    return findings;
  }

  public List<TextProblem> of(View view) {
    return Stream.of(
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
        .map(problem -> FindingCode.ACCESS.of("view " + view.getName() + ": " + problem))
        .toList();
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
    if (exists.test(own)) {
      return Optional.of(
          "the reference to %s has no effect, because %s exists".formatted(zone, own));
    }
    return Optional.of("the referenced zone %s does not exist".formatted(zone))
        .filter(_ -> !exists.test(zone));
  }
}
