package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.PrivateOption;
import io.swarmdns.ctl.output.DiffText;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.DelegationChange;
import io.swarmdns.proto.DelegationReply;
import io.swarmdns.proto.PlanSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The calls behind `--delegate` and `--no-delegate`.
record DelegationCall(CommandSession session, String zone) {
  private DelegationReply send(DelegationChange.Builder request) throws InterruptedException {
    var message = request.setOrigin(zone).build();
    return session.cluster().call(admin -> admin.changeDelegation(message));
  }

  /// Waits for the delegation of a zone that was just created. The creation has shown the warnings.
  void awaitNewZone() throws InterruptedException {
    var request = DelegationChange.newBuilder().setDelegate(true);
    print(request, send(request).toBuilder().clearWarnings().build());
  }

  /// Previews the change of the parent zone that follows the planned creation of this zone.
  Consumer<JsonOutput> previewNewZone(PrivateOption privacy, PlanSummary creation)
      throws InterruptedException {
    var request =
        DelegationChange.newBuilder()
            .setDelegate(true)
            .setDryRun(true)
            .setPlannedPrivate(privacy.isGiven())
            .addAllPlannedRrsets(creation.getDelegationRrsetsList());
    var reply = send(request).toBuilder().clearWarnings().build();
    if (reply.getRemovedCount() + reply.getAddedCount() > 0) {
      session.print(Printable.of("in the parent zone " + reply.getParent() + ":"));
    }
    print(request, reply);
    return json ->
        json.field("parent", reply.getParent())
            .field("parent_removed", List.copyOf(reply.getRemovedList()))
            .field("parent_added", List.copyOf(reply.getAddedList()));
  }

  /// Changes the setting, and prints the result as text.
  DelegationReply run(DelegationChange.Builder request) throws InterruptedException {
    var reply = send(request);
    print(request, reply);
    return reply;
  }

  private void print(DelegationChange.Builder request, DelegationReply reply) {
    var lines = new ArrayList<String>();
    reply.getRemovedList().forEach(line -> lines.add("- " + line));
    reply.getAddedList().forEach(line -> lines.add("+ " + line));
    new DiffText(session.terminal()).format(lines).forEach(session::print);
    session.print(Printable.of(summary(request, reply)));
    reply.getWarningsList().forEach(session::warn);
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
