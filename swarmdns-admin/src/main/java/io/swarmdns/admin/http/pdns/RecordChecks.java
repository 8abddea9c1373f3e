package io.swarmdns.admin.http.pdns;

import io.swarmdns.admin.http.ApiException;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.RecordTypes;
import java.util.regex.Pattern;

/// The checks that PowerDNS applies to each new record, with its error texts. They are stricter
/// than the DNS protocol, so they apply only to the PowerDNS API and never to deletions.
///
/// @param hostName the syntax of NS, MX and SRV targets
record RecordChecks(DomainName origin, Pattern hostName) {

  /// The metadata kind whose value 0 allows underscores in host names.
  static final String CONFORMANCE = "RFC1123-CONFORMANCE";

  private static final Pattern NAME = Pattern.compile("[\\w/.-]*");
  private static final Pattern STRICT = Pattern.compile("((?!-)[a-z0-9-]+(?<!-)\\.)+");
  private static final Pattern LENIENT = Pattern.compile("((?!-)[\\w-]+(?<!-)\\.)+");

  static RecordChecks of(Settings settings, ZoneId zone) {
    var conformance = MetadataEntries.of(settings, zone.toString()).value(CONFORMANCE, "1");
    return new RecordChecks(zone.origin(), conformance.equals("0") ? LENIENT : STRICT);
  }

  static void checkName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw ApiException.invalid("Name '" + name + "' contains unsupported characters");
    }
  }

  static boolean isValidOwner(DomainName owner) {
    return NAME.matcher(withoutWildcard(owner)).matches();
  }

  static void checkOwner(DomainName owner) {
    checkName(withoutWildcard(owner));
  }

  private static String withoutWildcard(DomainName owner) {
    var name = owner.toString();
    return name.startsWith("*.") ? name.substring(2) : name;
  }

  void check(DomainName owner, int type, byte[] rdata) {
    checkOwner(owner);
    if (!owner.isAtOrBelow(origin)) {
      throw invalid(owner, type, "Name is out of zone");
    }
    if (owner.equals(origin) && type == RrType.DS) {
      throw invalid(owner, type, "is not allowed at apex");
    }
    if (!owner.equals(origin) && (type == RrType.SOA || type == RrType.DNSKEY)) {
      throw invalid(owner, type, "is only allowed at apex");
    }
    switch (type) {
      case RrType.NS -> checkTarget(owner, type, rdata, 0);
      case RrType.MX -> checkTarget(owner, type, rdata, 2);
      case RrType.SRV -> checkTarget(owner, type, rdata, 6);
      default -> {}
    }
  }

  private void checkTarget(DomainName owner, int type, byte[] rdata, int offset) {
    var target = DomainName.ofWire(rdata, offset, rdata.length - offset);
    // RFC 7505, RFC 2782: the target "." means that the service is not offered.
    boolean isNull = type != RrType.NS && target.equals(DomainName.ROOT);
    if (!isNull && !hostName.matcher(target.toString()).matches()) {
      throw invalid(owner, type, "non-hostname content " + target);
    }
  }

  /// Rejects several records of a type that a name can have only once.
  static void checkCount(DomainName owner, int type, int count) {
    if (count > 1 && isSingleton(type)) {
      throw invalid(owner, type, "only one such record allowed");
    }
  }

  static boolean isSingleton(int type) {
    return type == RrType.CNAME
        || type == RrType.DNAME
        || type == RrType.SOA
        || type == RrType.ALIAS;
  }

  static ApiException invalid(DomainName owner, int type, String reason) {
    return ApiException.invalid("RRset " + owner + " IN " + RecordTypes.name(type) + ": " + reason);
  }
}
