package io.swarmdns.ctl.yaml;

import io.swarmdns.system.text.YamlParser;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/// Recognizes a settings file by its top-level keys, in any layout of YAML or JSON.
public enum YamlOutline {
  /// The file has the key `version` of a settings file. It may still be invalid.
  SETTINGS,
  /// The file has a key that is typical of settings, but not their version.
  SETTINGS_WITHOUT_VERSION,
  OTHER;

  private static final String PRODUCT = "swarmdns";
  private static final Set<String> TYPICAL_KEYS =
      Set.of(
          "manages",
          "keys",
          "views",
          "grants",
          "api-keys",
          "secondaries",
          "signing-policies",
          "zone-defaults");

  /// Decides about a file that cannot be parsed.
  private static final Pattern VERSION_TEXT =
      Pattern.compile("(?i)\\bversion\\W{1,80}" + PRODUCT + "\\\\?/");

  /// Parses the text only up to its version.
  public static YamlOutline of(String text) {
    var search = new Search(text);
    var settings =
        LoadSettings.builder()
            .setCodePointLimit(YamlParser.BYTES_MAX)
            .setBufferSize(text.length() + 1)
            .build();
    try {
      for (var event : new Parse(settings).parseString(text.replace('\u00a0', ' '))) {
        search.accept(event);
        if (search.result == SETTINGS) {
          break;
        }
      }
      return search.result;
    } catch (YamlEngineException _) {
      return VERSION_TEXT.matcher(text).find() ? SETTINGS : search.result;
    }
  }

  private static final class Search {
    private final String text;
    private YamlOutline result = OTHER;
    private int depth;
    private boolean isMapping;
    private boolean isInZones;
    private Optional<String> key = Optional.empty();

    Search(String text) {
      this.text = text;
    }

    void accept(Event event) {
      if (event instanceof NodeEvent && depth == 0) {
        isMapping = event instanceof MappingStartEvent;
        // Without a space after the colon, the version is part of a longer text.
        checkText(event);
      } else if (event instanceof NodeEvent && depth == 1 && isMapping) {
        key.ifPresentOrElse(name -> checkValue(name, event), () -> checkText(event));
        key = key.isPresent() ? Optional.empty() : Optional.of(word(event));
      } else if (isInZones && Set.of("name", "private").contains(word(event))) {
        result = SETTINGS_WITHOUT_VERSION;
      }
      if (event instanceof CollectionEndEvent) {
        depth--;
      } else if (event instanceof CollectionStartEvent && ++depth > YamlParser.DEPTH_MAX) {
        throw new YamlEngineException("the values are nested too deeply");
      }
    }

    private void checkText(Event event) {
      if (VERSION_TEXT.matcher(word(event)).lookingAt()) {
        result = SETTINGS;
      }
    }

    private void checkValue(String name, Event value) {
      isInZones = name.equals("zones");
      if (name.equals("version")
          && (value instanceof AliasEvent
              ? text.contains(PRODUCT + "/")
              : word(value).startsWith(PRODUCT))) {
        result = SETTINGS;
      } else if (TYPICAL_KEYS.contains(name)
          || (isInZones && value instanceof SequenceStartEvent)) {
        result = SETTINGS_WITHOUT_VERSION;
      }
    }

    private static String word(Event event) {
      return event instanceof ScalarEvent scalar
          ? scalar.getValue().strip().toLowerCase(Locale.ROOT)
          : "";
    }
  }
}
