package io.swarmdns.admin.doctor;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.check.ClusterRecords;
import io.swarmdns.admin.doctor.Checklist.Item;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.acl.PrivateChildren;
import io.swarmdns.authority.edit.ZoneTakeover;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.DoctorCheck.State;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.text.RecordTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Finds the zones that answer in place of records of a private zone or of a view's zone. Earlier
/// releases let any credential for the public parent create such a zone. A zone that replaces
/// another one with the same origin is the purpose of views, and is not reported. Blocks.
record HiddenRecordsCheck(AdminContext context, AdminBlockingStub admin) {
  private static final Duration TIME_MAX = Duration.ofSeconds(10);

  void run(Checklist list) {
    Set<DomainName> internalOrigins =
        context
            .locator()
            .names()
            .filter(this::isInternal)
            .map(ZoneId::origin)
            .collect(Collectors.toSet());
    if (internalOrigins.isEmpty()) {
      list.markUnchecked(Item.HIDDEN_RECORDS, Checklist.NOT_APPLICABLE);
      return;
    }
    var children =
        context
            .locator()
            .names()
            .filter(zone -> zone.origin().upwards().skip(1).anyMatch(internalOrigins::contains))
            .collect(Collectors.toCollection(TreeSet::new));
    var takeover = new ZoneTakeover(context.state());
    var deadline = context.clock().monotonic().instant().plus(TIME_MAX);
    for (var child : children) {
      if (context.clock().monotonic().instant().isAfter(deadline)) {
        list.add(
            Item.HIDDEN_RECORDS, State.UNKNOWN, "the time limit ended the check before " + child);
        return;
      }
      for (var parent : takeover.displacedBy(child)) {
        boolean exists = context.locator().groupOf(parent).isPresent();
        if (exists && isInternal(parent) && !parent.origin().equals(child.origin())) {
          check(parent, child, list);
        }
      }
    }
  }

  private boolean isInternal(ZoneId zone) {
    return !zone.isInDefaultView()
        || context.clusterSettings().isPrivate(zone)
        || context.served().isPrivate(zone);
  }

  private void check(ZoneId parent, ZoneId child, Checklist list) {
    var history = ShellCommand.of("swarmctl zone history", child);
    try {
      var hidden = hiddenRRsets(parent, child);
      if (!hidden.isEmpty()) {
        var first = hidden.getFirst();
        var more = hidden.size() > 1 ? " (and " + (hidden.size() - 1) + " more)" : "";
        list.add(
            Item.HIDDEN_RECORDS,
            State.WARNING,
            ("zone %s hides %s %s%s of the internal zone %s; check who created the zone, and then"
                    + " delete it, or move these records to an internal zone named %s")
                .formatted(child, first.getOwner(), first.getType(), more, parent, child.origin()),
            history);
      }
    } catch (StatusRuntimeException e) {
      list.add(
          Item.HIDDEN_RECORDS,
          State.UNKNOWN,
          "%s was not compared with %s: %s"
              .formatted(child, parent, e.getStatus().getDescription()),
          ShellCommand.of("swarmctl status"));
    }
  }

  /// Returns the parent's own RRsets inside the child, except for the delegation and its glue.
  private List<NotedRRset> hiddenRRsets(ZoneId parent, ZoneId child) {
    var records = new ClusterRecords(context, admin);
    boolean isOverlay = records.info(parent).getOverlay();
    var servers =
        records.at(parent, child.origin()).getOrDefault("NS", List.of()).stream()
            .map(DomainName::parse)
            .toList();
    var request =
        ReadZoneRequest.newBuilder()
            .setOrigin(parent.toString())
            .setContains(child.origin().toString());
    var hidden = new ArrayList<NotedRRset>();
    for (var pieces = admin.readZone(request.build()); pieces.hasNext(); ) {
      for (var rrset : pieces.next().getRrsetsList()) {
        var owner = DomainName.parse(rrset.getOwner());
        int type = RecordTypes.parse(rrset.getType()).orElse(0);
        boolean isOwn = rrset.getRecordsCount() > 0 && (!isOverlay || rrset.getOverridden());
        if (isOwn
            && owner.isAtOrBelow(child.origin())
            && !SigningPlan.isOurs(type, /* atApex= */ false)
            && !PrivateChildren.belongsInParent(child, owner, type, servers)) {
          hidden.add(rrset);
        }
      }
    }
    return hidden;
  }
}
