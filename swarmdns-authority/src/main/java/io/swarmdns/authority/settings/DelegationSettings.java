package io.swarmdns.authority.settings;

import io.swarmdns.proto.ManagedDelegation;
import io.swarmdns.proto.ManagedDelegation.Stage;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.View;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The delegations that the cluster maintains. Each is a setting of the child zone.
public record DelegationSettings(Settings settings) {
  private static final SettingsLookup<Map<String, List<Setting>>> BY_PARENT =
      new SettingsLookup<>(
          Kind.DELEGATION,
          all -> all.stream().collect(Collectors.groupingBy(it -> it.getDelegation().getParent())));

  /// The kinds of settings that decide whether a delegation reveals its child zone.
  private static final Set<Kind> VISIBILITY = Set.of(Kind.DELEGATION, Kind.PRIVATE_ZONE, Kind.VIEW);

  public static SettingKey key(ZoneId child) {
    return Settings.key(Kind.DELEGATION, child.toString());
  }

  public static ZoneId child(Setting setting) {
    return ZoneId.parse(setting.getKey().getName());
  }

  /// Returns empty unless the cluster maintains the delegation of this existing zone.
  public Optional<ManagedDelegation> of(ZoneId child) {
    return settings
        .get(Kind.DELEGATION, child)
        .filter(DelegationSettings::isActive)
        .map(Setting::getDelegation);
  }

  public static boolean isActive(Setting setting) {
    return setting.getDelegation().getStage() == Stage.ACTIVE;
  }

  /// Adds the step from one stage to the next, if the setting is in the former.
  public void advance(ZoneId child, Stage from, Stage to, SettingsChange.Builder change) {
    settings
        .get(Kind.DELEGATION, child)
        .filter(setting -> setting.getDelegation().getStage() == from)
        .ifPresent(setting ->
            change
                .addExpected(setting)
                .addSetBuilder()
                .mergeFrom(setting)
                .clearRetainedSinceMillis()
                .getDelegationBuilder()
                .setStage(to));
  }

  /// Returns the settings that name a parent zone, including those of deleted child zones.
  public List<Setting> in(ZoneId parent) {
    return settings.mayHave(Kind.DELEGATION)
        ? settings.lookup(BY_PARENT).getOrDefault(parent.toString(), List.of())
        : List.of();
  }

  /// Whether the cluster, and not a person, changes the zone's DS records in its parent.
  public boolean maintainsDs(ZoneId child) {
    return of(child).stream()
        .flatMap(delegation -> delegation.getChild().getRrsetsList().stream())
        .anyMatch(rrset -> rrset.getType() == RrType.DS);
  }

  /// Whether a delegation would reveal the child's name to clients that do not see the child.
  public boolean reveals(ZoneId parent, ZoneId child) {
    return reveals(parent, child, settings::isPrivate);
  }

  /// Like the other overload, for zones whose privacy the settings do not know yet.
  public boolean reveals(ZoneId parent, ZoneId child, Predicate<ZoneId> isPrivate) {
    if (!parent.view().equals(child.view()) || (isPrivate.test(child) && !isPrivate.test(parent))) {
      return true;
    }
    return !child.isInDefaultView()
        && settings.views().stream()
            .map(View::getReferencesList)
            .anyMatch(
                zones -> zones.contains(parent.toString()) && !zones.contains(child.toString()));
  }

  /// Returns the reason for rejecting a change that makes a child zone more hidden than the parent
  /// zone in which the cluster maintains its delegation.
  public Optional<String> violation(SettingsChange change) {
    var touched = Settings.keys(change).filter(key -> VISIBILITY.contains(key.getKind())).toList();
    if (touched.isEmpty()) {
      return Optional.empty();
    }
    var next = new DelegationSettings(settings.with(change));
    boolean isOnlyDelegations = touched.stream().allMatch(key -> key.getKind() == Kind.DELEGATION);
    var affected = isOnlyDelegations ? change.getSetList() : next.settings.all(Kind.DELEGATION);
    return affected.stream()
        .filter(
            setting -> setting.hasDelegation() && next.reveals(setting) && !wasRevealed(setting))
        .findFirst()
        .map(setting -> revelation(setting.getDelegation().getParent(), child(setting)));
  }

  private boolean reveals(Setting setting) {
    var delegation = setting.getDelegation();
    boolean hasRecords = isActive(setting) || delegation.getStage() == Stage.REMOVING;
    return hasRecords && reveals(ZoneId.parse(delegation.getParent()), child(setting));
  }

  /// A restore can combine old delegations with newer privacy, which must not block other changes.
  private boolean wasRevealed(Setting setting) {
    return settings.get(Kind.DELEGATION, child(setting)).filter(this::reveals).isPresent();
  }

  private static String revelation(String parent, ZoneId child) {
    return "the delegation in %s would reveal %s to clients that cannot query that zone; first run %s, and delete the NS, glue and DS records from the parent zone"
        .formatted(parent, child, ShellCommand.of("swarmctl zone set", child, "--no-delegate"));
  }
}
