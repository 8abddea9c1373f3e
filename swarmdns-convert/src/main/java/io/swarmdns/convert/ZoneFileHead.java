package io.swarmdns.convert;

import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.Locale;
import java.util.StringTokenizer;

/// Reads a zone file up to the SOA record and the first NS record of its apex. `apply` does this
/// for thousands of files in a new JVM, so the class uses no regular expressions.
final class ZoneFileHead {
  /// Parts of the names that well-known providers put into the SOA record.
  private static final List<String> PROVIDERS =
      List.of(
          ".awsdns-",
          ".azure-dns.",
          ".ns.cloudflare.com",
          ".domaincontrol.com",
          ".googledomains.com",
          ".digitalocean.com",
          ".registrar-servers.com",
          ".dnsimple.",
          ".dnsimple-edge.");

  private String firstName = "";
  private boolean hasRecord;
  private String initialOrigin = "";
  private String owner = "";
  private String soaOwner = "";
  private boolean hasSoa;
  private String primary = "";
  private String firstNsOwner = "";
  private boolean hasNs;

  ZoneFileHead(String text) {
    var lines = new StringTokenizer(text, "\r\n");
    while (lines.hasMoreTokens() && (primary.isEmpty() || !hasNs)) {
      var line = lines.nextToken();
      int comment = line.indexOf(';');
      read(comment < 0 ? line : line.substring(0, comment));
    }
  }

  private void read(String line) {
    var words = new StringTokenizer(line, " \t()");
    if (!words.hasMoreTokens()) {
      return;
    }
    if (line.startsWith("$")) {
      if (words.nextToken().equalsIgnoreCase("$ORIGIN") && words.hasMoreTokens() && !hasRecord) {
        initialOrigin = words.nextToken();
      }
    } else if (hasSoa && primary.isEmpty()) {
      primary = words.nextToken();
    } else {
      if (line.charAt(0) > ' ') {
        owner = words.nextToken();
      }
      firstName = hasRecord ? firstName : owner;
      hasRecord = true;
      readRecord(words);
    }
  }

  private void readRecord(StringTokenizer words) {
    var type = "IN";
    while (words.hasMoreTokens()
        && (type.equalsIgnoreCase("IN") || Character.isDigit(type.charAt(0)))) {
      type = words.nextToken();
    }
    if (type.equalsIgnoreCase("SOA") && !hasSoa) {
      hasSoa = true;
      soaOwner = owner;
      primary = words.hasMoreTokens() ? words.nextToken() : "";
    } else if (type.equalsIgnoreCase("NS") && !hasNs) {
      hasNs = true;
      firstNsOwner = owner;
    }
  }

  /// Returns a part of the provider's domain, or an empty string.
  String provider() {
    var name = primary.toLowerCase(Locale.ROOT);
    for (var provider : PROVIDERS) {
      if (name.contains(provider)) {
        return provider;
      }
    }
    return "";
  }

  /// Whether the initial `$ORIGIN` or the first owner is the zone's name without its final dot.
  boolean startsWithUndottedName(DomainName origin) {
    var name = origin.toString();
    return !origin.equals(DomainName.ROOT)
        && (name.equalsIgnoreCase(initialOrigin + ".") || name.equalsIgnoreCase(firstName + "."));
  }

  /// A wrong result only costs the time of a conversion.
  boolean mayLackNameServers(DomainName origin) {
    boolean isAtApex =
        firstNsOwner.equalsIgnoreCase(soaOwner)
            || firstNsOwner.equals("@")
            || firstNsOwner.equalsIgnoreCase(origin.toString());
    return hasSoa && !(hasNs && isAtApex);
  }
}
