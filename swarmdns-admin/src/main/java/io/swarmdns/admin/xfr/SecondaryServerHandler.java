package io.swarmdns.admin.xfr;

import io.grpc.Status;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.notify.NotifySet;
import io.swarmdns.authority.state.FeatureLevel;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.gossip.channel.GrpcError;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.Secondary;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.DomainName;
import java.util.Optional;

/// Who is told when zones change.
public record SecondaryServerHandler(AdminContext context, SettingsWriter settings) {
  /// Each takes memory for every zone that it lacks.
  private static final int SECONDARIES_MAX = 100;

  private static final int ZONES_MAX = 1_000;

  public Done add(Actor actor, SecondarySetting request) throws InterruptedException {
    var name = name(request.getAddress());
    if (!name.equals(NotifySet.NAME_SERVERS)
        && context.secondaries().isClusterAddress(ServerAddress.parse(name))) {
      throw Arguments.failedPrecondition(
          name + " is a node of this cluster: nodes tell each other by themselves");
    }
    var added =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.SECONDARY, name))
            .setSecondary(secondary(request))
            .build();
    settings.change(actor.author(), now -> addChange(now, added));
    return Done.getDefaultInstance();
  }

  private static Optional<SettingsChange.Builder> addChange(Settings now, Setting added) {
    SettingsWriter.requireLevel(now, FeatureLevel.TRANSFERS);
    var key = added.getSecondary().getKey();
    if (!key.isEmpty() && TsigSharedKey.of(now, DomainName.parse(key)).isEmpty()) {
      throw GrpcError.of(Status.NOT_FOUND, "there is no key " + key + "; see swarmctl key list");
    }
    var before = now.get(Kind.SECONDARY, added.getKey().getName());
    if (before.isEmpty() && now.all(Kind.SECONDARY).size() >= SECONDARIES_MAX) {
      throw GrpcError.of(
          Status.RESOURCE_EXHAUSTED, "there are " + SECONDARIES_MAX + " secondaries: remove one");
    }
    if (before.filter(added::equals).isPresent()) {
      return Optional.empty();
    }
    var change = SettingsChange.newBuilder().addSet(added);
    before.ifPresentOrElse(change::addExpected, () -> change.addAbsent(added.getKey()));
    return Optional.of(change);
  }

  private static Secondary secondary(SecondarySetting request) {
    if (request.getZonesCount() > ZONES_MAX) {
      throw Arguments.invalid("more than " + ZONES_MAX + " zones: leave them out for all");
    }
    var secondary = Secondary.newBuilder();
    if (!request.getKey().isEmpty()) {
      secondary.setKey(Arguments.owner(request.getKey(), DomainName.ROOT).toString());
    }
    request.getZonesList().stream()
        .map(zone -> Arguments.origin(zone).toString())
        .sorted()
        .distinct()
        .forEach(secondary::addZones);
    return secondary.build();
  }

  public Done remove(Actor actor, String address) throws InterruptedException {
    var name = name(address);
    settings.change(
        actor.author(),
        now -> {
          var secondary =
              now.get(Kind.SECONDARY, name)
                  .orElseThrow(() ->
                      GrpcError.of(
                          Status.NOT_FOUND,
                          "no secondary " + name + "; see swarmctl secondary list"));
          return Optional.of(
              SettingsChange.newBuilder().addExpected(secondary).addRemove(secondary.getKey()));
        });
    return Done.getDefaultInstance();
  }

  /// A secondary's name in the settings.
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
}
