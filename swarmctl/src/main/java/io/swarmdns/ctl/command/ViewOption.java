package io.swarmdns.ctl.command;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The `--view` option. It converts zone arguments to the text of their [ZoneId], so that requests
/// and messages never carry the view separately.
public final class ViewOption {
  @Option(
      names = "--view",
      paramLabel = "VIEW",
      converter = NameConverter.class,
      description = "Select zones in this view. The zone name example.org..VIEW means the same.")
  private String view = ZoneId.DEFAULT_VIEW;

  public boolean isGiven() {
    return !view.isEmpty();
  }

  /// Returns the name of the view, or an empty string if the option was not given.
  public String name() {
    return view;
  }

  /// Returns the ID of a zone that the user has typed.
  ///
  /// @throws CommandFailure if the text and the option name different views
  public String zone(String typed) {
    String id = ZoneOrigins.id(typed);
    String named = ZoneOrigins.view(id);
    if (isGiven() && !named.isEmpty() && !named.equals(view)) {
      throw CommandFailure.usage(
          "%s is in view %s, which contradicts --view %s".formatted(id, named, view));
    }
    return named.isEmpty() ? ZoneOrigins.inView(id, view) : id;
  }

  /// Returns the ID of an optional zone, or an empty string if `typed` is empty.
  public String optionalZone(String typed) {
    if (typed.isEmpty() && isGiven()) {
      throw CommandFailure.usage("--view requires a zone; add --zone ZONE");
    }
    return typed.isEmpty() ? "" : zone(typed);
  }

  /// Returns the IDs of a zone list in which a zone covers its subzones. If the list is empty, the
  /// option selects the view's root, which covers all zones of the view.
  public List<String> zones(List<String> typed) {
    return typed.isEmpty() && isGiven()
        ? List.of(zone("."))
        : typed.stream().map(this::zone).toList();
  }

  /// Returns whether a list should show the zone. Without the option, a list shows all views.
  public boolean lists(String id) {
    return !isGiven() || ZoneOrigins.view(id).equals(view);
  }

  /// Rejects an empty name, so that an unset shell variable cannot select the public zone.
  static final class NameConverter implements ITypeConverter<String> {
    @Override
    public String convert(@Nullable String name) {
      if (name == null || name.isEmpty()) {
        throw new TypeConversionException("the name is empty; for the default view, omit --view");
      }
      try {
        return new ZoneId(DomainName.ROOT, name).view();
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
