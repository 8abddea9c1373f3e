package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.AnswerEffect.Outcome;
import io.swarmdns.proto.ChangeEffects;
import io.swarmdns.proto.GuardRefusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Compares the preview of a change with the answers before and after the change.
final class Prediction {
  private final Step step;
  private final String id;
  private final ChangeEffects effects;
  private final Map<RRsetKey, Message> before = new LinkedHashMap<>();

  Prediction(Step step, String id, ChangeEffects effects) {
    this.step = step;
    this.id = id;
    this.effects = effects;
    Model.keys(id).stream()
        .filter(key -> !key.isSource())
        .forEach(key -> before.put(key, query(key)));
  }

  private String name(RRsetKey key) {
    return key.owner() + "." + Model.origin(id);
  }

  private Message query(RRsetKey key) {
    try {
      return step.cluster
          .holder()
          .query(name(key), Type.value(key.type()), Model.Client.trustedFor(id));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Set<String> data(Message response) {
    return response.getSection(Section.ANSWER).stream()
        .filter(record -> record.getType() != Type.RRSIG)
        .map(Record::toString)
        .collect(Collectors.toSet());
  }

  void checkRefusals(Set<String> guards) {
    var predicted =
        effects.getRefusalsList().stream().map(GuardRefusal::getGuard).collect(Collectors.toSet());
    assertEquals(guards, predicted, () -> "the refusals in the preview " + effects);
  }

  void check() {
    before.forEach((key, old) -> {
      var now = query(key);
      var predicted =
          effects.getAnswersList().stream()
              .filter(each -> each.getName().equals(name(key)) && each.getType().equals(key.type()))
              .map(AnswerEffect::getOutcome)
              .findFirst();
      var real = Optional.of(outcome(old, now)).filter(_ -> !data(old).equals(data(now)));
      // Another source record can select the same addresses for this client.
      boolean hasOtherSource =
          !step.before.source(id, key.owner()).equals(step.model.source(id, key.owner()));
      if (!isDerivedLater(key)
          && !(hasOtherSource
              && real.isEmpty()
              && predicted.equals(Optional.of(Outcome.CHANGED)))) {
        assertEquals(real, predicted, () -> key + " in " + id + " after " + data(old));
      }
    });
  }

  private static Outcome outcome(Message old, Message now) {
    if (data(now).isEmpty()) {
      return now.getRcode() == Rcode.NXDOMAIN ? Outcome.NXDOMAIN : Outcome.NODATA;
    }
    return data(old).isEmpty() ? Outcome.ADDED : Outcome.CHANGED;
  }

  private boolean isDerivedLater(RRsetKey key) {
    return step.before.isDerivedLater(id, key) || step.model.isDerivedLater(id, key);
  }
}
