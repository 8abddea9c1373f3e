package io.swarmdns.zone.view;

import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Describes the zones that one view serves. Immutable. The accessors do not allocate.
public final class ViewZones {
  public static final ViewZones DEFAULT =
      new ViewZones(new ViewDefinition(ZoneId.DEFAULT_VIEW, List.of(), List.of(), false, Set.of()));

  private final String name;
  private final boolean inherits;
  private final Set<ZoneId> references;
  private final List<String> sources;

  ViewZones(ViewDefinition definition) {
    name = definition.name();
    inherits = definition.inherits();
    references = Set.copyOf(definition.references());
    var referred = references.stream().map(ZoneId::view);
    var inherited = inherits ? Stream.of(ZoneId.DEFAULT_VIEW) : Stream.<String>empty();
    // The reverse order puts the default view, whose name is empty, last.
    var others = Stream.concat(referred, inherited).distinct().sorted().toList().reversed();
    sources = List.copyOf(Stream.concat(Stream.of(name), others.stream()).toList());
  }

  public String name() {
    return name;
  }

  public boolean isDefault() {
    return name.isEmpty();
  }

  /// Returns the views that hold this view's zones. If several of these zones have the same origin,
  /// the order decides: this view comes first, and the default view comes last.
  public List<String> sources() {
    return sources;
  }

  /// Returns whether the zone belongs to this view, is inherited, or is referred to.
  public boolean serves(ZoneId zone) {
    return zone.view().equals(name)
        || (inherits && zone.isInDefaultView())
        || references.contains(zone);
  }
}
