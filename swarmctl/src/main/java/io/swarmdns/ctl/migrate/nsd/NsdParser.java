package io.swarmdns.ctl.migrate.nsd;

import io.swarmdns.ctl.migrate.ConfigLocation;
import io.swarmdns.ctl.migrate.LegacyConfigFile;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.outcome.DecodedText;
import io.swarmdns.ctl.syntax.NsdLexer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Parses `nsd.conf` into sections. Each `include` is replaced by the contents of the included
/// files. Line breaks are not significant in NSD's syntax: a word that ends in a colon starts a new
/// setting or section.
final class NsdParser {

  private static final Pattern WORD = Pattern.compile("[A-Za-z][A-Za-z0-9-]*:");
  private static final Set<String> SECTIONS =
      Set.of("server", "key", "pattern", "zone", "remote-control", "tls-auth", "dnstap", "verify");

  /// The maximum number of values of each setting that takes more than one value.
  private static final Map<String, Integer> VALUES_MAX =
      Map.of(
          "allow-notify", 2,
          "allow-query", 2,
          "cpu-affinity", Integer.MAX_VALUE,
          "interface", Integer.MAX_VALUE,
          "ip-address", Integer.MAX_VALUE,
          "notify", 2,
          "provide-xfr", 3,
          "request-xfr", 4,
          "verifier", Integer.MAX_VALUE);

  private final List<LegacyConfigSection> found = new ArrayList<>();

  private NsdParser() {}

  static List<LegacyConfigSection> of(LegacyConfigFile file) {
    var reader = new NsdParser();
    reader.read(file);
    return reader.found;
  }

  private void read(LegacyConfigFile file) {
    for (var token : NsdLexer.tokens(file.text())) {
      var place = file.at(token.line());
      DecodedText.require(token.text(), place);
      if (token.isQuoted()) {
        value(file, place, token.text());
      } else if (token.text().startsWith("\"")) {
        throw place.failure("the quoted string that starts on this line is not terminated");
      } else {
        token(file, place, token.text());
      }
    }
  }

  private void token(LegacyConfigFile file, ConfigLocation place, String text) {
    if (!WORD.matcher(text).matches()) {
      value(file, place, text);
      return;
    }
    var word = text.substring(0, text.length() - 1).toLowerCase(Locale.ROOT);
    if (SECTIONS.contains(word)) {
      found.add(new LegacyConfigSection(place, word, new ArrayList<>()));
    } else if (found.isEmpty() && !word.equals("include")) {
      throw place.failure("'" + text + "' must be inside a section such as 'server:' or 'zone:'");
    } else {
      last(place).settings().add(new LegacyConfigLine(place, word, new ArrayList<>()));
    }
  }

  private LegacyConfigSection last(ConfigLocation place) {
    if (found.isEmpty()) {
      found.add(new LegacyConfigSection(place, "", new ArrayList<>()));
    }
    return found.getLast();
  }

  private void value(LegacyConfigFile file, ConfigLocation place, String text) {
    var settings = last(place).settings();
    if (settings.isEmpty()) {
      throw place.failure("value '" + text + "' is not preceded by a keyword such as 'name:'");
    }
    var line = settings.getLast();
    if (line.keyword().equals("include")) {
      settings.removeLast();
      file.included(place, text, file.directory()).forEach(this::read);
    } else if (line.values().size() < VALUES_MAX.getOrDefault(line.keyword(), 1)) {
      line.values().add(text);
    } else {
      throw place.failure(
          "'%s' is one value too many for '%s:'; a keyword needs a colon and then a space"
              .formatted(text, line.keyword()));
    }
  }
}
