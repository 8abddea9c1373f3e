package io.swarmdns.authority.settings;

import io.swarmdns.proto.Grant;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.view.QueryGrant;
import io.swarmdns.zone.view.ViewDefinition;
import io.swarmdns.zone.view.Views;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Converts the stored views and query grants for the query engine. A setting that this version
/// does not understand never gives a client more access.
public final class ViewSettings {
  private static final Logger LOG = LoggerFactory.getLogger(ViewSettings.class);

  private static final SettingsLookup<Views> VIEWS =
      new SettingsLookup<>(Kind.VIEW, all -> compile(Settings.of(all).views()));

  private ViewSettings() {}

  /// Returns the compiled views, which are cached until a view changes.
  public static Views views(Settings settings) {
    return settings.lookup(VIEWS);
  }

  private static Views compile(List<View> stored) {
    try {
      return new Views(stored.stream().map(ViewSettings::definition).toList());
    } catch (IllegalArgumentException e) {
      // Skipping only the invalid view would admit its clients to the later views.
      LOG.error(
          ProblemMarkers.UNTIL_RESTART,
          "all clients get the default view, because a stored view is invalid: {};"
              + " check the views with: swarmctl view list",
          e.getMessage());
      return Views.NONE;
    }
  }

  private static ViewDefinition definition(View view) {
    return new ViewDefinition(
        view.getName(),
        view.getClientsList().stream().map(ViewSettings::match).toList(),
        view.getLocalAddressesList().stream().map(ViewSettings::match).toList(),
        !view.getNoInherit(),
        parseAll(view.getReferencesList(), ZoneId::parse));
  }

  private static ViewDefinition.Match match(ViewMatch match) {
    return new ViewDefinition.Match(
        Optional.of(match.getNetwork()).filter(text -> !text.isEmpty()).map(Prefix::parse),
        Optional.of(match.getKey()).filter(text -> !text.isEmpty()).map(DomainName::parse),
        match.getNegated());
  }

  /// Returns the query grants and exceptions. As in the ACL for other requests, an invalid grant is
  /// ignored, and an invalid exception denies everything.
  static List<QueryGrant> queryGrants(Settings settings) {
    var grants = new ArrayList<QueryGrant>();
    for (var setting : settings.all(Kind.GRANT)) {
      var grant = setting.getGrant();
      if (grant.getVerbsList().contains(Grant.Verb.QUERY)) {
        var parsed = queryGrant(grant);
        if (parsed.isEmpty() && grant.getException()) {
          return List.of();
        }
        parsed.ifPresent(grants::add);
      }
    }
    return grants;
  }

  private static Optional<QueryGrant> queryGrant(Grant grant) {
    try {
      return Optional.of(
              new QueryGrant(
                  grant.getException(),
                  parseAll(grant.getNetworksList(), Prefix::parse),
                  parseAll(grant.getKeysList(), DomainName::parse),
                  parseAll(grant.getZonesList(), ZoneId::parse),
                  grant.getIncludePrivate()))
          .filter(_ -> grant.getUnknownFields().asMap().isEmpty());
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static <T> Set<T> parseAll(List<String> texts, Function<String, T> parse) {
    return texts.stream().map(parse).collect(Collectors.toUnmodifiableSet());
  }
}
