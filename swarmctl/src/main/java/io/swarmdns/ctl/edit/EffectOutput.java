package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.ChangeEffects;
import io.swarmdns.system.Plural;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Locale;

/// Reports the predicted effects of a change. They are not warnings, so `--strict` ignores them.
record EffectOutput(ChangeEffects effects) {
  private static final int LINES_MAX = 20;

  /// Writes to standard error, because scripts parse the diff.
  void print(CommandSession session) {
    // Flushing the output for each of thousands of unchanged zones would be slow.
    if (session.isJson() || effects.getSerializedSize() == 0) {
      return;
    }
    var altered =
        effects.getAnswersList().stream()
            .filter(each -> each.getOutcome() != AnswerEffect.Outcome.ADDED)
            .toList();
    var lines = new ArrayList<String>();
    altered.stream().limit(LINES_MAX).forEach(each -> lines.add("effect: " + each.getText()));
    if (altered.size() > LINES_MAX) {
      lines.add(
          "effect: %s%s; -o json lists more of them"
              .formatted(
                  effects.getMore() ? "at least " : "",
                  Plural.of(
                      Math.max(altered.size(), effects.getLostAnswers()) - LINES_MAX,
                      "more answer changes",
                      "more answers change")));
    }
    if (effects.getAnswersCount() > 0) {
      lines.add(
          "effect: caches will have dropped "
              + (altered.isEmpty()
                  ? negativeAnswers()
                  : "the old answers " + after(effects.getCachedSeconds())));
    }
    effects.getNotesList().forEach(note -> lines.add("note: " + note));
    effects
        .getRefusalsList()
        .forEach(each ->
            lines.add(
                "the guard %s will refuse this change: %s (%s)"
                    .formatted(each.getGuard(), each.getReason(), each.getRemedy())));
    session.terminal().out().flush();
    lines.stream().map(Printable::of).forEach(session.terminal()::printMessage);
    session.terminal().err().flush();
  }

  /// Caches can hold a recently deleted RRset for longer than the negative answers that followed.
  private String negativeAnswers() {
    int all = effects.getCachedSeconds();
    int negative = effects.hasNegativeSeconds() ? Math.min(all, effects.getNegativeSeconds()) : all;
    return "the negative answers "
        + after(negative)
        + (negative < all ? ", and earlier versions of the records " + after(all) : "");
  }

  private static String after(int seconds) {
    var iso = Duration.ofSeconds(seconds).toString();
    return iso.substring("PT".length()).toLowerCase(Locale.ROOT) + " after the change";
  }

  void fields(JsonOutput json) {
    json.object("effects")
        .field("cached_seconds", effects.getCachedSeconds())
        .field("more", effects.getMore())
        .field("lost_answers", effects.getLostAnswers())
        .field("notes", effects.getNotesList())
        .array("answers");
    for (var each : effects.getAnswersList()) {
      json.object()
          .field("name", each.getName())
          .field("type", each.getType())
          .field("outcome", each.getOutcome().name())
          .field("lost", each.getLost())
          .field("last_query", Cells.time(each.getUsage().getLastQueryMillis()))
          .field(
              "queries_per_minute", each.hasUsage() ? each.getUsage().getQueriesPerMinute() : null)
          .field(
              "references",
              each.getReferencesList().stream()
                  .map(it -> it.getOwner() + " " + it.getType())
                  .toList())
          .field("text", each.getText())
          .endObject();
    }
    json.endArray().array("refusals");
    effects
        .getRefusalsList()
        .forEach(each ->
            json.object()
                .field("guard", each.getGuard())
                .field("reason", each.getReason())
                .field("remedy", each.getRemedy())
                .endObject());
    json.endArray().endObject();
  }
}
