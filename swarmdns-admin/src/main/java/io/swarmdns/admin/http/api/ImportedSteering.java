package io.swarmdns.admin.http.api;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.proto.ApplySteeringReply;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.proto.TextProblem;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The pools and policies of an imported file, with the changes that they would make.
record ImportedSteering(ApplySteeringRequest request, ApplySteeringReply planned) {
  static ImportedSteering plan(ApiCall call, SteeringDefinitions imported) {
    var request = ApplySteeringRequest.newBuilder().addAllPolicies(imported.getPoliciesList());
    if (imported.getPoolsCount() == 0) {
      return new ImportedSteering(request.build(), ApplySteeringReply.getDefaultInstance());
    }
    request.addAllImportedPools(imported.getPoolsList());
    return new ImportedSteering(
        request.build(), call.admin().applySteering(request.setDryRun(true).build()));
  }

  boolean hasChanges() {
    return planned.getChangesCount() > 0;
  }

  boolean createsAny() {
    return planned.getChangesList().stream().anyMatch(change -> !change.hasBefore());
  }

  /// Lets the preview of an import assume the changes.
  void addTo(ImportHeader.Builder header) {
    for (var change : planned.getChangesList()) {
      header
          .addPlannedSteering(record(change.getAfter()))
          .addPlannedSettingsBuilder()
          .setSteering(change.getAfter());
    }
  }

  /// Describes the changes as comments in a zone's diff.
  String diffLines() {
    return planned.getChangesList().stream()
        .map(change ->
            "+; %s is %s\n"
                .formatted(record(change.getAfter()), change.hasBefore() ? "changed" : "created"))
        .collect(Collectors.joining());
  }

  Stream<TextProblem> warnings() {
    return planned.getDiagnosticsList().stream();
  }

  void commit(ApiCall call) throws InterruptedException {
    if (hasChanges()) {
      var _ = call.admin().applySteering(request);
      call.edits().awaitSettings();
    }
  }

  private static String record(SteeringSetting setting) {
    return setting.hasPool()
        ? "POOL " + setting.getPool().getName()
        : "STEER " + setting.getPolicy().getName();
  }
}
