package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.proto.Declarations;
import java.util.Map;

/// One step of an import.
///
/// @param text the description shown to the user
/// @param problems the reasons why zones of this step cannot be imported, by zone
record MigrationStep(String text, Declarations settings, Map<String, String> problems) {
  static MigrationStep of(String text, Declarations.Builder settings) {
    return new MigrationStep(text, settings.build(), Map.of());
  }
}
