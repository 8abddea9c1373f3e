package io.swarmdns.system.text;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/// Parses the node's configuration and the settings files of `swarmctl` into a tree of scalars,
/// lists and mappings. Each event is checked before the recursive composer receives it.
public final class YamlParser extends ParserImpl {
  public static final int BYTES_MAX = 8 << 20;
  public static final int DEPTH_MAX = 32;

  /// Keeps the tree within the heap of `swarmctl`.
  private static final int NODES_MAX = 400_000;

  /// A no-break space in the indentation or after a key, as in text from a web page.
  private static final Pattern NO_BREAK_SPACE = Pattern.compile("(?m)^[ -]*+(?:[\\w-]++:)?\\u00a0");

  private static final Pattern STANDARD_TAG = Pattern.compile("tag:yaml\\.org,2002:[a-z]+");
  private static final String TAG_ADVICE =
      "put a value that starts with ! or * in quotes, as in \"!10.0.0.0/8\"";

  /// With aliases, the tree can have cycles, and the caller must limit its expansion.
  public enum Aliases {
    ALLOWED,
    REJECTED
  }

  /// The text is not acceptable YAML. The message does not include the position.
  public static final class InvalidYamlException extends RuntimeException {
    private final Optional<Mark> mark;

    private InvalidYamlException(Optional<Mark> mark, String message) {
      super(message);
      this.mark = mark;
    }

    public Optional<Mark> mark() {
      return mark;
    }
  }

  private final String text;
  private final Aliases aliases;
  private final Optional<Mark> noBreakSpace;
  private int depth;
  private int nodes;

  private YamlParser(LoadSettings settings, String text, Aliases aliases) {
    super(settings, new StreamReader(settings, text));
    this.text = text;
    this.aliases = aliases;
    var spaces = NO_BREAK_SPACE.matcher(text);
    noBreakSpace = spaces.find() ? Optional.of(markAt(text, spaces.end() - 1)) : Optional.empty();
  }

  /// Returns the root node; empty if the text contains only comments.
  ///
  /// @throws InvalidYamlException for the first error
  public static Optional<Node> parse(String text, Aliases aliases) {
    var settings =
        LoadSettings.builder()
            .setCodePointLimit(BYTES_MAX)
            .setMaxAliasesForCollections(NODES_MAX)
            .setSchema(new FailsafeSchema())
            .setBufferSize(text.length() + 1)
            .build();
    var parser = new YamlParser(settings, text, aliases);
    try {
      return new Composer(settings, parser).getSingleNode();
    } catch (MarkedYamlEngineException e) {
      parser.rejectNoBreakSpace();
      throw parser.syntaxError(e);
    } catch (YamlEngineException e) {
      throw new InvalidYamlException(Optional.empty(), "invalid YAML: " + e.getMessage());
    }
  }

  @Override
  public Event next() {
    var event = super.next();
    switch (event) {
      case CollectionStartEvent start -> {
        checkTag(event, start.getTag());
        if (++depth > DEPTH_MAX) {
          throw error(event, "the values are nested more than " + DEPTH_MAX + " levels deep");
        }
      }
      case CollectionEndEvent _ -> depth--;
      case ScalarEvent scalar -> checkScalar(scalar);
      default -> {}
    }
    if (event instanceof NodeEvent node) {
      if (aliases == Aliases.REJECTED && node.getAnchor().isPresent()) {
        throw error(
            event, "YAML anchors and aliases are not supported; write out the value in full");
      }
      if (++nodes > NODES_MAX) {
        throw error(
            event,
            "the file has more than %,d keys and values; divide it into several files"
                .formatted(NODES_MAX));
      }
    }
    return event;
  }

  private void checkScalar(ScalarEvent scalar) {
    checkTag(scalar, scalar.getTag());
    if (TextFiles.hasInvalidBytes(scalar.getValue())) {
      throw error(scalar, "the text " + TextFiles.INVALID_BYTES);
    }
    if (scalar.isPlain() && scalar.getValue().contains("\u00a0")) {
      rejectNoBreakSpace();
    }
  }

  /// A tag would swallow a negated network.
  private static void checkTag(Event event, Optional<String> tag) {
    if (tag.isPresent() && !STANDARD_TAG.matcher(tag.get()).matches()) {
      throw error(event, "YAML tags are not supported; " + TAG_ADVICE);
    }
  }

  /// YAML reads a no-break space as text, so that the parser fails lines later, or not at all.
  private void rejectNoBreakSpace() {
    if (noBreakSpace.isPresent()) {
      throw new InvalidYamlException(
          noBreakSpace, "invalid YAML: replace the no-break spaces (U+00A0) with ordinary spaces");
    }
  }

  private static Mark markAt(String text, int index) {
    int line = (int) text.chars().limit(index).filter(c -> c == '\n').count();
    int column = index - text.lastIndexOf('\n', index) - 1;
    return new Mark("", index, line, column, new int[0], 0);
  }

  private InvalidYamlException syntaxError(MarkedYamlEngineException e) {
    var mark = e.getProblemMark().or(e::getContextMark);
    var line = text.lines().skip(mark.map(Mark::getLine).orElse(0)).findFirst().orElse("");
    var context = Objects.requireNonNullElse(e.getContext(), "");
    var problem = context.isEmpty() ? e.getProblem() : context + ", " + e.getProblem();
    return new InvalidYamlException(mark, "invalid YAML: " + problem + advice(line));
  }

  private static String advice(String line) {
    if (line.contains("\t")) {
      return "; replace the tabs with spaces";
    }
    if (line.contains("!") || line.contains("*")) {
      return "; " + TAG_ADVICE;
    }
    return line.matches(".*(\\[.*:|::).*")
        ? "; put IPv6 addresses in quotes"
        : "; check the indentation, and put values with special characters in quotes";
  }

  private static InvalidYamlException error(Event event, String message) {
    return new InvalidYamlException(event.getStartMark(), message);
  }
}
