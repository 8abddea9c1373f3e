package io.swarmdns.admin.rpc;

import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.finding.FindingMessages;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Decides which zones a caller may read or learn about. A caller that is restricted to zones sees
/// the zones in its scope and the public zones of the default view; all other zones are hidden. The
/// HTTP API further limits an API key to its own zones. Thread-safe.
///
/// @param isMarkedPrivate tests the zone's local copy, in case the settings lag behind
public record ZoneVisibility(
    ZoneLocator locator, ZoneScope scope, Predicate<ZoneId> isMarkedPrivate)
    implements Predicate<ZoneId> {

  /// Matches a word that may be a domain name or a zone ID.
  private static final Pattern NAME =
      Pattern.compile("[\\w*/\\\\-]*+(?:\\.[\\w*/\\\\-]++)*+(?:\\.\\.[\\w-]++)?");

  /// Returns the visibility for the caller of the current call.
  public static ZoneVisibility ofCaller(AdminContext context) {
    var stored = new ZoneLocator(context.state()::settings, context.store());
    return ofCaller(stored, context.served()::isPrivate);
  }

  /// Like [#ofCaller(AdminContext)], but only the settings decide whether a zone is private.
  public static ZoneVisibility ofCaller(ZoneLocator locator) {
    return ofCaller(locator, _ -> false);
  }

  private static ZoneVisibility ofCaller(ZoneLocator locator, Predicate<ZoneId> isMarkedPrivate) {
    return new ZoneVisibility(
        locator, new AccessControl(locator.settings()).callerScope(), isMarkedPrivate);
  }

  /// Returns whether the zone is visible. The zone need not exist.
  @Override
  public boolean test(ZoneId zone) {
    return scope.sees(zone, this::isPrivate);
  }

  /// Returns whether the zone is in the caller's scope, and not merely visible because it is
  /// public.
  public boolean isInScope(ZoneId zone) {
    return scope.allows(zone, this::isPrivate);
  }

  private boolean isPrivate(ZoneId zone) {
    return isPrivate(locator.settings().get(), zone) || isMarkedPrivate.test(zone);
  }

  /// A catalog that lists private zones counts as private, because its records are their names.
  public static boolean isPrivate(Settings settings, ZoneId zone) {
    return settings.isPrivate(zone) || ZoneSelection.listsPrivateZones(settings, zone);
  }

  /// Returns whether the caller may see a finding. Its texts decide only if it lists no zones.
  public boolean shows(TextProblem finding) {
    return finding.getZonesCount() == 0
        ? !mentionsHiddenZone(FindingMessages.text(finding))
        : finding.getZonesList().stream().map(ZoneId::parse).allMatch(this);
  }

  /// Returns whether a message for humans names a hidden zone, or a name in a hidden private zone.
  public boolean mentionsHiddenZone(String text) {
    return !scope.all()
        && NAME.matcher(text)
            .results()
            .filter(word -> !word.group().isEmpty())
            .filter(word -> word.group().contains(".") || text.startsWith(".", word.end()))
            .flatMap(word -> ZoneLocator.parseOrigin(word.group()).stream())
            .anyMatch(name -> !test(name.isInDefaultView() ? enclosingZone(name) : name));
  }

  /// Returns the closest enclosing zone, which may be a deleted private zone, or else the name. A
  /// granted zone counts even before it is created.
  private ZoneId enclosingZone(ZoneId name) {
    return name.origin()
        .upwards()
        .map(ZoneId::of)
        .filter(zone ->
            isPrivate(zone)
                || locator.groupOf(zone).isPresent()
                || scope.selection().zones().contains(zone))
        .findFirst()
        .orElse(name);
  }
}
