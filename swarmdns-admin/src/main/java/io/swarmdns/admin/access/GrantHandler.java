package io.swarmdns.admin.access;

import io.swarmdns.admin.finding.change.ViewWarnings;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.GrantValidator;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.rpc.ZoneListCheck;
import io.swarmdns.authority.acl.MetadataAcl;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.GrantNumbers;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.ListGrantsReply;
import io.swarmdns.proto.RemoveGrantsRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Adds, lists and removes grants, which allow DNS clients to query private zones, transfer zones,
/// send NOTIFY or send dynamic updates.
public record GrantHandler(AdminContext context) {
  public static final int GRANTS_MAX = 10_000;
  private static final int REPLY_BYTES_MAX = 3 << 20;

  /// Returns the noun that messages use for an ACL entry: "exception" if the entry is an exception,
  /// otherwise "grant".
  static String noun(Grant grant) {
    return grant.getException() ? "exception" : "grant";
  }

  public GrantInfo add(Actor actor, Grant request) throws InterruptedException {
    var grant =
        GrantValidator.validate(request).toBuilder()
            .setCreatedMillis(context.clock().millis())
            .build();
    ZoneListCheck.requireViews(context.clusterSettings(), grant.getZonesList());
    var ofViews = new ViewWarnings(context);
    var before = ofViews.ofSettings();
    context.changeIfNeeded(
        actor, now -> find(now, grant).isPresent() ? Optional.empty() : addChange(now, grant));
    var warnings =
        new ArrayList<>(
            new GrantAdvice(context.locator(), context.clusterSettings(), Set.of()).of(grant));
    warnings.addAll(ofViews.ofSettingsSince(before));
    if (GrantAdvice.isOpen(grant)
        && grant.getNetworksCount() == 0
        && !grant.getVerbsList().contains(Verb.UPDATE)) {
      warnings.add(
          FindingCode.OPEN_GRANT.of(
              "this grant has neither keys nor networks, so it applies to anybody"));
    }
    return find(context.clusterSettings(), grant)
        .map(GrantHandler::info)
        .orElseGet(GrantInfo::newBuilder)
        .addAllDiagnostics(warnings)
        .build();
  }

  /// Finds an existing grant that equals the given one, ignoring the creation time.
  private static Optional<Setting> find(Settings now, Grant grant) {
    var wanted = grant.toBuilder().clearCreatedMillis().build();
    return now.all(Kind.GRANT).stream()
        .filter(
            existing -> existing.getGrant().toBuilder().clearCreatedMillis().build().equals(wanted))
        .findFirst();
  }

  private static Optional<SettingsChange.Builder> addChange(Settings now, Grant grant) {
    var existing = now.all(Kind.GRANT);
    if (existing.size() >= GRANTS_MAX) {
      throw Arguments.exhausted(
          "the limit of " + GRANTS_MAX + " grants has been reached; revoke an unused grant first");
    }
    int number = 1 + GrantNumbers.last(now);
    var setting = SettingsChanges.setting(Kind.GRANT, Integer.toString(number));
    var change = SettingsChanges.create(setting.setGrant(grant));
    // Make the change fail if one of the grant's TSIG keys is deleted concurrently.
    grant.getKeysList().forEach(name -> change.addExpected(Arguments.tsigKey(now, name)));
    return Optional.of(change);
  }

  public static int number(Setting grant) {
    return Integer.parseInt(grant.getKey().getName());
  }

  private static GrantInfo.Builder info(Setting setting) {
    return GrantInfo.newBuilder().setNumber(number(setting)).setGrant(setting.getGrant());
  }

  public ListGrantsReply list() {
    var ofMetadata =
        context.clusterSettings().all(Kind.ZONE_METADATA).stream()
            .map(setting ->
                new MetadataAcl(
                    ZoneId.parse(setting.getKey().getName()),
                    new MetadataEntries(setting.getZoneMetadata())))
            .flatMap(MetadataAcl::grants)
            .toList();
    var reply = ListGrantsReply.newBuilder().addAllGrants(numbered(context.clusterSettings()));
    int bytes = reply.build().getSerializedSize();
    for (var grant : ofMetadata) {
      bytes += grant.getSerializedSize();
      if (bytes > REPLY_BYTES_MAX || reply.getMetadataGrantsCount() == GRANTS_MAX) {
        break;
      }
      reply.addMetadataGrantsBuilder().setGrant(grant);
    }
    return reply
        .setMetadataGrantsOmitted(ofMetadata.size() - reply.getMetadataGrantsCount())
        .build();
  }

  static List<GrantInfo> numbered(Settings now) {
    return now.all(Kind.GRANT).stream()
        .sorted(Comparator.comparingInt(GrantHandler::number))
        .map(grant -> info(grant).build())
        .toList();
  }

  public Done remove(Actor actor, RemoveGrantsRequest request) throws InterruptedException {
    if (request.getNumbersCount() == 0) {
      throw Arguments.invalid("specify the numbers of the grants to revoke; see swarmctl grants");
    }
    return context.change(
        actor,
        now -> {
          var change = SettingsChange.newBuilder();
          for (int number : request.getNumbersList().stream().distinct().toList()) {
            var text = Integer.toUnsignedString(number);
            var existing = Arguments.existing(now, Kind.GRANT, text, "grant", "grants");
            change.addExpected(existing).addRemove(existing.getKey());
          }
          return change;
        });
  }
}
