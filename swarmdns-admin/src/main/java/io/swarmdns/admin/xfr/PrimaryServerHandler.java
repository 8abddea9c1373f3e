package io.swarmdns.admin.xfr;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.finding.setting.CheckedChange;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.timed.TimedChangeLookup;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.edit.ZoneCreationChecks;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.finding.Overrides;
import io.swarmdns.authority.guard.HarmRules;
import io.swarmdns.authority.settings.Feature;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneLifetimes;
import io.swarmdns.authority.submit.ZonePrivacy;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.cluster.request.UpdateTarget;
import io.swarmdns.proto.AutoPrimaryChange;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Handles the admin calls for secondary zones and their primary servers. Any node can change this
/// configuration, because it is part of the cluster's settings. The leader of the zone's placement
/// group performs the transfers and records their outcome.
public record PrimaryServerHandler(AdminContext context) {
  /// The maximum number of primary servers for one zone.
  private static final int ADDRESSES_MAX = 8;

  private static final int PIN_BYTES = 32;

  /// Creates a secondary zone, converts an existing zone to one, or changes a secondary zone's
  /// primary servers.
  ///
  /// @param ofNewZone the settings for the request's [ZoneSetup]
  public PrimaryStatus follow(Actor actor, FollowPrimariesRequest request, List<Setting> ofNewZone)
      throws InterruptedException {
    var zone = actor.requireZone(request.getOrigin());
    var source = source(request).setGroup(group(zone, request));
    checkCreation(zone, request);
    if (!request.getMustBeNew()) {
      new TimedChangeLookup(context).requireNone(zone);
    }
    if (request.getMustBeNew()) {
      var lifetimes = new ZoneLifetimes(context.rootGroup(), context.settings());
      var refused = lifetimes.reconcile(actor.author(), zone);
      if (refused.isPresent()) {
        throw SettingsWriter.failure(refused.get());
      }
    }
    var overrides = new Overrides(Arguments.guards(request.getOverrideList()));
    var _ =
        new CheckedChange(context, actor, overrides)
            .commit(
                harm(zone, request).stream().toList(),
                now -> {
                  var change = followChange(now, zone, source, request.getMustBeNew());
                  return Optional.of(withPrivacy(change, now, zone, request).addAllSet(ofNewZone));
                });
    return status(zone);
  }

  private Optional<TextProblem> harm(ZoneId zone, FollowPrimariesRequest request) {
    var now = context.clusterSettings();
    boolean isUndecided =
        request.getMustBeNew() && !request.getPrivate() && !request.getSetup().getPublic();
    return isUndecided && now.supports(Feature.HARM_GUARDS)
        ? HarmRules.publicBelowPrivate(zone, context.locator()::isKnown, now::isPrivate)
        : Optional.empty();
  }

  private void checkCreation(ZoneId zone, FollowPrimariesRequest request) {
    if (request.getPrivate() && !request.getMustBeNew()) {
      throw Arguments.invalid("the field 'private' applies only to a new zone");
    }
    var refused = ZoneCreationChecks.viewRejection(context.clusterSettings(), zone);
    if (refused.isPresent()) {
      throw SettingsWriter.failure(refused.get());
    }
  }

  /// Records the privacy of a new zone together with its primary servers, so that the first
  /// transfer already creates a private zone.
  private static SettingsChange.Builder withPrivacy(
      SettingsChange.Builder change, Settings now, ZoneId zone, FollowPrimariesRequest request) {
    var setting = ZonePrivacy.setting(zone);
    if (request.getPrivate()) {
      return change.addSet(setting);
    }
    boolean succeedsPrivate =
        request.getMustBeNew() && now.isPrivate(zone) && now.primarySource(zone).isEmpty();
    return succeedsPrivate ? change.addRemove(setting.getKey()) : change;
  }

  /// Adds or removes an autoprimary: a primary server that may create secondary zones by sending
  /// NOTIFY.
  public Done changeAutoPrimary(Actor actor, AutoPrimaryChange request)
      throws InterruptedException {
    var setting = autoPrimary(request);
    return context.change(
        actor,
        now -> {
          var change = SettingsChange.newBuilder();
          return request.getRemove() ? change.addRemove(setting.getKey()) : change.addSet(setting);
        });
  }

