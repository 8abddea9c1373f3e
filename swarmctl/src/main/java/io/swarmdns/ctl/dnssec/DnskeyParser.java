package io.swarmdns.ctl.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.DecodedText;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses DNSKEY records from `K*.key` files, from any output format of dig, or from a pasted line.
final class DnskeyParser {
  private static final Pattern COMMENT = Pattern.compile(";[^\n]*");

  /// Matches a parenthesized part of a record, which may span lines.
  private static final Pattern MULTILINE = Pattern.compile("\\(([^)]*)\\)");

  private static final Pattern RECORD =
      Pattern.compile(
          "(?:(?:(\\S+)\\s+)?(?:\\d+\\s+)?(?:IN\\s+)?(?:\\d+\\s+)?DNSKEY\\s+)?"
              + "(\\d+)\\s+3\\s+(\\w+)\\s+([A-Za-z0-9+/=\\s]+)",
          Pattern.CASE_INSENSITIVE);

  private DnskeyParser() {}

  /// Returns the RDATA of all DNSKEY records in the text. Other records are ignored.
  ///
  /// @param origin the absolute name of the zone that must own the records
  static List<ByteString> read(String origin, String text) {
    var found = new ArrayList<ByteString>();
    var plain = COMMENT.matcher(text.replace("\r", "")).replaceAll("").replaceAll("[\"']", " ");
    DecodedText.require(plain, "DNSKEY records");
    var whole =
        MULTILINE.matcher(plain).replaceAll(broken -> broken.group(1).replaceAll("\\s+", " "));
    for (String line : whole.split("\n", -1)) {
      var record = RECORD.matcher(line.strip());
      if (record.matches()) {
        requireOwner(origin, record.group(1));
        found.add(data(record.group(2), record.group(3), record.group(4)));
      }
    }
    if (found.isEmpty()) {
      throw CommandFailure.usage(
          "no DNSKEY record found; provide a K*.key file or the output of: dig "
              + ShellCommand.word(origin)
              + " DNSKEY");
    }
    return found;
  }

  private static void requireOwner(String origin, @Nullable String owner) {
    if (owner != null
        && !owner.equals("@")
        && !ZoneOrigins.canonical(owner).equals(ZoneOrigins.canonical(origin))) {
      throw CommandFailure.refused("the DNSKEY record belongs to " + owner + ", not to " + origin);
    }
  }

  private static ByteString data(String flags, String algorithm, String key) {
    try {
      byte[] publicKey = Base64.getDecoder().decode(key.replaceAll("\\s+", ""));
      return ByteString.copyFrom(KeyData.of(Integer.parseInt(flags), number(algorithm), publicKey));
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage(
          "malformed DNSKEY record (" + e.getMessage() + "); check that it was copied completely");
    }
  }

  private static int number(String algorithm) {
    return Arrays.stream(SigningAlgorithm.values())
        .filter(each -> each.name().equals(algorithm.toUpperCase(Locale.ROOT)))
        .findFirst()
        .map(SigningAlgorithm::number)
        .orElseGet(() -> Integer.parseInt(algorithm));
  }
}
