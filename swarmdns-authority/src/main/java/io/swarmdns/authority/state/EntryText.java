package io.swarmdns.authority.state;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.SettingKey;
import java.util.ArrayList;
import java.util.Locale;

/// Describes a log entry in a few words, without its values.
public final class EntryText {
  private static final int NAMED_MAX = 3;

  private EntryText() {}

  public static String of(LogEntry entry) {
    var parts = new ArrayList<String>();
    for (var changeset : entry.getChangesets().getChangesetsList()) {
      for (var zone : changeset.getZonesList()) {
        parts.add("a change of zone " + name(zone) + " by " + changeset.getAuthor());
      }
    }
    Settings.keys(entry.getSettings())
        .forEach(
            key -> parts.add("a change of " + of(key) + " by " + entry.getSettings().getAuthor()));
    if (parts.isEmpty()) {
      return entry.hasUpload() ? "a part of a large zone" : "an internal entry";
    }
    return String.join(", ", parts.subList(0, Math.min(NAMED_MAX, parts.size())))
        + (parts.size() > NAMED_MAX ? " and " + (parts.size() - NAMED_MAX) + " more" : "");
  }

  public static String of(SettingKey key) {
    return key.getKind().name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + key.getName();
  }

  private static String name(io.swarmdns.proto.ZoneResult zone) {
    try {
      return ZoneMessages.zone(zone.getOrigin()).toString();
    } catch (RuntimeException _) {
      return "with a malformed name";
    }
  }
}
