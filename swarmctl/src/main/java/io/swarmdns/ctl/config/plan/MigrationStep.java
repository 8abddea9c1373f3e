package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.connect.ClusterClient.Rpc;
import java.util.List;

/// Something to do, in one or more calls. Each can be made twice.
///
/// @param text for people: what is done
record MigrationStep(String text, List<Task> tasks) {
  /// @param subject for people: what it is about
  /// @param call returns why it was not done; empty: it was
  record Task(String subject, Rpc<String> call) {}

  static MigrationStep of(String text, Rpc<String> call) {
    return new MigrationStep(text, List.of(new Task(text, call)));
  }
}
