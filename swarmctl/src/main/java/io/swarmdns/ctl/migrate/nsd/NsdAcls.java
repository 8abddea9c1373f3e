package io.swarmdns.ctl.migrate.nsd;

import io.swarmdns.ctl.migrate.AddressRangeCheck;
import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.regex.Pattern;

/// Evaluates NSD ACL lines such as `provide-xfr: 192.0.2.0/24 transfer`. A client is allowed if it
/// matches at least one line and no `BLOCKED` line.
record NsdAcls(ImportNotes remarks) {
  private static final Pattern MASK = Pattern.compile("([0-9.]+)&([0-9.]+)");
  private static final Pattern RANGE = Pattern.compile("([^-]+)-([^-]+)");

  Requesters of(LegacyConfigSection zone, String word) {
    var allowed = new ArrayList<Requesters>();
    var blocked = new ArrayList<Requesters>();
    for (var line : zone.all(word).toList()) {
      boolean isBlocked = line.value(1).equals("BLOCKED");
      if (isBlocked) {
        blocked.add(Requesters.from(addresses(line)));
        if (line.value().contains("@")) {
          remarks.add(line.place(), "this " + word + " line blocks all ports in SwarmDNS");
        }
      } else if (line.value().contains("@") || line.values().size() > 2) {
        remarks.add(
            line.place(),
            "this "
                + word
                + " line is skipped because grants cannot be limited to a"
                + " port or to TLS: its clients get no access");
      } else {
        allowed.add(parseEntry(line));
      }
    }
    return Requesters.union(allowed).minus(Requesters.union(blocked));
  }

  /// Reports the address ranges in one of a zone's ACLs.
  void checkRanges(String origin, LegacyConfigSection zone, String word, Effect effect) {
    var check = new AddressRangeCheck(remarks, origin, effect);
    for (var line : zone.all(word).filter(each -> RANGE.matcher(each.value()).matches()).toList()) {
      if (line.value(1).equals("BLOCKED")) {
        check.unsupported(line);
      } else {
        check.allowed(line, addresses(line));
      }
    }
  }

  private static Requesters parseEntry(LegacyConfigLine line) {
    var from = Requesters.from(addresses(line));
    if (line.value(1).isEmpty()) {
      throw line.place()
          .failure(line.keyword() + ": the address must be followed by a key name or NOKEY");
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
      throw line.place().failure("'" + text + "' is not a network such as 192.0.2.0/24");
    }
  }

  private static int length(String mask) {
    int ones = 0;
    for (byte part : InetAddress.ofLiteral(mask).getAddress()) {
      ones = (ones << 8) | (part & 0xff);
    }
    int length = Integer.bitCount(ones);
    if (Integer.numberOfLeadingZeros(~ones) != length) {
      throw new IllegalArgumentException("is not a valid netmask");
    }
    return length;
  }
}
