package io.swarmdns.convert;

import io.swarmdns.zone.input.InvalidInputException;
import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.TextSource;
import io.swarmdns.zone.text.ZoneExportReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Reads a hosts file (`hosts(5)`) as A and AAAA records, or as PTR records for a reverse zone.
record HostsReader(
    TextSource text, DomainName origin, Consumer<ImportedRecord> records, Problems problems) {
  /// A line of a reverse zone or a blocklist, whose owner looks like an address. In lower case,
  /// `ns` and `mx` are more likely host names than types.
  private static final Pattern ZONE_ENTRY =
      Pattern.compile(
          "\\S+\\s+((?i:\\d[\\dsmhdw]*|IN|PTR|TXT|CNAME)\\s+[^\\s#]|(NS|MX)\\s+[^\\s#]|(?i:A|AAAA)\\s+\\p{XDigit}*[\\d:])");

  private static final Pattern HOST_NAME = Pattern.compile("(?![\\d.]+$)[\\w.-]+");
  private static final Pattern LOCAL_NAME = Pattern.compile("(?i)localhost|broadcasthost|ip6-\\w+");
  private static final Pattern BLANKS = Pattern.compile("\\h+");

  /// Examines the first line that is not a comment.
  static boolean recognizes(String head) {
    var line =
        head.lines()
            .map(HostsReader::withoutComment)
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse("");
    return address(BLANKS.split(line, 2)[0]).isPresent() && !ZONE_ENTRY.matcher(line).lookingAt();
  }

  private static String withoutComment(String line) {
    return line.split("#", 2)[0].replace('\u00a0', ' ').strip();
  }

  private static Optional<InetAddress> address(String word) {
    return ReverseNames.address(word.split("%", 2)[0]);
  }

  void read() throws IOException {
    try (var in =
        new BufferedReader(new InputStreamReader(text.opener().open(), StandardCharsets.UTF_8))) {
      int number = 0;
      for (var line = in.readLine(); line != null; line = in.readLine()) {
        number++;
        var entry = withoutComment(line);
        try {
          if (!entry.isEmpty()) {
            readEntry(List.of(BLANKS.split(entry, -1)), number);
          }
        } catch (IllegalArgumentException | InvalidInputException e) {
          problems.error(text.name(), number, String.valueOf(e.getMessage()), "");
        }
      }
    }
  }

  private void readEntry(List<String> words, int line) {
    var written = words.getFirst();
    var address = address(written).orElse(null);
    if (address == null || words.size() < 2) {
      throw new IllegalArgumentException(
          "expected an IP address and a host name, found '" + String.join(" ", words) + "'");
    }
    var names = words.stream().skip(1).map(HostsReader::hostName).toList();
    var qualified =
        names.stream().filter(name -> name.contains(".")).map(DomainName::parse).toList();
    if (address.isLoopbackAddress()
        || written.contains("%")
        || LOCAL_NAME.matcher(names.getFirst()).matches()) {
      skip(line, String.join(" ", words), "the entry has a meaning only on one machine");
    } else if (ReverseNames.isReverse(origin.toString())) {
      addPointer(address, qualified, line);
    } else if (!qualified.isEmpty()
        && qualified.stream().noneMatch(name -> name.isAtOrBelow(origin))) {
      skip(line, String.join(" ", words), "the host is outside the zone " + origin);
    } else {
      names.stream()
          .map(name -> name.contains(".") ? name : NameInput.absolute(name, origin.toString()))
          .map(DomainName::parse)
          .distinct()
          .forEach(owner -> addAddress(owner, written, line));
    }
  }

  private static String hostName(String word) {
    var name = NameInput.ascii(word);
    if (!HOST_NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("'" + word + "' is not a host name");
    }
    return name;
  }

  private void addAddress(DomainName owner, String address, int line) {
    if (owner.isAtOrBelow(origin)) {
      add(line, owner, address.contains(":") ? "AAAA" : "A", address);
    } else {
      skip(line, owner.toString(), "the name is outside the zone " + origin);
    }
  }

  private void addPointer(InetAddress address, List<DomainName> names, int line) {
    var owner = ReverseNames.ownerIn(address, origin.toString());
    if (owner.isEmpty()) {
      skip(line, address.getHostAddress(), "the address is outside the zone " + origin);
    } else if (names.isEmpty()) {
      skip(line, address.getHostAddress(), "a PTR record needs a host name with its domain");
    } else {
      add(line, DomainName.parse(owner.get()), "PTR", names.getFirst().toString());
    }
  }

  private void add(int line, DomainName owner, String type, String data) {
    records.accept(
        ImportedRecord.parse(
            text.name(), line, owner, type, ZoneExportReader.NO_TTL, data, origin));
  }

  private void skip(int line, String entry, String reason) {
    problems.warning(text.name(), line, "'" + entry + "' is skipped, because " + reason, "");
  }
}