  /// Validates an autoprimary, and returns its setting.
  public Setting.Builder autoPrimary(AutoPrimaryChange request) {
    var primary =
        request.getPrimary().toBuilder()
            .setAddress(addresses(List.of(request.getPrimary().getAddress()), false).getFirst())
            .setNameServer(
                Arguments.owner(request.getPrimary().getNameServer(), DomainName.ROOT).toString());
    if (!request.getRemove()) {
      requireExternal(primary.getAddress());
    }
    return SettingsChanges.setting(
            Kind.AUTO_PRIMARY, primary.getAddress() + " " + primary.getNameServer())
        .setAutoPrimary(primary);
  }

  static PrimarySource.Trust trust(PrimarySource.Trust wanted) {
    if (wanted.getName().isEmpty() == wanted.getPin().isEmpty()) {
      throw Arguments.invalid(
          "a transfer over TLS requires either a certificate"
              + " name or a public key pin, but not both");
    }
    if (!wanted.getPin().isEmpty() && wanted.getPin().size() != PIN_BYTES) {
      throw Arguments.invalid(
          "a public key pin must be the SHA-256 hash of the key (" + PIN_BYTES + " bytes)");
    }
    return wanted;
  }

  /// Validates the primary servers of a request.
  public PrimarySource.Builder source(FollowPrimariesRequest request) {
    return source(context.clusterSettings(), request);
  }

  public PrimarySource.Builder source(Settings now, FollowPrimariesRequest request) {
    var source =
        PrimarySource.newBuilder()
            .addAllAddresses(externalAddresses(request.getAddressesList(), request.hasTrust()))
            .setKey(key(now, request.getKey()))
            .setZonemd(request.getZonemd())
            .setValidateDnssec(request.getValidateDnssec());
    for (var name : request.getUpdateKeysList()) {
      source.addUpdateKeys(
          name.equals(UpdateTarget.ALL_KEYS) || name.equals(UpdateTarget.UNSIGNED)
              ? name
              : key(now, name));
    }
    return request.hasTrust() ? source.setTrust(trust(request.getTrust())) : source;
  }

  /// Like [#addresses], but rejects the DNS addresses of this cluster's nodes.
  List<String> externalAddresses(List<String> texts, boolean isByTls) {
    var addresses = addresses(texts, isByTls);
    addresses.forEach(this::requireExternal);
    return addresses;
  }

  private void requireExternal(String address) {
    if (context.secondaries().isClusterAddress(ServerAddress.parse(address))) {
      throw Arguments.failedPrecondition(
          address
              + " is a node of this cluster and cannot be a primary server; specify another"
              + " server, or make this cluster the zone's primary with: swarmctl zone release ZONE");
    }
  }

  /// @param isByTls selects the default port for addresses that do not specify one
  private static List<String> addresses(List<String> texts, boolean isByTls) {
    int port = isByTls ? ServerAddress.TLS_PORT : ServerAddress.DNS_PORT;
    if (texts.isEmpty() || texts.size() > ADDRESSES_MAX) {
      throw Arguments.invalid("specify 1 to " + ADDRESSES_MAX + " primary servers");
    }
    var addresses = new ArrayList<String>();
    for (var text : texts) {
      try {
        addresses.add(ServerAddress.parse(text, port).toString());
      } catch (IllegalArgumentException e) {
        throw Arguments.invalid("'" + Arguments.printable(text) + "': " + e.getMessage());
      }
    }
    return addresses;
  }

  static String key(Settings now, String text) {
    if (text.isEmpty()) {
      return "";
    }
    var name = Arguments.origin(text);
    if (TsigSharedKey.of(now, name).isEmpty()) {
      throw Arguments.notFound("TSIG key " + name + " not found; see swarmctl key list");
    }
    return name.toString();
  }

