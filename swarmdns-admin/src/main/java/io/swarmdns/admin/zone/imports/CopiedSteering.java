package io.swarmdns.admin.zone.imports;

import io.grpc.BindableService;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.proto.ApplySteeringReply;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.proto.SteeringName;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives the copy of a zone its own copies of the original's pools and steering policies. All calls
/// have the caller's permissions and quotas. Blocks.
record CopiedSteering(
    AdminContext context,
    BindableService service,
    ImportHeader header,
    ZoneId copy,
    ImportTracker tracker) {
  private static final Logger LOG = LoggerFactory.getLogger(CopiedSteering.class);
  private static final int SETTINGS_WAIT_MILLIS = 2_000;

  /// Validates the definitions, and returns the header for the preview of the copy.
  ImportHeader plan() throws IOException {
    var definitions = missing();
    if (definitions.isEmpty()) {
      return header;
    }
    var planned = header.toBuilder();
    apply(definitions, ApplySteeringRequest.newBuilder().setDryRun(true))
        .getChangesList()
        .forEach(change -> planned.addPlannedSettingsBuilder().setSteering(change.getAfter()));
    return planned.build();
  }

  /// Creates the definitions before the zone, because its records need them. Deletes them again if
  /// the zone is rejected.
  EditOutcome commit(Callable<EditOutcome> createZone) throws Exception {
    var definitions = missing();
    if (definitions.isEmpty()) {
      return createZone.call();
    }
    apply(definitions, ApplySteeringRequest.newBuilder());
    var root = context.rootGroup();
    var _ = root.waits().awaitAll(root.state().visibleIndex(), SETTINGS_WAIT_MILLIS);
    EditOutcome outcome;
    try {
      outcome = createZone.call();
    } catch (StatusRuntimeException e) {
      delete(definitions);
      throw e;
    }
    if (outcome instanceof EditOutcome.Rejected) {
      delete(definitions);
    }
    return outcome;
  }

  /// Returns the definitions that the copy lacks, with the pools before the policies.
  private List<SteeringSetting> missing() throws IOException {
    var missing = new ArrayList<SteeringSetting>();
    if (!header.hasCopyOf() || copyExists()) {
      return missing;
    }
    var settings = new SteeringSettings(context.clusterSettings());
    var owners = owners(settings);
    for (var kind : SteeringSettings.KINDS) {
      var byName = new TreeMap<String, SteeringSetting>();
      for (var owner : owners) {
        for (var setting : settings.ownedBy(owner)) {
          if (setting.getKey().getKind() == kind && SteeringSettings.isLive(setting)) {
            var definition = setting.getSteering();
            if (byName.putIfAbsent(name(definition), definition) != null) {
              remark(
                  SteeringSettings.describe(setting.getKey())
                      + " is not copied, because the overlay has one of the same name");
            }
          }
        }
      }
      for (var definition : byName.values()) {
        var key = SteeringSettings.key(kind, copy.toString(), name(definition));
        if (settings.get(key).isPresent()) {
          remark(SteeringSettings.describe(key) + " already exists, and is not replaced");
        } else {
          missing.add(definition);
        }
      }
    }
    return missing;
  }

  /// Returns the original and, if that is an overlay, its base zone. Fails if there is anything to
  /// copy and the caller may not read the original.
  private List<ZoneId> owners(SteeringSettings settings) throws IOException {
    var original = Arguments.zone(header.getCopyOf());
    var base = ZoneId.of(original.origin());
    if (settings.ownedBy(original).isEmpty() && settings.ownedBy(base).isEmpty()) {
      return List.of();
    }
    try (var channel = AdminChannel.ofCurrentCaller(service, context.workers())) {
      var info =
          channel.stub().getZone(ZoneRequest.newBuilder().setOrigin(original.toString()).build());
      return info.getOverlay() ? List.of(original, base) : List.of(original);
    }
  }

  private ApplySteeringReply apply(
      List<SteeringSetting> definitions, ApplySteeringRequest.Builder request) throws IOException {
    var open = SteeringDefinitions.newBuilder();
    for (var each : definitions) {
      var to = each.getRestricted() ? request.getRestrictedBuilder() : open;
      if (each.hasPool()) {
        to.addPools(each.getPool().toBuilder().setZone(copy.toString()));
      } else {
        to.addPolicies(each.getPolicy().toBuilder().setZone(copy.toString()));
      }
    }
    request.addAllPools(open.getPoolsList()).addAllPolicies(open.getPoliciesList());
    try (var channel = AdminChannel.ofCurrentCaller(service, context.workers())) {
      var reply = channel.stub().applySteering(request.build());
      reply.getDiagnosticsList().forEach(tracker::addLastingWarning);
      var names =
          definitions.stream().map(it -> (it.hasPool() ? "pool " : "steering policy ") + name(it));
      remark("copied with unchanged targets: " + String.join(", ", names.toList()));
      return reply;
    }
  }

  private void delete(List<SteeringSetting> definitions) {
    if (copyExists()) {
      return; // A concurrent request has created the zone, which may need the definitions.
    }
    try (var channel = AdminChannel.ofCurrentCaller(service, context.workers())) {
      for (var each : definitions.reversed()) {
        var name = SteeringName.newBuilder().setZone(copy.toString()).setName(name(each)).build();
        var _ =
            each.hasPool()
                ? channel.stub().deletePool(name)
                : channel.stub().deleteSteeringPolicy(name);
      }
    } catch (IOException | StatusRuntimeException e) {
      LOG.warn(
          "cannot delete the pools and steering policies of the rejected copy {}: {}",
          copy,
          e.getMessage());
    }
  }

  private boolean copyExists() {
    return context.locator().groupOf(copy).isPresent();
  }

  private void remark(String message) {
    tracker.addLastingWarning(FindingCode.STEERING_COPIED.remark(message));
  }

  private static String name(SteeringSetting definition) {
    return definition.hasPool() ? definition.getPool().getName() : definition.getPolicy().getName();
  }
}
