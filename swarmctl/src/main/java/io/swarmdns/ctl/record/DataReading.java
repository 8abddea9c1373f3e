package io.swarmdns.ctl.record;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.record.BatchLine.Word;
import io.swarmdns.zone.input.RdataInput;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.CharacterStrings;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.TextRefused;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The interpretation of a command's DATA. Several quoted strings are ambiguous: a zone file means
/// one record by them, and a command line means one record each.
///
/// @param arguments the preferred interpretation, as arguments for [RdataInput]
/// @param alternative the other interpretation, or empty if there is none
/// @param warning explains how to avoid the ambiguity; empty if the preferred interpretation is
///   reliable
record DataReading(List<String> arguments, List<String> alternative, String warning) {
  /// The types, other than text types, that consist only of strings.
  private static final Set<String> STRING_TYPES = Set.of("HINFO", "ISDN", "NINFO");

  /// The wire length of a full character string, including its length byte.
  private static final int FULL_STRING_BYTES = 256;

  static DataReading of(List<String> arguments) {
    return new DataReading(arguments, List.of(), "");
  }

  /// Interprets arguments from which the shell has removed the quotes.
  static DataReading ofCommandLine(String type, List<String> arguments) {
    if (!RdataInput.isText(type) || arguments.size() < 2) {
      return of(arguments);
    }
    var strings = arguments.stream().map(DataReading::quote).toList();
    var record = String.join(" ", strings);
    // RdataInput has a better warning for the unquoted words of a policy.
    boolean isDoubtful = isSplitText(strings) && !arguments.getFirst().matches("v=\\w+;?");
    var warning =
        "each of the %d arguments is a separate record; for one record, write: %s"
            .formatted(strings.size(), singleQuote(record));
    return new DataReading(arguments, List.of(record), isDoubtful ? warning : "");
  }

  /// Interprets the data of a line in a batch file.
  static DataReading ofBatch(String type, List<Word> words) {
    boolean hasParentheses = words.stream().anyMatch(Word::isInParentheses);
    if (RdataInput.isText(type)) {
      return hasParentheses ? of(List.of(join(words, DataReading::string))) : text(words);
    }
    if (words.isEmpty()) {
      return of(List.of());
    }
    var record = join(words, Word::raw);
    boolean hasOnlyStrings =
        STRING_TYPES.contains(type.toUpperCase(Locale.ROOT))
            && words.stream().allMatch(Word::isString)
            && !words.stream().allMatch(DataReading::hasNestedQuotes);
    if (hasParentheses || hasOnlyStrings) {
      return of(List.of(record));
    }
    // If the first word has spaces, each word is a whole record.
    boolean areRecords = words.getFirst().value().contains(" ");
    var arguments = words.stream().map(areRecords ? Word::value : DataReading::field).toList();
    if (type.equalsIgnoreCase("CAA")
        && words.getLast().isString()
        && RdataInput.lacksScheme(arguments)) {
      var warning =
          "mailto: is added to the iodef address; to confirm that, add it to the line; to keep the value unchanged, write: ( %s )"
              .formatted(record);
      return new DataReading(arguments, List.of(), warning);
    }
    boolean isDoubtful = words.stream().anyMatch(DataReading::hasNestedQuotes);
    return new DataReading(arguments, List.of(), isDoubtful ? nestedQuotesWarning(record) : "");
  }

  private static DataReading text(List<Word> words) {
    var separate =
        words.stream()
            .map(word -> word.isString() && !hasNestedQuotes(word) ? word.raw() : word.value())
            .toList();
    if (words.stream().allMatch(word -> word.raw().startsWith("'"))) {
      return of(separate);
    }
    var record = join(words, DataReading::string);
    if (words.size() == 1) {
      var warning = nestedQuotesWarning(record);
      return hasNestedQuotes(words.getFirst())
          ? new DataReading(separate, List.of(record), warning)
          : of(separate);
    }
    boolean areStrings = words.stream().allMatch(word -> word.isString() && !hasNestedQuotes(word));
    if (areStrings && isSplitText(separate)) {
      return new DataReading(List.of(record), separate, "");
    }
    boolean isUnquoted = words.stream().allMatch(word -> word.raw().equals(word.value()));
    var warning =
        "each of the %d strings is a separate record; to confirm that, write: %s; for one record, write: ( %s )"
            .formatted(
                words.size(),
                join(separate, DataReading::singleQuote),
                isUnquoted ? quote(join(words, Word::value)) : record);
    return new DataReading(separate, List.of(record), warning);
  }

