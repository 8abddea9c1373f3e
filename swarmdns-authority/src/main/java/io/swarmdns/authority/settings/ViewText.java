package io.swarmdns.authority.settings;

import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import java.util.List;
import java.util.stream.Collectors;

/// Describes views in the audit log and in messages.
public final class ViewText {
  private static final int ELEMENTS_SHOWN = 20;

  private static final int USES_MAX = 10;

  private ViewText() {}

  static String of(View view) {
    return "sort key "
        + view.getPosition()
        + " (lower keys are matched first)"
        + list("clients", view.getClientsList().stream().map(ViewText::of).toList())
        + list("local addresses", view.getLocalAddressesList().stream().map(ViewText::of).toList())
        + list("references", view.getReferencesList())
        + (view.getNoInherit() ? "; no inherited zones" : "");
  }

  /// Formats an element of a match list in the syntax of `swarmctl view create --from`.
  public static String of(ViewMatch match) {
    var text =
        (match.getNetwork() + (match.getKey().isEmpty() ? "" : " key " + match.getKey())).strip();
    return (match.getNegated() ? "!" : "") + (text.isEmpty() ? "any" : text);
  }

  static String list(String title, List<String> all) {
    var shown = all.subList(0, Math.min(all.size(), ELEMENTS_SHOWN));
    var more = all.size() == shown.size() ? "" : " and " + (all.size() - shown.size()) + " more";
    return all.isEmpty() ? "" : "; " + title + " " + String.join(", ", shown) + more;
  }

  /// Lists the first of the zones or settings that depend on a view.
  public static String ofUses(List<?> uses) {
    return uses.stream().limit(USES_MAX).map(String::valueOf).collect(Collectors.joining(", "))
        + (uses.size() > USES_MAX ? " and " + (uses.size() - USES_MAX) + " more" : "");
  }
}