  private int group(ZoneId zone, FollowPrimariesRequest request) {
    return context
        .locator()
        .groupForNew(
            zone.toString(),
            request.hasGroup() ? OptionalInt.of(request.getGroup()) : OptionalInt.empty());
  }

  private SettingsChange.Builder followChange(
      Settings now, ZoneId zone, PrimarySource.Builder source, boolean mustBeNew) {
    if (context.state().isOfferedCatalog(zone)) {
      throw Arguments.failedPrecondition(
          "the zone is a catalog that this cluster produces;"
              + " first run swarmctl catalog release "
              + ShellCommand.word(zone));
    }
    boolean exists = context.locator().groupOf(zone).isPresent();
    var before = now.primarySource(zone);
    if (mustBeNew && exists) {
      throw Arguments.failedPrecondition(
          "the zone already exists; to convert it to a"
              + " secondary zone, run swarmctl zone follow "
              + ShellCommand.word(zone)
              + " --from ADDRESS");
    }
    if (!mustBeNew && !exists && before.isEmpty()) {
      throw ZoneNotFound.failure(context.locator(), zone);
    }
    var fileNode = context.state().followedAt(zone);
    if (fileNode.isPresent()) {
      throw Arguments.failedPrecondition(
          zone
              + " follows a zone file on node "
              + fileNode.get()
              + "; first run swarmctl zone release "
              + ShellCommand.word(zone));
    }
    long asked = before.map(PrimarySource::getAsked).orElse(0L) + 1;
    return change(now, zone, source.setAsked(asked).setGiven(asked))
        .addAbsent(Settings.key(Kind.FOLLOWED_ZONE, zone.toString()));
  }

  private static SettingsChange.Builder change(
      Settings now, ZoneId zone, PrimarySource.Builder source) {
    var setting = SettingsChanges.setting(Kind.PRIMARY_SOURCE, zone.toString());
    return SettingsChanges.put(now, setting.setPrimarySource(source));
  }

  /// Requests an immediate refresh from the primary servers: either a full transfer, or a transfer
  /// only if the serial has increased.
  public PrimaryStatus refresh(Actor actor, ZoneRequest request) throws InterruptedException {
    var zone = actor.requireZone(request.getOrigin());
    context.change(
        actor,
        now -> {
          var source = now.primarySource(zone).orElseThrow(() -> noPrimaryFailure(zone));
          long asked = source.getAsked() + 1;
          var next = source.toBuilder().setAsked(asked);
          for (var guard : Arguments.guards(request.getOverrideList())) {
            if (guard != Guard.MASS_DELETION) {
              throw Arguments.invalid("only the guard mass-deletion applies to transfers");
            }
            next.setOverridden(asked);
          }
          return change(now, zone, request.getWhole() ? next.setGiven(asked) : next);
        });
    return status(zone);
  }

  private StatusRuntimeException noPrimaryFailure(ZoneId zone) {
    return context.locator().groupOf(zone).isEmpty()
        ? ZoneNotFound.failure(context.locator(), zone)
        : Arguments.failedPrecondition(
            zone
                + " is not a secondary zone; to convert it to one, run swarmctl zone follow "
                + ShellCommand.word(zone)
                + " --from ADDRESS");
  }

  private PrimaryStatus status(ZoneId zone) {
    var now = context.clusterSettings();
    var status =
        PrimaryStatus.newBuilder()
            .setOrigin(zone.toString())
            .setSource(now.primarySource(zone).orElseThrow(() -> noPrimaryFailure(zone)));
    now.primaryContact(zone).ifPresent(status::setContact);
    return status.build();
  }

  /// Returns the transfer status of a zone, with its serial and record count if the zone has been
  /// transferred.
  public PrimaryStatus status(ZoneRequest request, GroupHandlerRegistry groups) {
    var id = Arguments.zone(request.getOrigin());
    var store = groups.current().group().store();
    var status = status(id).toBuilder();
    try (var zone = store.lease(id).orElse(null)) {
      if (zone != null) {
        status.setSerial(zone.get().serial()).setRecords(zone.get().recordCount());
      }
    }
    return status.build();
  }
}
