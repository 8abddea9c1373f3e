package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.client.RRsetClient.Result;
import io.swarmdns.authority.jobs.HolderCalls;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.ParentSide;
import io.swarmdns.proto.ZoneCutRequest;
import io.swarmdns.proto.ZoneCutsGrpc;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;

/// Reads the data that a parent zone of this cluster has at the name of a child zone.
///
/// @param heldGroup returns the placement group of a zone, if this node holds the group
/// @param holders returns channels to the other live nodes that hold a placement group
/// @param servers queries the secondary servers
public record ParentSides(
    ZoneLocator locator,
    Function<ZoneId, Optional<GroupContext>> heldGroup,
    IntFunction<List<Channel>> holders,
    DnskeyCheck servers) {
  /// Allows for a secondary server that does not respond.
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

  /// Returns empty if this node does not hold the parent zone. Does not block.
  public Optional<ParentSide> held(ZoneId parent, ZoneId child) {
    var group = heldGroup.apply(parent).orElse(null);
    try (var zone = group == null ? null : group.store().lease(parent).orElse(null)) {
      return group == null || zone == null
          ? Optional.empty()
          : Optional.of(of(zone.get(), child.origin(), new OwnerLookup(group.store().hasher())));
    }
  }

  private static ParentSide of(ZoneVersion parent, DomainName child, OwnerLookup lookup) {
    var side =
        ParentSide.newBuilder()
            .setSigned(parent.isSigned())
            .setDelegates(isCut(lookup.find(parent, child)))
            .setBelowCut(
                child
                    .upwards()
                    .skip(1)
                    .takeWhile(name -> !name.equals(parent.origin()))
                    .anyMatch(name -> isCut(lookup.find(parent, name))));
    var ds = DerivedData.rrsets(parent, child, lookup).get(RrType.DS);
    return (ds == null ? side : side.setDs(message(ds.records(), ds.ttlSeconds()))).build();
  }

  private static boolean isCut(long node) {
    return node != 0 && OwnerNode.has(node, OwnerNode.CUT);
  }

  static io.swarmdns.proto.RRsetData message(List<byte[]> records, int ttlSeconds) {
    return io.swarmdns.proto.RRsetData.newBuilder()
        .setTtlSeconds(ttlSeconds)
        .addAllRecords(records.stream().map(ByteString::copyFrom).toList())
        .build();
  }

  static Result result(io.swarmdns.proto.RRsetData ds) {
    return new Result(
        ds.getRecordsList().stream().map(ByteString::toByteArray).toList(), ds.getTtlSeconds());
  }

  /// Reads the committed data from any placement group. Blocks.
  ///
  /// @throws IllegalStateException if no holder of the parent zone replies
  ParentSide committed(ZoneId parent, ZoneId child) {
    return held(parent, child).orElseGet(() -> call(request(parent, child).build(), READ_TIMEOUT));
  }

  /// Like [#committed], but also lists the holders and the secondary servers of the parent zone
  /// that may serve another DS RRset.
  public ParentSide published(ZoneId parent, ZoneId child) throws InterruptedException {
    var group = heldGroup.apply(parent);
    if (group.isEmpty()) {
      return call(request(parent, child).setCheckServers(true).build(), CHECK_TIMEOUT);
    }
    try {
      group.get().catchUp(); // The other holders are compared with this one.
    } catch (StatusRuntimeException e) {
      throw new IllegalStateException(
          "cannot read zone " + parent + ": " + e.getStatus().getDescription(), e);
    }
    var side =
        held(parent, child)
            .orElseThrow(() -> new IllegalStateException("zone " + parent + " has just moved"));
    return side.getDelegates() ? withLagging(side, group.get(), parent, child) : side;
  }

  private ParentSide withLagging(ParentSide side, GroupContext group, ZoneId parent, ZoneId child)
      throws InterruptedException {
    var checked = side.toBuilder();
    for (var node : new LaggingServers(locator.settings().get(), parent).nodesBehind(group)) {
      checked.addLaggingBuilder().setServer(node);
    }
    checked.addAllLagging(servers.withOtherDs(parent, child.origin(), result(side.getDs())));
    try (var overlays = new SharedKeyOverlays(group, parent)) {
      var lookup = new OwnerLookup(group.store().hasher());
      for (var overlay : overlays.versions()) {
        if (OverlayRules.isInherited(overlay, child.origin(), RrType.DS)
            && of(overlay, child.origin(), lookup).getDelegates()) {
          checked.addAllLagging(
              servers.withOtherDs(overlay.id(), child.origin(), result(side.getDs())));
        }
      }
    }
    return checked.build();
  }

  private static ZoneCutRequest.Builder request(ZoneId parent, ZoneId child) {
    return ZoneCutRequest.newBuilder().setParent(parent.toString()).setChild(child.toString());
  }

  private ParentSide call(ZoneCutRequest request, Duration timeout) {
    var parent = ZoneId.parse(request.getParent());
    return HolderCalls.first(
        holders.apply(locator.groupOf(parent).orElse(0)),
        parent,
        node -> ZoneCutsGrpc.newBlockingStub(node).withDeadlineAfter(timeout).readParent(request));
  }
}
