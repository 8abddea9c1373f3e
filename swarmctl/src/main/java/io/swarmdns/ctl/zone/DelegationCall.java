package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.PrivateOption;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.DelegationChange;
import io.swarmdns.proto.DelegationReply;

/// The calls behind `--delegate` and `--no-delegate`.
record DelegationCall(CommandSession session, String zone) {
  private DelegationReply send(DelegationChange.Builder request) throws InterruptedException {
    var message = request.setOrigin(zone).build();
    return session.cluster().call(admin -> admin.changeDelegation(message));
  }

  /// Fails if a zone that is about to be created could not be delegated.
  void checkNewZone(PrivateOption privacy) throws InterruptedException {
    var request = DelegationChange.newBuilder().setDelegate(true).setDryRun(true);
    var _ = send(request.setPlannedPrivate(privacy.isGiven()));
  }

  /// Changes the setting, and prints the result as text.
  DelegationReply run(DelegationChange.Builder request) throws InterruptedException {
    var reply = send(request);
    reply.getRemovedList().forEach(line -> session.print("- " + Printable.of(line)));
    reply.getAddedList().forEach(line -> session.print("+ " + Printable.of(line)));
    session.print(Printable.of(summary(request, reply)));
    reply.getWarningsList().forEach(session::warn);
    return reply;
  }

  private String summary(DelegationChange.Builder request, DelegationReply reply) {
    if (!request.getDelegate() && !reply.getChanged()) {
      return "the delegation of " + zone + " is not managed";
    }
    var state = request.getDelegate() ? "managed by the cluster" : "ordinary records";
    var verb = !reply.getChanged() ? "are already" : request.getDryRun() ? "would be" : "are now";
    return "the NS, glue and DS records of %s in %s %s %s"
        .formatted(zone, reply.getParent(), verb, state);
  }
}
