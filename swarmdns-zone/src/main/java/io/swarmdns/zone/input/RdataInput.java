package io.swarmdns.zone.input;

import io.swarmdns.zone.name.AsciiNames;
import io.swarmdns.zone.text.CharacterStrings;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Converts record data that a user has typed to zone file syntax.
///
/// The conversion handles three forms of input: text from which the shell has removed the quotes,
/// fields given as separate arguments, and whole records with name and type, pasted from a
/// provider's web page or another tool.
///
/// @param names converts the domain names in the data
/// @param owner the records' owner name, in zone file syntax
/// @param type the record type, in upper or lower case
public record RdataInput(NameInput names, String owner, String type) {
  /// The text record types. For these types, each argument is one record, and unquoted text is one
  /// string.
  private static final Set<String> TEXT_TYPES =
      Set.of("TXT", "SPF", "AVC", "WALLET", "RESINFO", "CLA");

  /// The other record types that have quoted fields.
  private static final Set<String> TYPES_WITH_STRINGS =
      Set.of("CAA", "URI", "HINFO", "NAPTR", "SVCB", "HTTPS");

  /// The record types with a single field. For these types, each argument is one record.
  private static final Set<String> SINGLE_FIELD_TYPES =
      Set.of(
          "A",
          "AAAA",
          "NS",
          "CNAME",
          "PTR",
          "DNAME",
          "EUI48",
          "EUI64",
          "OPENPGPKEY",
          "DHCID",
          "X25");

  /// For each record type, the indexes of the fields that contain domain names.
  private static final Map<String, List<Integer>> NAME_FIELDS =
      Map.ofEntries(
          Map.entry("NS", List.of(0)),
          Map.entry("CNAME", List.of(0)),
          Map.entry("PTR", List.of(0)),
          Map.entry("DNAME", List.of(0)),
          Map.entry("MX", List.of(1)),
          Map.entry("AFSDB", List.of(1)),
          Map.entry("KX", List.of(1)),
          Map.entry("LP", List.of(1)),
          Map.entry("SVCB", List.of(1)),
          Map.entry("HTTPS", List.of(1)),
          Map.entry("SRV", List.of(3)),
          Map.entry("NAPTR", List.of(5)),
          Map.entry("SOA", List.of(0)),
          Map.entry("RP", List.of(1)));

  /// For each record type, the index of the field that contains a mailbox.
  private static final Map<String, Integer> MAILBOX_FIELDS = Map.of("SOA", 1, "RP", 0);

  /// For record types that end in a text field, the index of that field. The field extends to the
  /// end of the argument.
  private static final Map<String, Integer> LAST_IS_TEXT = Map.of("CAA", 2, "URI", 2);

  /// The owner name, TTL, class and type.
  private static final int HEADER_WORDS_MAX = 4;

  /// Matches unquoted text that is followed by an unescaped semicolon.
  private static final Pattern SEMICOLON_BEFORE_QUOTE =
      Pattern.compile("[\\s(]*+[^\";]++(?<!\\\\);");

  /// Matches a field in which all special characters are escaped, or a parameter with a quoted
  /// value.
  private static final Pattern TOKEN =
      Pattern.compile("(?:[^\\s;()\"\\\\]++|\\\\.)++|[\\w-]+=\".*\"");

  /// Matches an absolute name in which every `@` is escaped.
  private static final Pattern PRINTED_NAME = Pattern.compile("(?:[^@\"\\\\]++|\\\\.)++(?<=\\.)");

  public RdataInput {
    type = type.toUpperCase(Locale.ROOT);
  }

  /// Returns whether the type's data is a list of strings, as in a TXT record.
  public static boolean isText(String type) {
    return TEXT_TYPES.contains(type.toUpperCase(Locale.ROOT));
  }

