package io.swarmdns.ctl.config;

import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// What people should know of a configuration: what has no counterpart here, and where it stands.
///
/// @param messages each with the places that it is about
/// @param ignoredSettings words of the server's language that are about the server, not its zones
public record ImportNotes(
    Map<String, SortedSet<ConfigLocation>> messages,
    Map<String, SortedSet<ConfigLocation>> ignoredSettings) {
  public ImportNotes() {
    this(new TreeMap<>(), new TreeMap<>());
  }

  public void add(ConfigLocation place, String sentence) {
    messages.computeIfAbsent(sentence, _ -> new TreeSet<>()).add(place);
  }

  /// Whether there is nothing to say.
  public boolean isEmpty() {
    return messages.isEmpty() && ignoredSettings.isEmpty();
  }

  public void addIgnoredSetting(ConfigLocation place, String word) {
    ignoredSettings.computeIfAbsent(word, _ -> new TreeSet<>()).add(place);
  }
}
