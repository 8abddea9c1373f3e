package io.swarmdns.authority.client;

import io.swarmdns.zone.name.Rcode;

/// What a primary's refusal means, and what to do.
final class RcodeHints {
  private RcodeHints() {}

  static String text(int rcode) {
    return switch (rcode) {
      case Rcode.FORMERR -> "FORMERR, it does not understand the question";
      case Rcode.SERVFAIL -> "SERVFAIL, it has no good copy of the zone itself";
      case Rcode.NXDOMAIN -> "NXDOMAIN, it does not have the zone";
      case Rcode.NOTIMP -> "NOTIMP, it does not know how";
      case Rcode.REFUSED -> "REFUSED: does it let this node's address, or the key, transfer it?";
      case Rcode.NOTAUTH -> "NOTAUTH: does it have the zone, and the same key?";
      default -> "error " + rcode;
    };
  }
}