  /// Returns the data of each record in zone file syntax.
  ///
  /// @param arguments the command-line arguments after the record type, or the text of one record
  /// @throws InvalidInputException if the arguments are not valid record data
  public List<String> data(List<String> arguments) {
    int header = headerLength(arguments);
    if (header > 0) {
      checkHeader(arguments.subList(0, header));
      var fields = arguments.subList(header, arguments.size());
      return List.of(isText(type) ? joinedStrings(fields) : joined(fields));
    }
    if (arguments.size() > 1 && arguments.getFirst().equals("\\#") && !isText(type)) {
      return List.of(joined(arguments)); // the generic format (RFC 3597 §5)
    }
    if (TYPES_WITH_STRINGS.contains(type)) {
      arguments.forEach(this::warnOfUnusualCharacter);
    }
    if (type.equals("PTR") && ReverseNames.address(owner).isPresent()) {
      names
          .resolver()
          .warn(
              "%s is not a reverse zone, so the PTR record of %s belongs in another zone"
                  .formatted(names.zone(), owner));
    }
    if (arguments.size() > 1
        && arguments.getFirst().matches("\\d+")
        && (TEXT_TYPES.contains(type)
            || SINGLE_FIELD_TYPES.contains(type))) { // pdnsutil expects the TTL at this position.
      names
          .resolver()
          .warn(
              "%s is taken as a separate %s record; if it is the TTL, write it before the type"
                  .formatted(arguments.getFirst(), type));
    }
    if (arguments.size() > 1 && TEXT_TYPES.contains(type)) {
      if (isSplitDkimKey(arguments)) {
        return List.of(joinedStrings(arguments));
      }
      if (arguments.getFirst().matches("v=\\w+;?")) {
        names
            .resolver()
            .warn(
                "each of the %d arguments is a separate record; put quotes around the text of one record"
                    .formatted(arguments.size()));
      }
    }
    if (arguments.size() > 1 && !TEXT_TYPES.contains(type) && !SINGLE_FIELD_TYPES.contains(type)) {
      String first = arguments.getFirst();
      if (!first.isEmpty() && first.chars().noneMatch(c -> c <= ' ')) {
        return List.of(joined(arguments));
      }
    }
    return arguments.stream().map(this::record).toList();
  }

  /// Returns whether the arguments are the strings of one DKIM key. `opendkim-genkey` prints
  /// several quoted strings, which the shell passes as separate arguments.
  private static boolean isSplitDkimKey(List<String> arguments) {
    return arguments.getFirst().matches("(?s)\"?v=DKIM1.*")
        && arguments.stream().skip(1).noneMatch(argument -> argument.contains("v=DKIM1"));
  }

  /// Builds the data of one text record from separate arguments, one per string.
  private String joinedStrings(List<String> parts) {
    return parts.stream()
        .map(part -> part.contains("\"") ? strings(part) : text(part))
        .collect(Collectors.joining(" "));
  }

  /// Builds the data of one record from separate arguments, one per field.
  private String joined(List<String> fields) {
    var words = new ArrayList<String>();
    for (String field : type.equals("CAA") ? withScheme(fields) : fields) {
      boolean isPlain =
          !field.isEmpty() && field.chars().noneMatch(c -> c <= ' ' || ";()".indexOf(c) >= 0);
      if (isPlain || RdataTokenizer.isQuoted(field) || TOKEN.matcher(field).matches()) {
        words.add(field);
      } else {
        // Only the value of a service parameter may be quoted (RFC 9460 §2.1).
        int value = type.equals("SVCB") || type.equals("HTTPS") ? field.indexOf('=') + 1 : 0;
        words.add(field.substring(0, value) + CharacterStrings.of(field.substring(value)));
      }
    }
    return qualifyNames(words);
  }

  /// Adds `mailto:` to a bare email address in a CAA iodef record, which requires a URL (RFC 8659
  /// §4.4).
  private static List<String> withScheme(List<String> caa) {
    return lacksScheme(caa) ? List.of(caa.get(0), caa.get(1), "mailto:" + caa.get(2)) : caa;
  }

  /// Returns whether the fields of a CAA record end in a bare email address, to which [#data] adds
  /// `mailto:`. A quoted value is in zone file syntax, and stays unchanged.
  public static boolean lacksScheme(List<String> caa) {
    return caa.size() == 3
        && caa.get(1).equalsIgnoreCase("iodef")
        && caa.get(2).indexOf('@') > 0
        && caa.get(2).indexOf(':') < 0
        && !RdataTokenizer.isQuoted(caa.get(2));
  }

  private String record(String argument) {
    String data = stripRecordHeader(argument.strip());
    boolean hasQuotes = data.replace("\\\"", "").indexOf('"') >= 0;
    if (TEXT_TYPES.contains(type)) {
      checkQuotes(data, hasQuotes);
      var lines = data.lines().toList();
      if (hasQuotes
          && isSplitDkimKey(lines)
          && lines.stream().allMatch(line -> line.strip().startsWith("\""))) {
        return strings("(" + data + "\n)"); // The key was copied without its parentheses.
      }
      return hasQuotes ? strings(data) : text(data);
    }
    Integer text = LAST_IS_TEXT.get(type);
    if (text != null && !hasQuotes) {
      var fields = data.split("[ \t]+", text + 1);
      return fields.length <= text ? data : joined(List.of(fields));
    }
    return qualifyNames(RdataTokenizer.of(data));
  }

