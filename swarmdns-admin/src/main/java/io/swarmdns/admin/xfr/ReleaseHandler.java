package io.swarmdns.admin.xfr;

import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Releases a zone from its primary servers or its file, and reports the consequences. Blocks.
public record ReleaseHandler(AdminContext context, BindableService service) {
  /// The private types in which PowerDNS transfers ALIAS and LUA records.
  private static final List<String> POWERDNS_TYPES = List.of("TYPE65401", "TYPE65402");

  public Done release(Actor actor, ZoneRequest request) throws IOException, InterruptedException {
    var consequences = plan(actor, request);
    var _ = new FollowFileHandler(context).release(actor, request);
    return consequences;
  }

  public Done plan(Actor actor, ZoneRequest request) throws IOException {
    var id = actor.requireZone(request.getOrigin());
    if (!actor.scope().all() && context.clusterSettings().primarySource(id).isPresent()) {
      // A customer must not remove the primary servers that the hoster has set.
      actor.require(Level.OWNER);
    }
    var done = Done.newBuilder();
    try (var channel = AdminChannel.ofCurrentCaller(service, context.workers())) {
      var zone = channel.stub().getZone(ZoneRequest.newBuilder().setOrigin(id.toString()).build());
      done.addAllDiagnostics(warnings(zone));
      if (zone.getPrimariesCount() > 0 && !zone.getAwaited()) {
        addPowerDnsRecords(channel.stub(), id, done);
      }
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.NOT_FOUND
          || e.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
        throw e;
      }
      // A zone can be released while its holders are unreachable.
      done.addDiagnostics(
          FindingCode.NOT_CHECKED.of(
              "could not check whether %s was transferred or needs its DNSSEC keys: %s"
                  .formatted(id, e.getStatus().getDescription())));
    }
    return done.build();
  }

  static List<TextProblem> warnings(ZoneInfo zone) {
    var done = Done.newBuilder();
    addRefreshState(zone, done);
    addSignatures(zone, done);
    return done.getDiagnosticsList();
  }

  private static void addRefreshState(ZoneInfo zone, Done.Builder done) {
    var failure = zone.getFailure();
    if (zone.getAwaited()) {
      done.addDiagnostics(
          FindingCode.NEVER_TRANSFERRED.of(
              "%s has never been transferred%s; releasing drops the zone, so the cluster will not serve it"
                  .formatted(zone.getOrigin(), failure.isEmpty() ? "" : " (" + failure + ")")));
    } else if (!failure.isEmpty()) {
      done.addDiagnostics(
          FindingCode.REFRESH.of(
              zone.getOrigin()
                  + " may be out of date, because its last refresh failed: "
                  + failure));
    }
  }

  private static void addSignatures(ZoneInfo zone, Done.Builder done) {
    if (zone.getPresignedUntilMillis() > 0) {
      done.addDiagnostics(
          FindingCode.KEYS_MISSING.of(
              "%1$s is signed, and the cluster cannot edit it or renew its signatures without the private keys. Validating resolvers will reject the zone when the signatures expire, at %2$s. After the release, run: swarmctl dnssec import %1$s KEY-FILES"
                  .formatted(
                      ShellCommand.word(zone.getOrigin()),
                      Instant.ofEpochMilli(zone.getPresignedUntilMillis()))));
    }
  }

  private static void addPowerDnsRecords(
      AdminGrpc.AdminBlockingStub admin, ZoneId zone, Done.Builder done) {
    var found = new ArrayList<NotedRRset>();
    for (var type : POWERDNS_TYPES) {
      admin
          .readZone(
              ReadZoneRequest.newBuilder()
                  .setOrigin(zone.toString())
                  .setType(type)
                  .setLimit(1)
                  .build())
          .forEachRemaining(piece -> found.addAll(piece.getRrsetsList()));
    }
    if (!found.isEmpty()) {
      var first = found.getFirst();
      var message =
          "%s has ALIAS or LUA records from PowerDNS that have no effect yet, for example at %s; convert them with: swarmctl zone release --convert-powerdns %1$s"
              .formatted(ShellCommand.word(zone), first.getOwner());
      done.addDiagnostics(
          FindingCode.POWERDNS_RECORDS
              .about(zone, message)
              .setOwner(first.getOwner())
              .setType(first.getType()));
    }
  }
}
