package io.swarmdns.admin.doctor;

import io.grpc.BindableService;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.check.ClusterRecords;
import io.swarmdns.admin.doctor.Checklist.Item;
import io.swarmdns.admin.finding.setting.GrantAdvice;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.notify.SecondaryReply;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.BackupsReply;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.CheckZoneRequest;
import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.DoctorCheck.State;
import io.swarmdns.proto.DoctorReport;
import io.swarmdns.proto.DoctorRequest;
import io.swarmdns.proto.ExamineNodeRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.ListGrantsReply;
import io.swarmdns.proto.ListGrantsRequest;
import io.swarmdns.proto.ListSecondariesReply;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.NodeExamination;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.ZoneFinding;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Handles `swarmctl doctor` by calling other operations with the caller's identity. Blocks.
public record DoctorHandler(AdminContext context, BindableService service) {
  private static final int ZONES_MAX = 1_000;
  private static final Duration ZONES_TIME_MAX = Duration.ofSeconds(10);
  private static final Duration DRILL_AGE_MAX = Duration.ofDays(90);

  public DoctorReport report(Actor actor, DoctorRequest request) throws IOException {
    actor.require(request.getExternal() ? Level.EDITOR : Level.READER).requireAllZones();
    var list = new Checklist();
    try (var channel = AdminChannel.ofCurrentCaller(service, context.workers())) {
      var admin = channel.stub();
      var status = admin.getStatus(StatusRequest.getDefaultInstance());
      var zones = admin.listZones(ListZonesRequest.newBuilder().setPageSize(ZONES_MAX).build());
      var problems =
          status.getProblemsList().stream().map(ProblemMessages::fromClusterProblem).toList();
      problems.stream()
          .filter(problem -> !problem.is(ProblemKind.ROOT_KEY))
          .forEach(problem -> addProblem(problem, list));
      checkBackups(admin.getBackups(BackupsRequest.getDefaultInstance()), list);
      var secondaries = admin.listSecondaries(ListSecondariesRequest.getDefaultInstance());
      var nameServers =
          new NameServerCheck(
              new ClusterRecords(context, admin),
              status,
              secondaries.getSecondariesList().stream()
                  .map(server -> server.getSetting().getAddress())
                  .toList());
      checkZones(admin, request, zones, nameServers, list);
      var nodes =
          examineAll(
              admin,
              ExamineNodeRequest.getDefaultInstance(),
              list,
              Item.ROOT_KEY,
              Item.CERTIFICATE);
      nodes.forEach(node -> checkRootKey(node, list));
      addOtherRootKeys(problems, nodes, list);
      new CertificateCheck(context.clusterSettings(), nameServers).run(nodes, list);
      checkSecondaries(admin, secondaries, zones.getZonesList(), list);
      checkGrants(admin.listGrants(ListGrantsRequest.getDefaultInstance()), list);
      new HiddenRecordsCheck(context, admin).run(list);
    }
    return list.toMessage();
  }

  private static void addProblem(Problem problem, Checklist list) {
    var kind = problem.kind().orElse(null);
    if (kind == ProblemKind.NO_BACKUPS) {
      return; // The check of the backups reports it.
    }
    var item =
        switch (kind) {
          case TLS_CERTIFICATE -> Item.CERTIFICATE;
          case ROOT_KEY -> Item.ROOT_KEY;
          case VAULT, VAULT_UNUSABLE, VAULT_INCOMPLETE, BACKUP_LOST, LOCK_UNVERIFIED -> Item.BACKUP;
          case null, default -> Item.STATUS;
        };
    var text =
        problem.nodes().isEmpty()
            ? problem.message()
            : "at %s: %s".formatted(String.join(", ", problem.nodes()), problem.text());
    list.add(
        item,
        problem.severity() == ClusterProblem.Severity.CRITICAL ? State.FAILED : State.WARNING,
        text);
  }

