package io.swarmdns.admin.xfr;

import io.swarmdns.admin.finding.setting.CheckedChange;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.rpc.ZoneListCheck;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.notify.NotifyAction;
import io.swarmdns.authority.notify.NotifyOptions;
import io.swarmdns.authority.notify.NotifySet;
import io.swarmdns.authority.notify.SecondaryReply;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.RemoveSecondaryRequest;
import io.swarmdns.proto.Secondary;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.ZoneAtSecondaries;
import io.swarmdns.proto.ZoneAtSecondary;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adds and removes secondary servers, and sends them NOTIFY messages and SOA queries on request.
public record SecondaryServerHandler(AdminContext context, GroupHandlerRegistry groups) {
  /// Limits memory use, because the leader tracks every out-of-date zone for each secondary server.
  private static final int SECONDARIES_MAX = 100;

  private static final int ZONES_MAX = 1_000;

  public Done add(Actor actor, SecondarySetting request) throws InterruptedException {
    var added = secondary(request);
    return store(
        actor,
        request.getAddress(),
        _ -> added,
        old ->
            Stream.of(old)
                .filter(it -> !it.equals(added))
                .map(it ->
                    "replaced the server's previous setting: "
                        + text(it)
                        + ". To add zones instead, use --append"));
  }

  public Done append(Actor actor, SecondarySetting request) throws InterruptedException {
    if (request.getZonesCount() == 0 || request.getKeyOverridesCount() > 0) {
      throw Arguments.invalid("to append zones, specify at least one zone and no key overrides");
    }
    var added = secondary(request);
    var more = NotifyOptions.of(added);
    return store(
        actor,
        request.getAddress(),
        now -> now.map(it -> append(NotifyOptions.of(it), more)).orElse(added),
        old -> replacedKeys(NotifyOptions.of(old), more));
  }

  private static Stream<String> replacedKeys(NotifyOptions old, NotifyOptions more) {
    return more.zones().stream()
        .filter(zone -> old.covers(zone) && !old.keyFor(zone).equals(more.key()))
        .map(zone ->
            "replaced the previous setting: "
                + text(zone.toString(), old.keyFor(zone).map(DomainName::toString).orElse("")));
  }

  /// A server has one flag for private zones, so a different flag would widen the old zones or the
  /// new ones.
  private static Secondary append(NotifyOptions before, NotifyOptions more) {
    if (before.includesPrivate() != more.includesPrivate()) {
      throw Arguments.failedPrecondition(
          "the server was added "
              + (before.includesPrivate() ? "with" : "without")
              + " --include-private, which applies to all of its zones; append zones in the"
              + " same way, or add the server again without --append");
    }
    return before.append(more.zones(), more.key());
  }

  private static String text(Secondary setting) {
    var zones =
        setting.getZonesCount() == 0 ? "all zones" : String.join(", ", setting.getZonesList());
    return text(
            zones + (setting.getIncludePrivate() ? " including private zones" : ""),
            setting.getKey())
        + setting.getKeyOverridesList().stream()
            .map(each -> ", but " + text(each.getZone(), each.getKey()))
            .collect(Collectors.joining());
  }

  private static String text(String zones, String key) {
    return zones + (key.isEmpty() ? " without a TSIG key" : " with TSIG key " + key);
  }

  /// @param next computes the server's new setting from the current one
  /// @param replacements describes the parts of the current setting that end
  private Done store(
      Actor actor,
      String address,
      Function<Optional<Secondary>, Secondary> next,
      Function<Secondary, Stream<String>> replacements)
      throws InterruptedException {
    var name = externalName(address);
    var done = Done.newBuilder();
    var findings =
        new CheckedChange(context, actor)
            .commit(now -> {
              var old = now.get(Kind.SECONDARY, name).map(Setting::getSecondary);
              var replaced = old.stream().flatMap(replacements).toList();
              done.clear().addAllDiagnostics(FindingCode.SETTING_REPLACED.ofEach(replaced));
              return addChange(
                  now,
                  SettingsChanges.setting(Kind.SECONDARY, name)
                      .setSecondary(next.apply(old))
                      .build());
            });
    return done.addAllDiagnostics(findings).build();
  }

  /// Returns the name of a server's setting, unless the server is a node of this cluster.
  public String externalName(String address) {
    var name = name(address);
    if (!name.equals(NotifySet.NAME_SERVERS)
        && context.secondaries().isClusterAddress(ServerAddress.parse(name))) {
      throw Arguments.failedPrecondition(
          name
              + " is a node of this cluster and cannot be added as a secondary"
              + " server; nodes replicate zones among themselves automatically");
    }
    return name;
  }

