package io.swarmdns.ctl.grant;

import io.swarmdns.proto.Grant;

/// What others may do, as people type it.
enum GrantVerb {
  transfer(Grant.Verb.TRANSFER),
  notify(Grant.Verb.NOTIFY),
  update(Grant.Verb.UPDATE);

  private final Grant.Verb verb;

  GrantVerb(Grant.Verb verb) {
    this.verb = verb;
  }

  Grant.Verb verb() {
    return verb;
  }
}
