package io.swarmdns.backup.files;

import java.util.ArrayList;
import java.util.List;

/// What an archive of files lacks. Whoever restores it finds that beside the files, in words.
final class OmissionReport {
  /// Where it is told. No output of a command can have a name with a space.
  static final String NAME = "NOT SAVED.txt";

  /// Of each kind; more are counted only.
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

  /// A file that was written to while it was read.
  void changed(String path) {
    if (changed.size() < LISTED_MAX) {
      changed.add(path);
    }
  }

  boolean isEmpty() {
    return omissions.isEmpty() && changed.isEmpty();
  }

  /// What is not saved at all, or in part only.
  List<Omission> omissions() {
    var all = new ArrayList<>(omissions);
    if (unlisted > 0) {
      all.add(new Omission(unlisted + " more", "see the first ones"));
    }
    return List.copyOf(all);
  }

  /// For people who restore the files.
  String text() {
    var text = new StringBuilder();
    if (!omissions.isEmpty()) {
      text.append("This backup is not complete. It was to hold these, too:\n\n");
      omissions().forEach(omission -> text.append("  ").append(omission).append('\n'));
    }
    if (!changed.isEmpty()) {
      text.append(text.isEmpty() ? "" : "\n")
          .append("These were written to while they were saved, and may be half old and half new:")
          .append("\n\n");
      changed.forEach(path -> text.append("  ").append(path).append('\n'));
    }
    return text.toString();
  }
}
