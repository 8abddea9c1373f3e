package io.swarmdns.backup.files;

import java.util.ArrayList;
import java.util.List;

/// Collects the omissions of a file backup. The report is stored in the archive as a text file, and
/// is restored with the other files.
final class OmissionReport {
  /// The report's stream name. It cannot collide with the name of a command's output, because those
  /// names contain no spaces.
  static final String NAME = "NOT SAVED.txt";

  /// The maximum number of listed omissions, and of listed changed files. Further omissions are
  /// only counted.
  private static final int LISTED_MAX = 1_000;

  private final List<Omission> omissions = new ArrayList<>();
  private final List<String> changed = new ArrayList<>();
  private int unlisted;

  void omit(String what, String why) {
    if (omissions.size() < LISTED_MAX) {
      omissions.add(new Omission(what, why));
    } else {
      unlisted++;
    }
  }

  /// Records that a file may have been modified while it was being read.
  void changed(String path) {
    if (changed.size() < LISTED_MAX) {
      changed.add(path);
    }
  }

  boolean isEmpty() {
    return omissions.isEmpty() && changed.isEmpty();
  }

  /// Returns the items that were not saved, or were saved only partially.
  List<Omission> omissions() {
    var all = new ArrayList<>(omissions);
    if (unlisted > 0) {
      all.add(new Omission(unlisted + " more", "too many to list"));
    }
    return List.copyOf(all);
  }

  /// Returns the report's text, for the operator who restores the files.
  String text() {
    var text = new StringBuilder();
    if (!omissions.isEmpty()) {
      text.append(
          "This backup is incomplete. The following items were not saved, or only in part:\n\n");
      omissions().forEach(omission -> text.append("  ").append(omission).append('\n'));
    }
    if (!changed.isEmpty()) {
      text.append(text.isEmpty() ? "" : "\n")
          .append("The following files were modified during the backup and may be inconsistent:")
          .append("\n\n");
      changed.forEach(path -> text.append("  ").append(path).append('\n'));
    }
    return text.toString();
  }
}
