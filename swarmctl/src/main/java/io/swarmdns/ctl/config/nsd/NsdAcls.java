package io.swarmdns.ctl.config.nsd;

import io.swarmdns.ctl.config.AddressSet;
import io.swarmdns.ctl.config.ImportNotes;
import io.swarmdns.ctl.config.LegacyConfigLine;
import io.swarmdns.ctl.config.LegacyConfigSection;
import io.swarmdns.ctl.config.Requesters;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.net.InetAddress;
import java.util.regex.Pattern;

/// Who is meant by lines such as `provide-xfr: 192.0.2.0/24 transfer`: one must fit, and none that
/// is `BLOCKED`.
record NsdAcls(ImportNotes remarks) {
  private static final Pattern MASK = Pattern.compile("([0-9.]+)&([0-9.]+)");
  private static final Pattern RANGE = Pattern.compile("([^-]+)-([^-]+)");

  Requesters of(LegacyConfigSection zone, String word) {
    var allowed = Requesters.NOBODY;
    var blocked = Requesters.NOBODY;
    for (var line : zone.all(word).toList()) {
      boolean isBlocked = line.value(1).equals("BLOCKED");
      if (isBlocked) {
        blocked = blocked.or(Requesters.from(addresses(line)));
      } else if (line.value().contains("@") || line.values().size() > 2) {
        remarks.add(
            line.place(),
            word + " for one port or TLS cannot be said here: nobody is let in for it");
      } else {
        allowed = allowed.or(parseEntry(line));
      }
    }
    return allowed.minus(blocked);
  }

  private static Requesters parseEntry(LegacyConfigLine line) {
    var from = Requesters.from(addresses(line));
    if (line.value(1).isEmpty()) {
      throw line.place()
          .failure(line.keyword() + ": a key is missing behind the address, or NOKEY");
    }
    return line.value(1).equals("NOKEY")
        ? from
        : from.and(Requesters.withKey(ZoneOrigins.canonical(line.value(1))));
  }

  private static AddressSet addresses(LegacyConfigLine line) {
    var text = line.value().replaceFirst("@.*", "");
    try {
      var mask = MASK.matcher(text);
      var range = RANGE.matcher(text);
      return mask.matches()
          ? AddressSet.network(mask.group(1) + "/" + length(mask.group(2)))
          : range.matches()
              ? AddressSet.between(range.group(1), range.group(2))
              : AddressSet.network(text);
    } catch (IllegalArgumentException e) {
      throw line.place().failure("'" + text + "' is no network such as 192.0.2.0/24");
    }
  }

  private static int length(String mask) {
    int ones = 0;
    for (byte part : InetAddress.ofLiteral(mask).getAddress()) {
      ones = (ones << 8) | (part & 0xff);
    }
    int length = Integer.bitCount(ones);
    if (Integer.numberOfLeadingZeros(~ones) != length) {
      throw new IllegalArgumentException("is no mask of a network");
    }
    return length;
  }
}
