package io.swarmdns.zone.check;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeReader;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Checks that the targets of NS, MX and SRV records within the zone have addresses, and passes the
/// other names in record data to [MistypedNames].
final class TargetChecks {
  private static final String DOT =
      "add an A or AAAA record for the target, or check for a missing trailing dot";

  private final TargetLookup lookup;
  private final MistypedNames mistyped;
  private final NodeReader reader;
  private final Findings findings;

  /// @param name a working buffer, which is overwritten with each target name
  TargetChecks(ZoneVersion version, ParsedName name, Findings findings) {
    lookup = new TargetLookup(version, name);
    mistyped = new MistypedNames(version, name, findings);
    reader = new NodeReader(version.origin());
    this.findings = findings;
  }

  void check(CheckedNode node) {
    node.forEachRRset((type, rrset) -> {
      switch (type) {
        case RrType.NS, RrType.CNAME, RrType.DNAME, RrType.PTR, RrType.MX, RrType.SRV ->
            checkTargets(node, rrset);
        case RrType.SOA ->
            reader.read(
                node.address(),
                rrset,
                (_, _, rdata, length) -> mistyped.checkMailbox(node, rdata, length));
        default -> {}
      }
    });
  }

  /// Returns the offset of the target name in the RDATA.
  private static int targetAt(int type) {
    return type == RrType.SRV ? 6 : type == RrType.MX ? 2 : 0;
  }

  /// Returns whether all targets are ordinary names outside the zone, as in most delegations. This
  /// test reads the stored records, which is much faster than decoding them.
  private static boolean hasOnlyPlainExternalTargets(long rrset) {
    int type = RRset.type(rrset);
    if ((type != RrType.NS && type != RrType.MX) || RRset.targetCount(rrset) > 0) {
      return false;
    }
    long record = RRset.records(rrset);
    for (int left = RRset.count(rrset); left > 0; left--) {
      if (!MistypedNames.isPlainLabel(record + 12 + targetAt(type))) {
        return false;
      }
      record += 12 + Memory.getShort(record + 10);
    }
    return true;
  }

  private void checkTargets(CheckedNode node, long rrset) {
    if (hasOnlyPlainExternalTargets(rrset)) {
      return;
    }
    reader.read(
        node.address(),
        rrset,
        (type, _, rdata, length) -> {
          // The target count includes only the NS, MX and SRV targets within this zone.
          if (RRset.targetCount(rrset) == 0
              || !checkAddress(node, type, Arrays.copyOf(rdata, length))) {
            mistyped.checkTarget(node, type, rdata, targetAt(type), length);
          }
        });
  }

  /// Returns whether the target has a problem, which is then reported.
  private boolean checkAddress(CheckedNode node, int type, byte[] rdata) {
    byte[] target = Arrays.copyOfRange(rdata, targetAt(type), rdata.length);
    if (type != RrType.NS && target.length == 1) {
      // The target "." means that no service is offered (RFC 7505, RFC 2782). This case arises only
      // in the root zone, because "." is outside every other zone.
      return false;
    }
    switch (lookup.lookup(target)) {
      case ELSEWHERE, ADDRESS, GLUE -> {
        return false;
      }
      case ALIAS ->
          warn(
              node,
              type,
              rdata,
              target,
              "is a CNAME",
              "use the canonical name as the target; see RFC 2181 §10.3");
      case NO_ADDRESS ->
          warn(
              node,
              type,
              rdata,
              target,
              "has no A or AAAA record",
              looksLikeAddress(target) ? MistypedNames.ADDRESS_ADVICE : DOT);
      case BELOW_DNAME ->
          warn(
              node,
              type,
              rdata,
              target,
              "is below a DNAME",
              "use a target that is not redirected by a DNAME");
      case NO_GLUE -> {
        if (type == RrType.NS) {
          warn(
              node,
              type,
              rdata,
              target,
              "has no glue record",
              "add an A or AAAA record for the target to this zone");
        }
      }
    }
    return true;
  }

  /// Returns whether the first four labels are numbers, which suggests that an IPv4 address was
  /// written in place of a name.
  private static boolean looksLikeAddress(byte[] target) {
    int at = 0;
    for (int part = 0; part < 4; part++) {
      int length = target[at];
      if (length < 1 || length > 3) {
        return false;
      }
      for (int i = 1; i <= length; i++) {
        if (target[at + i] < '0' || target[at + i] > '9') {
          return false;
        }
      }
      at += 1 + length;
    }
    return true;
  }

  private void warn(
      CheckedNode node, int type, byte[] rdata, byte[] target, String what, String advice) {
    var name = DomainName.ofWire(target, 0, target.length);
    findings.warning(
        node.owner(),
        type,
        ByteBuffer.wrap(rdata),
        1,
        RecordTypes.name(type) + " target " + name + " " + what,
        advice);
  }
}
