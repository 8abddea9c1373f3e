package io.swarmdns.admin.xfr;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.rpc.ZoneListCheck;
import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.ZonePrivacy;
import io.swarmdns.proto.CatalogInfo;
import io.swarmdns.proto.CatalogTemplateSetting;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.FollowCatalogRequest;
import io.swarmdns.proto.FollowedCatalog;
import io.swarmdns.proto.ListCatalogsReply;
import io.swarmdns.proto.OfferCatalogRequest;
import io.swarmdns.proto.OfferedCatalog;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Handles the admin calls for catalog zones (RFC 9432). Any node can handle these calls, because
/// they only access the cluster's settings. The leader of the catalog zone's placement group
/// synchronizes the catalog and records its status.
public record CatalogHandler(AdminContext context, PrimaryServerHandler primaries) {
  /// The maximum length of a template name, which must fit into one string of a TXT record.
  private static final int NAME_MAX = 255;

  /// Starts consuming a catalog zone, so that its member zones are transferred from its primary
  /// servers.
  public Done follow(Actor actor, FollowCatalogRequest request) throws InterruptedException {
    var source = request.getSource();
    var zone = actor.requireZone(source.getOrigin());
    requireAbsent(Kind.OFFERED_CATALOG, zone, "this cluster already produces the catalog");
    boolean hasPrimaries = context.clusterSettings().primarySource(zone).isPresent();
    if (source.getAddressesCount() > 0) {
      var _ =
          primaries.follow(
              actor, source.toBuilder().setMustBeNew(!hasPrimaries).build(), List.of());
    } else if (source.getPrivate()) {
      throw Arguments.invalid(
          "--private requires --from; for an existing zone, run: swarmctl zone set "
              + ShellCommand.word(zone)
              + " --private");
    } else if (!hasPrimaries) {
      throw Arguments.failedPrecondition(
          "specify the catalog's primary server with --from ADDRESS");
    }
    var followed =
        SettingsChanges.setting(Kind.FOLLOWED_CATALOG, zone.toString())
            .setFollowedCatalog(FollowedCatalog.getDefaultInstance());
    return context.changeIfNeeded(
        actor,
        now ->
            now.get(Kind.FOLLOWED_CATALOG, zone.toString()).isPresent()
                ? Optional.empty()
                : Optional.of(SettingsChanges.create(followed)));
  }

  private void requireAbsent(Kind kind, ZoneId zone, String reason) {
    if (context.clusterSettings().get(kind, zone.toString()).isPresent()) {
      throw Arguments.failedPrecondition(
          reason + "; first run swarmctl catalog release " + ShellCommand.word(zone));
    }
  }

  /// Starts producing a catalog zone that lists this cluster's zones.
  public Done offer(Actor actor, OfferCatalogRequest request) throws InterruptedException {
    var id = actor.requireZone(request.getOrigin());
    return context.change(actor, now -> offering(now, id, request));
  }

  /// Validates a produced catalog, and returns the change that stores it.
  public SettingsChange.Builder offering(Settings now, ZoneId id, OfferCatalogRequest request) {
    requireAbsent(
        Kind.FOLLOWED_CATALOG,
        id,
        "this cluster already consumes the catalog from a primary server");
    if (request.getByMetadata()) {
      requireConvertible(id, request);
    }
    ZoneListCheck.requireViews(now, List.of(id.toString()));
    var offered =
        OfferedCatalog.newBuilder()
            .setByMetadata(request.getByMetadata())
            .setIncludePrivate(request.getIncludePrivate());
    request.getZonesList().forEach(zone -> offered.addZones(member(id, zone).toString()));

    if (!request.getByMetadata()
        && now.get(Kind.OFFERED_CATALOG, id.toString()).isEmpty()
        && (context.locator().groupOf(id).isPresent() || now.primarySource(id).isPresent())) {
      throw Arguments.failedPrecondition(
          "a zone with this name already exists; choose another"
              + " name for the catalog, or delete the zone");
    }
    return offerChange(now, id, offered);
  }

  private SettingsChange.Builder offerChange(
      Settings now, ZoneId id, OfferedCatalog.Builder offered) {
    var change = SettingsChange.newBuilder();
    if (!ZoneSelection.listsPrivateZones(now, offered.build())) {
      offered.setListedPrivate(ZoneSelection.listsPrivateZones(now, id));
    } else if (now.isPrivate(id) && context.locator().groupOf(id).isEmpty()) {
      // The mark of a released predecessor would deny the consumers' SOA queries.
      change.addRemove(ZonePrivacy.setting(id).getKey());
    }
    return change.addSet(
        SettingsChanges.setting(Kind.OFFERED_CATALOG, id.toString()).setOfferedCatalog(offered));
  }

  private static ZoneId member(ZoneId catalog, String text) {
    var zone = Arguments.zone(text);
    if (!zone.view().equals(catalog.view())) {
      throw Arguments.invalid(
          "catalog %s cannot list %s, because they are in different views; use one catalog per view"
              .formatted(catalog, zone));
    }
    return zone;
  }

  private void requireConvertible(ZoneId zone, OfferCatalogRequest request) {
    if (request.getZonesCount() > 0) {
      throw Arguments.invalid(
          "a catalog with members by metadata cannot also select zones by name");
    }
    var now = context.clusterSettings();
    if (now.primarySource(zone).isPresent()
        || now.zoneFileNode(zone.toString()).isPresent()
        || context.state().isFromFile(zone)) {
      throw Arguments.failedPrecondition(
          "zone "
              + zone
              + " cannot become a catalog, because its records come from a primary server or a file; first run swarmctl zone release "
              + ShellCommand.word(zone));
    }
  }

