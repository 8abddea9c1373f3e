package io.swarmdns.backup.care;

import io.swarmdns.backup.vault.ObjectName;
import java.util.List;

/// A backup that a vault alone cannot restore together with its journal.
///
/// @param causes one clause for each defective object, never empty
/// @param needsNewBackup whether the data is damaged or gone, so that a retry cannot help
public record Loss(ObjectName point, List<String> causes, boolean needsNewBackup) {}