  public static Optional<SettingsChange.Builder> addChange(Settings now, Setting added) {
    var secondary = added.getSecondary();
    ZoneListCheck.requireViews(now, secondary.getZonesList());
    requireZoneLimit(Math.max(secondary.getZonesCount(), secondary.getKeyOverridesCount()));
    for (var key : NotifyOptions.keys(secondary).toList()) {
      if (TsigSharedKey.of(now, DomainName.parse(key)).isEmpty()) {
        throw Arguments.notFound("TSIG key " + key + " not found; see swarmctl key list");
      }
    }
    var before = now.get(Kind.SECONDARY, added.getKey().getName());
    if (before.isEmpty() && now.all(Kind.SECONDARY).size() >= SECONDARIES_MAX) {
      throw Arguments.exhausted(
          "the limit of "
              + SECONDARIES_MAX
              + " secondary servers has been reached; remove a secondary server first");
    }
    if (before.filter(added::equals).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(SettingsChanges.put(now, added.toBuilder()));
  }

  private static void requireZoneLimit(int zones) {
    if (zones > ZONES_MAX) {
      throw Arguments.invalid(
          "a secondary server can be restricted to at most "
              + ZONES_MAX
              + " zones; omit the list to include all zones");
    }
  }

  private static String keyName(String text) {
    return text.isEmpty() ? "" : Arguments.owner(text, DomainName.ROOT).toString();
  }

  public static Secondary secondary(SecondarySetting request) {
    requireZoneLimit(request.getZonesCount());
    var secondary =
        Secondary.newBuilder()
            .setKey(keyName(request.getKey()))
            .setIncludePrivate(request.getIncludePrivate());
    for (var override : request.getKeyOverridesList()) {
      secondary
          .addKeyOverridesBuilder()
          .setZone(Arguments.zone(override.getZone()).toString())
          .setKey(keyName(override.getKey()));
    }
    request.getZonesList().stream()
        .map(zone -> Arguments.zone(zone).toString())
        .sorted()
        .distinct()
        .forEach(secondary::addZones);
    return secondary.build();
  }

  public Done remove(Actor actor, RemoveSecondaryRequest request) throws InterruptedException {
    var name = name(request.getAddress());
    var missing =
        "secondary server "
            + name
            + " not found; see swarmctl secondary list. Remove an ALSO-NOTIFY server from the zone's metadata with the HTTP API";
    return context.change(
        actor,
        now ->
            SettingsChanges.remove(
                now.get(Kind.SECONDARY, name).orElseThrow(() -> Arguments.notFound(missing))));
  }

  /// Returns the name under which a secondary server is stored in the settings.
  private static String name(String address) {
    if (address.equals(NotifySet.NAME_SERVERS)) {
      return address;
    }
    try {
      return ServerAddress.parse(address).toString();
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid("'" + Arguments.printable(address) + "': " + e.getMessage());
    }
  }

  public ZoneAtSecondaries sendNotify(Actor actor, ZoneRequest request) {
    return send(NotifyAction.NOTIFY, actor.requireZone(request.getOrigin()));
  }

  public ZoneAtSecondaries querySerials(ZoneRequest request) {
    return send(NotifyAction.SOA_QUERY, Arguments.zone(request.getOrigin()));
  }

  /// Blocks for several seconds if a secondary server does not respond.
  private ZoneAtSecondaries send(NotifyAction action, ZoneId id) {
    var group = groups.current().group();
    int serial;
    try (var zone =
        group.store().lease(id).orElseThrow(() -> ZoneNotFound.failure(context.locator(), id))) {
      serial = zone.get().serial();
    }
    var shown = ZoneAtSecondaries.newBuilder().setOrigin(id.toString()).setSerial(serial);
    for (var served :
        Stream.concat(Stream.of(id), context.locator().servedAs(id).stream()).toList()) {
      var view = served.equals(id) ? "" : served.view();
      context
          .secondaries()
          .send(action, served, group.number(), serial)
          .forEach((server, reply) ->
              shown.addSecondaries(
                  toProto(reply).setAddress(server.address().toString()).setView(view)));
    }
    return shown.build();
  }

  private static ZoneAtSecondary.Builder toProto(SecondaryReply reply) {
    var shown = ZoneAtSecondary.newBuilder();
    return switch (reply) {
      case SecondaryReply.Acknowledged _ -> shown;
      case SecondaryReply.Serial(int serial) -> shown.setSerial(serial);
      case SecondaryReply.Ahead ahead -> shown.setSerial(ahead.serial());
      case SecondaryReply.Refused(String reason) -> shown.setProblem(reason);
      case SecondaryReply.NotifyRefused refused -> shown.setProblem(refused.reasonAndRemedy());
      case SecondaryReply.NoResponse(String reason) ->
          shown.setProblem(reason).setUnreachable(true);
    };
  }
}
