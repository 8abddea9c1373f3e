package io.swarmdns.authority.submit;

import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.Zone;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Clears what interrupted edits and moves have left in a placement group, at the node that leads
/// it. Belongs to one thread; blocks.
public final class StrayClearing {
  private static final Logger LOG = LoggerFactory.getLogger(StrayClearing.class);

  private final String author;
  private final GroupParts group;
  private final GroupParts everywhere;
  private final SettingsDoor swarm;
  private final SettingsDoor own;
  private final ZoneMove moves;
  private final Strays strays = new Strays();

  /// @param node this one's name
  /// @param everywhere group 0
  /// @param swarm changes the swarm's settings
  /// @param own changes the group's
  public StrayClearing(
      String node,
      GroupParts group,
      GroupParts everywhere,
      SettingsDoor swarm,
      SettingsDoor own,
      ZoneMove moves) {
    author = "node " + node;
    this.group = group;
    this.everywhere = everywhere;
    this.swarm = swarm;
    this.own = own;
    this.moves = moves;
  }

  /// Looks at the group, and clears what has been astray for long. To be called now and then.
  public void look(long nowMillis) throws InterruptedException {
    boolean leads = group.log().status().leads();
    for (var stray : strays.due(leads ? now() : Set.of(), nowMillis)) {
      LOG.info("clearing up after an edit that was interrupted: {}", stray.origin());
      clear(stray);
    }
  }

  private Set<Strays.Stray> now() {
    return Strays.in(
        group.number(),
        everywhere.state().settings().placedZones(),
        group.store().current().zones().stream().map(Zone::origin).toList(),
        group.state().settings().placedZones());
  }

  private void clear(Strays.Stray stray) throws InterruptedException {
    // What fails is tried again at the next look.
    switch (stray) {
      case Strays.Name(var origin, var placed) ->
          swarm.attempt(author, now -> without(now, origin, placed));
      case Strays.Untold(var origin, var placed) ->
          swarm.attempt(author, now -> ZoneNames.telling(now, List.of(origin), placed::equals));
      case Strays.Mark(var origin, var mark) ->
          own.attempt(author, now -> without(now, origin, mark));
      case Strays.Nameless(var origin) -> swarm.attempt(author, now -> named(now, origin));
      case Strays.Copy(var origin, PlacedZone _) -> moves.clear(author, origin, group.number());
      case Strays.Move(var origin, PlacedZone _) -> moves.resume(author, origin);
    }
  }

  private static Optional<SettingsChange.Builder> without(
      Settings now, DomainName origin, PlacedZone placed) {
    return now.get(Kind.PLACED_ZONE, origin.toString())
        .filter(setting -> setting.getPlacedZone().equals(placed))
        .map(setting ->
            SettingsChange.newBuilder().addExpected(setting).addRemove(setting.getKey()));
  }

  private Optional<SettingsChange.Builder> named(Settings now, DomainName origin) {
    var key = Settings.key(Kind.PLACED_ZONE, origin.toString());
    return now.placedZones().containsKey(origin) || everywhere.store().current().get(origin) != null
        ? Optional.empty()
        : Optional.of(
            SettingsChange.newBuilder()
                .addAbsent(key)
                .addSet(
                    Setting.newBuilder()
                        .setKey(key)
                        .setPlacedZone(PlacedZone.newBuilder().setGroup(group.number()))));
  }
}