  private void checkBackups(BackupsReply backups, Checklist list) {
    if (backups.getRecipientsCount() == 0) {
      list.add(
          Item.BACKUP,
          State.FAILED,
          "no backups are created",
          ShellCommand.of("swarmctl backup setup NAME"));
    }
    if (!list.hasFailed(Item.BACKUP)) {
      backups.getGroupsList().stream()
          .flatMap(group -> group.getSaved().getRefusalsList().stream())
          .distinct()
          .forEach(refusal -> list.add(Item.BACKUP, State.FAILED, refusal));
    }
    // A copy is listed under the name of its node, or under the location of its external vault.
    if (!list.hasFailed(Item.BACKUP)
        && backups.getGroupsList().stream()
            .anyMatch(group ->
                group.getSaved().getNodesList().stream().allMatch(place -> !place.contains("/")))) {
      list.add(
          Item.BACKUP,
          State.FAILED,
          "the newest backup is stored only on the cluster's own nodes, and would be lost with them; configure the same shared directory or S3 bucket on all primary nodes, and run swarmctl backup now",
          ShellCommand.of("swarmdnsd set-config backup.vaults=/mnt/backups/dns"));
    }
    var drill = backups.getDrill();
    var command = ShellCommand.of("swarmctl backup drill --key FILE");
    boolean hasFailed = !drill.getFailure().isEmpty() || drill.getDifferingCount() > 0;
    if (hasFailed) {
      list.add(
          Item.BACKUP,
          State.FAILED,
          "the last drill could not restore the backups; swarmctl backup list shows the cause");
    }
    if (!backups.hasDrill() || hasFailed) {
      list.add(
          Item.DRILL,
          State.FAILED,
          backups.hasDrill() ? "the last drill failed" : "no drill has been run",
          command);
    } else if (context.clock().millis() - drill.getTimeMillis() > DRILL_AGE_MAX.toMillis()) {
      list.add(
          Item.DRILL,
          State.WARNING,
          "the last drill is more than " + DRILL_AGE_MAX.toDays() + " days old",
          command);
    }
  }

  private static void checkRootKey(NodeExamination node, Checklist list) {
    for (var file : node.getRootKeyFilesList()) {
      if (file.endsWith("/root.key")) {
        list.add(
            Item.ROOT_KEY,
            State.FAILED,
            "a standalone node keeps its root key; run swarmdnsd init on the first machine, and swarmdnsd join on the others");
      } else {
        // The key may belong to an abandoned cluster, and must not overwrite the real one.
        list.add(
            Item.ROOT_KEY,
            State.FAILED,
            "a root key is still on "
                + node.getNode()
                + "; that key gives full control of its cluster",
            ShellCommand.of("mv -i", file, "/media/stick/swarm-root-" + node.getNode() + ".key"));
      }
    }
  }

  /// A node also reports a root key in its bootstrap directory, which its examination may omit.
  private static void addOtherRootKeys(
      List<Problem> problems, List<NodeExamination> nodes, Checklist list) {
    var reported =
        nodes.stream()
            .filter(node -> node.getRootKeyFilesCount() > 0)
            .map(NodeExamination::getNode)
            .toList();
    for (var problem : problems) {
      if (problem.is(ProblemKind.ROOT_KEY) && Collections.disjoint(reported, problem.nodes())) {
        addProblem(problem, list);
      }
    }
  }

  private static void checkGrants(ListGrantsReply grants, Checklist list) {
    var all = new ArrayList<>(grants.getGrantsList());
    all.addAll(grants.getMetadataGrantsList());
    for (var info : all) {
      var grant = info.getGrant();
      if (grant.getVerbsList().contains(Grant.Verb.UPDATE) && GrantAdvice.isOpen(grant)) {
        var zones =
            grant.getZonesCount() == 0
                ? "every public zone"
                : String.join(", ", grant.getZonesList());
        list.add(
            Item.GRANTS,
            State.FAILED,
            "anybody can send unsigned updates for " + zones,
            info.getNumber() == 0
                ? ShellCommand.of("swarmctl grants")
                : ShellCommand.of("swarmctl revoke", info.getNumber()));
      }
    }
  }

  private void checkSecondaries(
      AdminBlockingStub admin,
      ListSecondariesReply secondaries,
      List<ZoneInfo> zones,
      Checklist list) {
    var samples = new TreeSet<String>();
    for (var server : secondaries.getSecondariesList()) {
      var setting = server.getSetting();
      sampleZone(setting.getZonesList(), zones)
          .filter(zone -> samples.size() < NodeExaminer.ZONES_MAX || samples.contains(zone))
          .ifPresentOrElse(
              samples::add,
              () ->
                  list.add(
                      Item.SECONDARIES,
                      State.UNKNOWN,
                      setting.getAddress() + " serves none of the sampled zones",
                      ShellCommand.of("swarmctl secondary show ZONE")));
    }
    if (samples.isEmpty()) {
      list.markUnchecked(Item.SECONDARIES, Checklist.NOT_APPLICABLE);
    } else {
      for (var node :
          examineAll(
              admin,
              ExamineNodeRequest.newBuilder().addAllOrigins(samples).build(),
              list,
              Item.SECONDARIES)) {
        node.getRefusingSecondariesMap()
            .forEach((server, zone) -> addRefusal(node, server, zone, list));
        Set.copyOf(node.getSilentSecondariesList())
            .forEach(server ->
                list.add(
                    Item.SECONDARIES,
                    State.WARNING,
                    "%s does not respond to NOTIFY from %s; check the server and the firewalls"
                        .formatted(server, node.getNode()),
                    ShellCommand.of("swarmctl secondary list")));
      }
    }
  }

