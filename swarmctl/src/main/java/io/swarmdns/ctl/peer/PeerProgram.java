package io.swarmdns.ctl.peer;

import io.swarmdns.ctl.key.TsigKeyFormat;

/// A program at the other side of transfers.
public enum PeerProgram {
  bind,
  knot,
  nsd,
  pdns;

  TsigKeyFormat keys() {
    return TsigKeyFormat.valueOf(name());
  }

  PeerText text() {
    return switch (this) {
      case bind -> new BindText();
      case knot -> new KnotText();
      case nsd -> new NsdText();
      case pdns -> new PowerDnsText();
    };
  }
}