  /// Detects a text that was copied from a zone file without all of its quotes.
  private void checkQuotes(String data, boolean hasQuotes) {
    if (hasQuotes && SEMICOLON_BEFORE_QUOTE.matcher(data).lookingAt()) {
      names
          .resolver()
          .reject(
              "the semicolon before the first quote starts a comment, so the rest of the line is lost;"
                  + " put quotes around the whole text, or remove all quotes");
    } else if (!hasQuotes && data.matches("(?s)\\(\\s*v=.*\\)")) {
      names
          .resolver()
          .warn("the parentheses become part of the text; remove them unless they are intended");
    }
  }

  private String text(String data) {
    if (data.indexOf('\n') >= 0) {
      throw new InvalidInputException(
          "the text contains a line break; write it on one line, and"
              + " remove any characters that were added to wrap it");
    }
    warnOfUnusualCharacter(data);
    return CharacterStrings.of(data);
  }

  private void warnOfUnusualCharacter(String data) {
    data.codePoints()
        .filter(c ->
            AsciiNames.isInvisible(c) || "\u201c\u201d\u201e\u201f\u00ab\u00bb".indexOf(c) >= 0)
        .findFirst()
        .ifPresent(c ->
            names
                .resolver()
                .warn(
                    "the text contains the unusual character "
                        + AsciiNames.named(c)
                        + ", which is kept as typed"));
  }

  private String strings(String data) {
    var strings = new ArrayList<String>();
    for (String word : RdataTokenizer.of(data)) {
      warnOfUnusualCharacter(word);
      boolean isQuoted = RdataTokenizer.isQuoted(word);
      strings.add(CharacterStrings.of(isQuoted ? word.substring(1, word.length() - 1) : word));
    }
    return String.join(" ", strings);
  }

  private String qualifyNames(List<String> words) {
    var fields = new ArrayList<>(words);
    for (int index : NAME_FIELDS.getOrDefault(type, List.of())) {
      if (index < fields.size()) {
        fields.set(index, names.target(fields.get(index)));
      }
    }
    Integer mailbox = MAILBOX_FIELDS.get(type);
    if (mailbox != null && mailbox < fields.size()) {
      fields.set(mailbox, mailbox(fields.get(mailbox)));
    }
    return String.join(" ", fields);
  }

  /// Converts an email address, but keeps a name as it is printed, so that a record with a mistaken
  /// `@` in its mailbox can be deleted or copied.
  private String mailbox(String field) {
    return PRINTED_NAME.matcher(field).matches() ? names.target(field) : names.mailbox(field);
  }

  /// Removes the owner name, TTL, class and type if the user pasted a whole record.
  private String stripRecordHeader(String data) {
    var words = List.of(data.split("\\s+", HEADER_WORDS_MAX + 1));
    int header = headerLength(words);
    if (header == 0) {
      return data;
    }
    checkHeader(words.subList(0, header));
    return data.split("\\s+", header + 1)[header];
  }

  /// Returns the number of words that precede the data of a pasted record, or 0 if the words are
  /// only record data.
  private int headerLength(List<String> words) {
    int at = 1;
    while (at < Math.min(words.size(), HEADER_WORDS_MAX - 1)
        && (words.get(at).equalsIgnoreCase("IN") || TtlInput.isTtl(words.get(at)))) {
      at++;
    }
    if (at + 1 >= words.size() || !words.getFirst().matches("[^\"(\\s]\\S*")) {
      return 0;
    }
    boolean isAbsolute = words.getFirst().matches(".*[^.]\\.");
    if (!words.get(at).equalsIgnoreCase(type)) {
      boolean isOtherRecord =
          isAbsolute
              && words.get(at - 1).equals("IN")
              && RecordTypes.parse(words.get(at)).isPresent();
      return isOtherRecord ? at + 1 : 0;
    }
    // Without a TTL or a class, a word such as TXT can also be a part of the data.
    var next = words.get(at + 1);
    boolean isEvident =
        at > 1
            || next.startsWith("\"")
            || next.startsWith("(")
            || isAbsolute && type.endsWith("DS");
    return isEvident ? at + 1 : 0;
  }

  /// @param header the owner name, the optional TTL and class, and the type
  private void checkHeader(List<String> header) {
    if (!header.getLast().equalsIgnoreCase(type)) {
      throw new InvalidInputException(
          "the pasted record has the type %s, but %s was expected"
              .formatted(header.getLast(), type));
    }
    checkOwner(header.getFirst());
    for (var word : header.subList(1, header.size())) {
      if (TtlInput.isTtl(word)) {
        names
            .resolver()
            .warn("the TTL " + word + " in the pasted record is ignored; set the TTL separately");
      }
    }
  }

  private void checkOwner(String pasted) {
    String pastedName = NameInput.absolute(names.owner(pasted), names.zone());
    if (!pastedName.equalsIgnoreCase(NameInput.absolute(owner, names.zone()))) {
      throw new InvalidInputException(
          "the pasted record has the owner name %s, but %s was expected".formatted(pasted, owner));
    }
  }
}
