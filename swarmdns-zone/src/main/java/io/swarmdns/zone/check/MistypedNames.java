package io.swarmdns.zone.check;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.regex.Pattern;

/// Warns about valid names in record data that were probably meant as something else: a URL, an IP
/// address, a mail address, or an absolute name without its trailing dot. Not thread-safe.
final class MistypedNames {
  static final String ADDRESS_ADVICE =
      "the target must be a host name, not an IP address; create a"
          + " name with this address and use it as the target";

  private static final Pattern ADDRESS = Pattern.compile("(\\d{1,3}\\.){4}|[0-9a-f]*:[0-9a-f]*:.*");

  /// Two or more labels, of which the last could be a top-level domain.
  private static final Pattern QUALIFIED = Pattern.compile(".+\\.([a-z]{2,}|xn--[a-z0-9-]+)\\.");

  private final ZoneVersion version;
  private final DomainName origin;
  private final NodeFinder names;
  private final Findings findings;

  /// @param name a working buffer, which is overwritten with each target name
  MistypedNames(ZoneVersion version, ParsedName name, Findings findings) {
    this.version = version;
    origin = version.origin();
    names = new NodeFinder(version, name);
    this.findings = findings;
  }

  /// Checks the target name that ends the RDATA.
  void checkTarget(CheckedNode node, int type, byte[] rdata, int targetAt, int length) {
    // Nearly all targets pass these tests, which are much cheaper than formatting the name.
    boolean isOdd =
        rdata[targetAt] > 0 && isDigit(rdata[targetAt + 1]) || hasColon(rdata, targetAt);
    if (!isOdd && !isDeepInZone(rdata, targetAt, length)) {
      return;
    }
    var target = DomainName.ofWire(rdata, targetAt, length - targetAt);

    boolean isInZone = !origin.equals(DomainName.ROOT) && names.setName(target.wire());
    // A name is taken as intended if its ancestor directly below the apex exists.
    if (isInZone && (names.depth() == 0 || hasTopmostAncestor(target))) {
      return;
    }
    String written = target.toString();
    if (isInZone) {
      written = written.substring(0, written.length() - origin.toString().length());
    }
    String subject = RecordTypes.name(type) + " target " + target;
    var data = ByteBuffer.wrap(Arrays.copyOf(rdata, length));
    if (written.contains("://")) {
      warn(node, type, data, subject + " is a URL", "use only the host name, with a trailing dot");
    } else if (ADDRESS.matcher(written).matches()) {
      warn(node, type, data, subject + " looks like an IP address", ADDRESS_ADVICE);
    } else if (isInZone && QUALIFIED.matcher(written).matches()) {
      String advice = "if you meant " + written + ", add the trailing dot";
      warn(node, type, data, subject + " does not exist in the zone", advice);
    }
  }

  private boolean hasTopmostAncestor(DomainName target) {
    if (names.find(names.depth() - 1) != 0) {
      return true;
    }
    var top = target.upwards().skip(names.depth() - 1L).findFirst().orElseThrow();
    return SourceRecord.atOrBelow(version, top).findAny().isPresent();
  }

  /// Checks the RNAME field of an SOA record.
  void checkMailbox(CheckedNode node, byte[] rdata, int length) {
    int from = DomainName.end(rdata, 0, length);
    var mailbox = DomainName.ofWire(rdata, from, DomainName.end(rdata, from, length) - from);
    if (mailbox.toString().contains("@")) {
      findings.warning(
          node.owner(),
          RrType.SOA,
          "the SOA contact " + mailbox + " contains an @",
          "write jo.doe@example.org as jo\\.doe.example.org. with a trailing dot; see RFC 1035 §8");
    }
  }

  /// Returns whether the name ends in the origin, preceded by at least two labels.
  private boolean isDeepInZone(byte[] rdata, int from, int end) {
    int originAt = end - origin.wireLength();
    return from + 1 + rdata[from] < originAt
        && DomainName.end(rdata, originAt, end) == end
        && DomainName.ofWire(rdata, originAt, end - originAt).equals(origin);
  }

  /// Returns whether a stored label is uncompressed, and begins neither an address nor a URL.
  static boolean isPlainLabel(long label) {
    int length = Memory.getByte(label);
    boolean isPlain = length <= DomainName.LABEL_MAX && !isDigit((byte) Memory.getByte(label + 1));
    for (int i = 1; isPlain && i <= length; i++) {
      isPlain = Memory.getByte(label + i) != ':';
    }
    return isPlain;
  }

  private static boolean isDigit(byte b) {
    return b >= '0' && b <= '9';
  }

  private static boolean hasColon(byte[] rdata, int labelAt) {
    for (int i = 1; i <= rdata[labelAt]; i++) {
      if (rdata[labelAt + i] == ':') {
        return true;
      }
    }
    return false;
  }

  private void warn(CheckedNode node, int type, ByteBuffer data, String message, String advice) {
    findings.warning(node.owner(), type, data, 1, message, advice);
  }
}
