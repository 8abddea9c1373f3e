package io.swarmdns.admin.xfr;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.notify.NotifySet;
import io.swarmdns.authority.notify.SecondaryState;
import io.swarmdns.proto.ListSecondariesReply;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.Secondary;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SecondaryStatus;
import io.swarmdns.proto.SecondaryStatus.Contact;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Lists the secondary servers with their status. Each node tracks this status only for the
/// placement groups that it leads, so the reports of all nodes are merged.
public record SecondaryListHandler(AdminContext context) {
  private static final int EXAMPLES_MAX = 5;
  private static final int METADATA_ZONES_MAX = 100;

  /// Returns the merged reports of all nodes, or only this node's report if another node forwarded
  /// the call. Blocks.
  public ListSecondariesReply list() {
    var all = new LinkedHashMap<String, SecondaryStatus>();
    for (var setting : context.clusterSettings().all(Kind.SECONDARY)) {
      all.put(setting.getKey().getName(), status(setting));
    }
    addAlsoNotify(all);
    var reports = new ArrayList<SecondaryStatus>();
    context.secondaries().states().forEach(state -> reports.add(status(state)));
    var request = ListSecondariesRequest.getDefaultInstance();
    for (var reply : context.remoteGroups().callPeers(admin -> admin.listSecondaries(request))) {
      reports.addAll(reply.getSecondariesList());
    }
    for (var report : reports) {
      all.merge(report.getSetting().getAddress(), report, SecondaryListHandler::merge);
    }
    return ListSecondariesReply.newBuilder().addAllSecondaries(all.values()).build();
  }

  /// Adds the servers in the ALSO-NOTIFY metadata of the zones.
  private void addAlsoNotify(Map<String, SecondaryStatus> all) {
    var now = context.clusterSettings();
    var zonesByServer = new TreeMap<String, List<String>>();
    for (var setting : now.all(Kind.ZONE_METADATA)) {
      var zone = setting.getKey().getName();
      for (var server : NotifySet.alsoNotify(now, ZoneId.parse(zone))) {
        zonesByServer
            .computeIfAbsent(server.address().toString(), _ -> new ArrayList<>())
            .add(zone);
      }
    }
    zonesByServer.forEach((address, zones) -> {
      var setting =
          SecondarySetting.newBuilder()
              .setAddress(address)
              .addAllZones(zones.stream().limit(METADATA_ZONES_MAX).toList());
      var unlisted = SecondaryStatus.newBuilder().setSetting(setting).setOfMetadata(true).build();
      all.put(
          address,
          all.getOrDefault(address, unlisted).toBuilder().setAlsoNotifyZones(zones.size()).build());
    });
  }

  private static SecondaryStatus status(Setting setting) {
    Secondary secondary = setting.getSecondary();
    return SecondaryStatus.newBuilder()
        .setSetting(
            SecondarySetting.newBuilder()
                .setAddress(setting.getKey().getName())
                .setKey(secondary.getKey())
                .addAllZones(secondary.getZonesList())
                .setIncludePrivate(secondary.getIncludePrivate())
                .addAllKeyOverrides(secondary.getKeyOverridesList()))
        .build();
  }

  private static SecondaryStatus status(SecondaryState state) {
    var options = state.server().options();
    return SecondaryStatus.newBuilder()
        .setSetting(
            SecondarySetting.newBuilder()
                .setAddress(state.server().address().toString())
                .setKey(options.key().map(DomainName::toString).orElse("")))
        .setOfNsRecords(true) // Ignored if the server is configured in the settings.
        .setContact(
            switch (state.contact()) {
              case UNKNOWN -> Contact.CONTACT_UNSPECIFIED;
              case REACHABLE -> Contact.REACHED;
              case UNREACHABLE -> Contact.SILENT_SECONDARY;
            })
        .setZonesBehind(state.zonesBehind())
        .setZonesAhead(state.zonesAhead())
        .setBehindSeconds(state.behindMillis() / 1_000)
        .addAllExamples(state.examples().stream().map(ZoneId::toString).toList())
        .setProblem(state.problemAndRemedy())
        .build();
  }

  private static SecondaryStatus merge(SecondaryStatus one, SecondaryStatus other) {
    var both =
        one.toBuilder()
            .setContact(merge(one.getContact(), other.getContact()))
            .setZonesBehind(one.getZonesBehind() + other.getZonesBehind())
            .setZonesAhead(one.getZonesAhead() + other.getZonesAhead())
            .setBehindSeconds(Math.max(one.getBehindSeconds(), other.getBehindSeconds()))
            .setProblem(
                one.getProblem().isEmpty() || other.getZonesAhead() > 0
                    ? other.getProblem()
                    : one.getProblem());
    other.getExamplesList().stream()
        .limit(Math.max(0, EXAMPLES_MAX - one.getExamplesCount()))
        .forEach(both::addExamples);
    return both.build();
  }

  /// Merges two nodes' views of a secondary server. "Reached" wins, because the other node's failed
  /// attempt may be old.
  private static Contact merge(Contact one, Contact other) {
    return one == Contact.REACHED || other == Contact.CONTACT_UNSPECIFIED ? one : other;
  }
}
