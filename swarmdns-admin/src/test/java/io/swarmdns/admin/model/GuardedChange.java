package io.swarmdns.admin.model;

import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Sends a change of one zone, and compares the decision of the guards with the [GuardVerdict].
///
/// After a refusal, the change is usually repeated with those guards suspended. Every operation
/// therefore also takes effect in protected zones.
final class GuardedChange {
  private final Step step;
  private final String id;
  private final GuardVerdict verdict;

  GuardedChange(Step step, String id) {
    this.step = step;
    verdict = new GuardVerdict(step.committed, step.model, id);
    this.id = verdict.hidesBaseZone() ? Model.BASE : id;
    long nowMillis = step.at.context.clock().millis();
    step.committed.ages.observe(step.committed, nowMillis);
    verdict.allowRecentAdditions(nowMillis);
    step.model.guardedDeletions += verdict.deletions();
  }

  /// @param request sends the change with a new request ID
  EditProgress submit(Callable<EditProgress> request) throws Exception {
    useAllAnswers();
    var outcome = request.call();
    var guards = new TreeSet<String>();
    if (outcome.getRefused().getKind() == Refused.Kind.GUARDED) {
      for (var problem : outcome.getRefused().getProblemsList()) {
        guards.add(problem.getMessage().split("[ :]", -1)[1]);
      }
    } else if (!outcome.hasCommitted()) {
      return outcome;
    }
    verdict.check(guards);
    step.prediction.ifPresent(preview -> preview.checkRefusals(guards));
    for (var guard : guards) {
      Poll.until("the refusal by " + guard + " is stored", () -> hasAlert(guard));
    }
    return guards.isEmpty() ? outcome : repeatWithout(guards, request);
  }

  /// Sends an UPDATE that only a guard may refuse, and returns the response code.
  int update(Callable<Integer> request) throws Exception {
    useAllAnswers();
    int rcode = request.call();
    if (rcode == Rcode.REFUSED && !verdict.possible().isEmpty()) {
      Poll.until(
          "the refusal is stored", () -> verdict.possible().stream().anyMatch(this::hasAlert));
      return repeatWithout(verdict.possible(), request);
    }
    verdict.check(Set.of());
    return rcode;
  }

  private boolean hasAlert(String guard) {
    return step.cluster.settings().get(Kind.GUARD_REFUSAL, id + " " + guard).isPresent();
  }

  private <T> T repeatWithout(Set<String> guards, Callable<T> request) throws Exception {
    step.note("(refused by " + guards + ")");
    if (step.mayGiveUp && step.oneIn(4)) {
      step.prediction = Optional.empty();
      throw new Step.NoChange();
    }
    GuardOperations.suspend(step, id, guards);
    var result = request.call();
    if (step.model.zones.containsKey(id)) {
      GuardOperations.resume(step, id, guards);
    }
    return result;
  }

  /// Queries every holder, because on a busy machine the leader judges without the statistics of
  /// the other node.
  private void useAllAnswers() throws IOException {
    if (!verdict.mayRefuse(ModelProtection.IN_USE)) {
      return;
    }
    var client = Model.Client.trustedFor(id);
    for (var node : step.cluster.nodes()) {
      if (node.node.groups.containsKey(step.committed.zone(id).group)) {
        node.query(Model.origin(id), Type.NS, client);
        for (var owner : Model.owners(id)) {
          for (var type : Model.plainTypes(id)) {
            node.query(owner + "." + Model.origin(id), Type.value(type), client);
          }
        }
      }
    }
  }
}
