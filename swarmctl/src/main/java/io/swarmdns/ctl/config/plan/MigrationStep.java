package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.connect.ClusterClient.Rpc;
import io.swarmdns.proto.CompareZoneRequest;
import java.util.List;
import java.util.Optional;

/// One step of an import, made of one or more idempotent admin calls.
///
/// @param text the description shown to the user
/// @param isPrerequisite whether the later steps could give too much access if this step fails
record MigrationStep(String text, List<Task> tasks, boolean isPrerequisite) {
  MigrationStep(String text, List<Task> tasks) {
    this(text, tasks, false);
  }

  /// One admin call of a step.
  ///
  /// @param subject the zone or action to name in an error message
  /// @param call returns the reason for a failure, or an empty string on success
  /// @param comparison must find no difference before the call is made
  record Task(String subject, Rpc<String> call, Optional<CompareZoneRequest> comparison) {
    Task(String subject, Rpc<String> call) {
      this(subject, call, Optional.empty());
    }
  }

  static MigrationStep of(String text, Rpc<String> call) {
    return new MigrationStep(text, List.of(new Task(text, call)));
  }

  MigrationStep asPrerequisite() {
    return new MigrationStep(text, tasks, true);
  }
}
