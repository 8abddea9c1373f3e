package io.swarmdns.ctl.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// DNSKEY records as people have them: `K*.key` files, what dig prints in any of its ways, or a
/// line out of a mail.
final class DnskeyParser {
  private static final Pattern COMMENT = Pattern.compile(";[^\n]*");

  /// Lines that parentheses make one.
  private static final Pattern MULTILINE = Pattern.compile("\\(([^)]*)\\)");

  private static final Pattern RECORD =
      Pattern.compile(
          "(?:(?:(\\S+)\\s+)?(?:\\d+\\s+)?(?:IN\\s+)?(?:\\d+\\s+)?DNSKEY\\s+)?"
              + "(\\d+)\\s+3\\s+(\\w+)\\s+([A-Za-z0-9+/=\\s]+)",
          Pattern.CASE_INSENSITIVE);

  private DnskeyParser() {}

  /// The data of all DNSKEY records in a text; other records are passed over.
  ///
  /// @param origin the zone that they are to be of, absolute
  static List<ByteString> read(String origin, String text) {
    var found = new ArrayList<ByteString>();
    var plain = COMMENT.matcher(text.replace("\r", "")).replaceAll("").replaceAll("[\"']", " ");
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
          "there is no DNSKEY record in it: take a K*.key file, or what dig "
              + origin
              + " DNSKEY prints");
    }
    return found;
  }

  private static void requireOwner(String origin, @Nullable String owner) {
    if (owner != null
        && !owner.equals("@")
        && !ZoneOrigins.canonical(owner).equals(ZoneOrigins.canonical(origin))) {
      throw CommandFailure.refused("the key is of " + owner + ", and not of " + origin);
    }
  }

  private static ByteString data(String flags, String algorithm, String key) {
    try {
      byte[] publicKey = Base64.getDecoder().decode(key.replaceAll("\\s+", ""));
      return ByteString.copyFrom(KeyData.of(Integer.parseInt(flags), number(algorithm), publicKey));
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage("a DNSKEY record is damaged, copy it again: " + e.getMessage());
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