  /// Turns a catalog zone and its member zones into ordinary zones. A catalog of private zones
  /// becomes a private zone.
  public Done forget(Actor actor, ZoneRequest request) throws InterruptedException {
    var zone = actor.requireZone(request.getOrigin());
    var done = context.change(actor, now -> release(now, zone));
    return context.clusterSettings().isPrivate(zone)
        ? done.toBuilder().addDiagnostics(FindingCode.SETTINGS.of("it stays private")).build()
        : done;
  }

  /// Returns the change that [#forget] commits.
  public static SettingsChange.Builder release(Settings now, ZoneId zone) {
    var change = SettingsChange.newBuilder();
    Stream.of(Kind.FOLLOWED_CATALOG, Kind.OFFERED_CATALOG, Kind.CATALOG_STANDING)
        .flatMap(kind -> now.get(kind, zone.toString()).stream())
        .forEach(setting -> change.addRemove(setting.getKey()));
    if (change.getRemoveCount() == 0) {
      throw Arguments.notFound("catalog " + zone + " not found; see swarmctl catalog list");
    }
    return ZoneSelection.listsPrivateZones(now, zone)
        ? change.addSet(ZonePrivacy.setting(zone))
        : change;
  }

  /// Confirms the pending deletion of a catalog's member zones. The confirmation covers as many
  /// zones as are currently waiting for confirmation.
  public Done allowRemovals(Actor actor, ZoneRequest request) throws InterruptedException {
    var zone = actor.requireZone(request.getOrigin());
    return context.change(
        actor,
        now -> {
          var followed =
              now.get(Kind.FOLLOWED_CATALOG, zone.toString())
                  .orElseThrow(() ->
                      Arguments.failedPrecondition(
                          "this cluster does not consume a catalog named " + zone));
          int waiting =
              now.get(Kind.CATALOG_STANDING, zone.toString())
                  .map(setting -> setting.getCatalogStanding().getRemovalsWaiting())
                  .orElse(0);
          if (waiting == 0) {
            throw Arguments.failedPrecondition(
                "the catalog has no zone deletions that are waiting for confirmation");
          }
          var next = followed.toBuilder();
          next.getFollowedCatalogBuilder().setRemovalsAllowed(waiting);
          return SettingsChanges.replace(followed, next);
        });
  }

  /// Sets or deletes a template, which specifies the primary servers or the DNSSEC policy for the
  /// member zones of one catalog group.
  public Done setTemplate(Actor actor, CatalogTemplateSetting request) throws InterruptedException {
    var name = request.getName();
    var key = templateKey(name);
    if (request.hasTemplate()) {
      return context.change(
          actor, now -> SettingsChange.newBuilder().addSet(template(now, request)));
    }
    return context.change(
        actor,
        now -> {
          if (now.get(Kind.CATALOG_TEMPLATE, name).isEmpty()) {
            throw Arguments.notFound(
                "catalog template " + Arguments.printable(name) + " not found");
          }
          return SettingsChange.newBuilder().addRemove(key);
        });
  }

  private static SettingKey templateKey(String name) {
    if (name.isEmpty() || name.length() > NAME_MAX) {
      throw Arguments.invalid(
          "a template name must be the name of a group in the catalog, with 1 to "
              + NAME_MAX
              + " characters");
    }
    return Settings.key(Kind.CATALOG_TEMPLATE, name);
  }

  /// Validates a template, and returns its setting.
  public Setting.Builder template(Settings now, CatalogTemplateSetting request) {
    var template = request.getTemplate().toBuilder();
    if (!template.getSigningPolicy().isEmpty()) {
      Arguments.requireSigningPolicy(now, template.getSigningPolicy());
    }
    if (template.getAddressesCount() > 0) {
      var addresses = primaries.externalAddresses(template.getAddressesList(), template.hasTrust());
      template.clearAddresses().addAllAddresses(addresses);
      template.setKey(PrimaryServerHandler.key(now, template.getKey()));
      if (template.hasTrust()) {
        template.setTrust(PrimaryServerHandler.trust(template.getTrust()));
      }
    }
    return Setting.newBuilder().setKey(templateKey(request.getName())).setCatalogTemplate(template);
  }

  public ListCatalogsReply list() {
    var now = context.clusterSettings();
    var reply = ListCatalogsReply.newBuilder();
    Stream.of(Kind.FOLLOWED_CATALOG, Kind.OFFERED_CATALOG)
        .flatMap(kind -> now.all(kind).stream())
        .forEach(setting -> reply.addCatalogs(info(now, setting)));
    for (var setting : now.all(Kind.CATALOG_TEMPLATE)) {
      var name = setting.getKey().getName();
      reply.addTemplatesBuilder().setName(name).setTemplate(setting.getCatalogTemplate());
    }
    return reply.build();
  }

  private static CatalogInfo info(Settings now, Setting setting) {
    var name = setting.getKey().getName();
    var info = CatalogInfo.newBuilder().setOrigin(name);
    if (setting.hasFollowedCatalog()) {
      info.setFollowed(setting.getFollowedCatalog());
    } else {
      info.setOffered(setting.getOfferedCatalog());
    }
    now.get(Kind.CATALOG_STANDING, name)
        .ifPresent(standing -> info.setStanding(standing.getCatalogStanding()));
    now.primarySource(ZoneId.parse(name)).ifPresent(info::setSource);
    now.primaryContact(ZoneId.parse(name)).ifPresent(info::setContact);
    return info.build();
  }
}