  /// Returns whether quoted strings are evidently the parts of one text.
  private static boolean isSplitText(List<String> strings) {
    var first = strings.getFirst();
    if (strings.stream().skip(1).anyMatch(string -> string.startsWith("\"v="))) {
      return false;
    }
    // Text that directly follows the final "all" would invalidate an SPF policy (RFC 7208 §3.3).
    boolean isCompletePolicy =
        first.matches("(?i)\"v=spf1 (.* )?[-~?+]?all\"") && !strings.get(1).startsWith("\" ");
    return !isCompletePolicy && (first.startsWith("\"v=") || isFull(first));
  }

  private static boolean isFull(String string) {
    return wire(string).filter(bytes -> bytes.size() == FULL_STRING_BYTES).isPresent();
  }

  /// Returns whether the word is zone file syntax within a shell's quotes, as in `"\"text\""`.
  private static boolean hasNestedQuotes(Word word) {
    return word.isString() && word.value().matches("(?:\"(?:[^\"\\\\]++|\\\\.)*+\" *+)++");
  }

  private static String nestedQuotesWarning(String record) {
    return "the inner quotes are not part of the data; to keep them, write: ( " + record + " )";
  }

  /// Returns one field of a record, with its quotes if it needs them.
  private static String field(Word word) {
    boolean isParameter = word.raw().matches("[\\w-]+=\".*\"");
    boolean needsQuotes =
        word.isString()
            && !hasNestedQuotes(word)
            && word.raw().chars().anyMatch(c -> "\\ ;()".indexOf(c) >= 0);
    return isParameter || needsQuotes ? word.raw() : word.value();
  }

  private static String string(Word word) {
    return word.isString() ? word.raw() : quote(word.value());
  }

  private static String quote(String text) {
    return text.replace("\\\"", "").contains("\"") ? text : CharacterStrings.of(text);
  }

  /// Quotes record data for both a shell and a batch file.
  private static String singleQuote(String data) {
    return "'" + data.replaceAll("(?<!\\\\)((?:\\\\\\\\)*+)\\\\?'", "$1\\\\039") + "'";
  }

  private static <T> String join(List<T> items, Function<T, String> text) {
    return items.stream().map(text).collect(Collectors.joining(" "));
  }

  /// Returns the data of each record in zone file syntax, and warns of an ambiguity.
  List<String> records(RdataInput input) {
    var records = input.data(arguments);
    // RdataInput joins the strings of a DKIM key and the words of a pasted record.
    boolean isJoined = RdataInput.isText(input.type()) && records.size() < arguments.size();
    if (!warning.isEmpty() && !isJoined) {
      input.names().resolver().warn(warning);
    }
    return records;
  }

  boolean isAmbiguous() {
    return !alternative.isEmpty();
  }

  /// Returns the alternative if it is the only interpretation that matches stored records.
  ///
  /// @param stored the data of the RRset's records
  DataReading matching(List<String> stored) {
    var existing = stored.stream().flatMap(data -> wire(data).stream()).collect(Collectors.toSet());
    Predicate<String> exists =
        argument -> wire(quote(argument)).filter(existing::contains).isPresent();
    if (arguments.stream().anyMatch(exists) || alternative.stream().noneMatch(exists)) {
      return this;
    }
    return of(alternative);
  }

  private static Optional<ByteString> wire(String data) {
    try {
      return Optional.of(ByteString.copyFrom(RecordTexts.parse(RrType.TXT, data, DomainName.ROOT)));
    } catch (TextRefused _) {
      return Optional.empty(); // The node reports the invalid data.
    }
  }
}