  private static void addRefusal(NodeExamination node, String server, String zone, Checklist list) {
    var refusal = "%s refuses NOTIFY for %s from %s".formatted(server, zone, node.getNode());
    var source = node.getNotifySourcesOrDefault(server, "");
    if (source.isEmpty()) {
      // The server has sent another error.
      list.add(
          Item.SECONDARIES,
          State.FAILED,
          refusal + "; check the server's TSIG key and its list of primary servers",
          ShellCommand.of("swarmctl zone notify", zone));
    } else {
      list.add(
          Item.SECONDARIES,
          State.FAILED,
          refusal
              + ", which sends from "
              + source
              + "; "
              + SecondaryReply.NotifyRefused.remedy(source),
          ShellCommand.of("swarmctl zone show", zone, "--peer", "bind"));
    }
  }

  /// Returns one of the zones of a secondary server.
  private static Optional<String> sampleZone(List<String> scopes, List<ZoneInfo> zones) {
    return zones.stream()
        .filter(zone ->
            scopes.contains(zone.getOrigin())
                || (isPublic(zone)
                    && (scopes.isEmpty()
                        || scopes.stream()
                            .anyMatch(scope ->
                                scope.equals(".") || zone.getOrigin().endsWith("." + scope)))))
        .map(ZoneInfo::getOrigin)
        .findFirst();
  }

  private static boolean isPublic(ZoneInfo zone) {
    return !zone.getPrivate() && ZoneId.parse(zone.getOrigin()).isInDefaultView();
  }

  /// @param items the checks that are incomplete if a node does not reply
  private List<NodeExamination> examineAll(
      AdminBlockingStub admin, ExamineNodeRequest request, Checklist list, Item... items) {
    var nodes =
        new ArrayList<>(context.remoteGroups().callPeers(peer -> peer.examineNode(request)));
    nodes.add(admin.examineNode(request));
    nodes.sort(Comparator.comparing(NodeExamination::getNode));
    var missing = new TreeSet<>(context.clusterSettings().nodes().keySet());
    nodes.forEach(node -> missing.remove(node.getNode()));
    missing.forEach(node ->
        Stream.of(items)
            .forEach(item ->
                list.add(
                    item,
                    State.UNKNOWN,
                    node + " did not reply in time",
                    ShellCommand.of("swarmctl status"))));
    return nodes;
  }

  private void checkZones(
      AdminBlockingStub admin,
      DoctorRequest request,
      ListZonesReply zones,
      NameServerCheck nameServers,
      Checklist list) {
    var deadline = context.clock().monotonic().instant().plus(ZONES_TIME_MAX);
    int checked = 0;
    while (checked < zones.getZonesCount()
        && context.clock().monotonic().instant().isBefore(deadline)) {
      var zone = zones.getZones(checked++);
      var name = zone.getOrigin();
      var check = ShellCommand.of("swarmctl zone check", name);
      var command = request.getExternal() ? check.with("--external") : check;
      try {
        admin
            .checkZone(
                CheckZoneRequest.newBuilder()
                    .setOrigin(name)
                    .setExternal(request.getExternal() && isPublic(zone))
                    .setWithoutUsage(true)
                    .build())
            .getFindingsList()
            .forEach(each ->
                list.add(
                    Item.ZONES,
                    state(each),
                    (each.getOwner() + " " + each.getType()).strip() + ": " + each.getMessage(),
                    command));
        if (isPublic(zone) && !zone.getAwaited() && !isCatalog(name)) {
          nameServers.check(zone, list);
        }
      } catch (StatusRuntimeException e) {
        for (var item : List.of(Item.ZONES, Item.NAME_SERVERS)) {
          list.add(
              item,
              State.UNKNOWN,
              name + " was not checked: " + e.getStatus().getDescription(),
              command);
        }
      }
    }
    if (checked == 0) {
      list.markUnchecked(Item.ZONES, Checklist.NOT_APPLICABLE);
    }
    nameServers.unchecked().ifPresent(verdict -> list.markUnchecked(Item.NAME_SERVERS, verdict));
    if (checked < zones.getZonesCount() || zones.getMore()) {
      for (var item : List.of(Item.ZONES, Item.NAME_SERVERS)) {
        list.add(
            item,
            State.UNKNOWN,
            "only the first " + checked + " zones were checked",
            ShellCommand.of("swarmctl zone check"));
      }
    }
  }

  private boolean isCatalog(String zone) {
    return Stream.of(SettingKey.Kind.OFFERED_CATALOG, SettingKey.Kind.FOLLOWED_CATALOG)
        .anyMatch(kind -> context.clusterSettings().get(kind, zone).isPresent());
  }

  private static State state(ZoneFinding finding) {
    return switch (finding.getSeverity()) {
      case ERROR -> State.FAILED;
      case WARNING -> State.WARNING;
      case UNKNOWN, SEVERITY_UNSPECIFIED, UNRECOGNIZED -> State.UNKNOWN;
    };
  }
}
