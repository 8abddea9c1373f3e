package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.AnswerEffect.Outcome;
import io.swarmdns.proto.EditRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Compares previews with the query engine, for the wildcards, aliases and delegations that the
/// [Model] lacks.
@Tag("slow")
class RandomEffectsTest {
  private static final List<String> OWNERS = List.of("a", "b", "*", "x.a", "*.a", "y.x.a", "x.b");
  private static final List<String> RECORDS =
      List.of(
          "A 192.0.2.1",
          "A 192.0.2.2",
          "TXT t",
          "NS ns.example.",
          "CNAME host",
          "CNAME a",
          "CNAME out.example.",
          "DNAME example.");

  @Test
  void thePreviewListsExactlyTheAnswersThatChange(@TempDir Path directory) throws Exception {
    try (var cluster =
        new ModelCluster(
            directory,
            ClusterCa.found(InstantSource.system()).authority(),
            SizeThresholds.DEFAULT)) {
      var node = cluster.holder();
      node.node.importText(
          node.node.header(Model.BASE),
          "$TTL 60\n@ SOA ns.example. h 1 1 1 99999 60\n@ NS ns.example.\nhost A 192.0.2.9\n");
      var random = new Random(1);
      var seen = EnumSet.noneOf(Outcome.class);
      for (int step = 0; step < Integer.getInteger("effects.steps", 300); step++) {
        seen.addAll(change(node, random));
      }
      var expected = EnumSet.range(Outcome.ADDED, Outcome.WILDCARD);
      expected.add(Outcome.BROKEN);
      assertEquals(expected, seen);
    }
  }

  private static Collection<Outcome> change(ModelNode node, Random random) throws IOException {
    var owner = OWNERS.get(random.nextInt(OWNERS.size()));
    var record = RECORDS.get(random.nextInt(RECORDS.size())).split(" ", -1);
    var operations =
        "operations {remove_name: '%s'}".formatted(owner)
            + (random.nextInt(3) == 0
                ? ""
                : " operations {set {owner: '%s' type: '%s' records: '%s'}}"
                    .formatted(owner, record[0], record[1]));
    var request =
        ModelCluster.parse(
            EditRequest.class,
            "changeset {zones {origin: 'a.test.' operations {" + operations + "}}}")
            .toBuilder();
    request.getChangesetBuilder().setRequestId(node.node.requestId());
    var effects =
        node.node
            .admin()
            .planEdit(request.build())
            .next()
            .getSummary()
            .getEffects()
            .getAnswersList();
    var before = answers(node);
    node.node.admin().edit(request.build()).forEachRemaining(_ -> {});
    answers(node)
        .forEach((question, now) ->
            check(
                question, Objects.requireNonNull(before.get(question)), now, effects, operations));
    return effects.stream().map(AnswerEffect::getOutcome).toList();
  }

  private static void check(
      Record question, Message old, Message now, List<AnswerEffect> effects, String operations) {
    Supplier<String> context = () -> operations + "\n" + old + "\n" + now + "\n" + effects;
    var own =
        effects.stream()
            .filter(each ->
                each.getName().equals(question.getName().toString())
                    && each.getType().equals(Type.string(question.getType())))
            .findFirst();
    var data = now.getSection(Section.ANSWER);
    boolean differs = !old.getSection(Section.ANSWER).equals(data);
    if (own.isPresent()) {
      assertTrue(differs, context);
      boolean isNegative =
          now.getSection(Section.AUTHORITY).stream().anyMatch(each -> each.getType() == Type.SOA);
      boolean isLoop =
          data.stream()
              .anyMatch(each ->
                  each instanceof CNAMERecord alias && alias.getName().equals(alias.getTarget()));
      assertTrue(
          switch (own.get().getOutcome()) {
            case NXDOMAIN -> now.getRcode() == Rcode.NXDOMAIN;
            case NODATA -> isLoop || (now.getRcode() == Rcode.NOERROR && isNegative);
            case REFERRAL -> !now.getHeader().getFlag(Flags.AA);
            default -> !isNegative && !data.isEmpty();
          },
          context);
    } else if (differs
        && old.getSection(Section.ANSWER).stream()
            .anyMatch(each -> each.getType() == question.getType())) {
      // The effect is listed at an alias, at its target, at a wildcard, or at an ancestor that
      // hides the wildcard.
      assertTrue(
          old.getSection(Section.ANSWER).stream()
              .anyMatch(record -> effects.stream().anyMatch(effect -> covers(effect, record))),
          context);
    }
  }

  private static boolean covers(AnswerEffect effect, Record record) {
    var name = record.getName().toString();
    boolean isAboutWildcard = effect.getName().startsWith("*.") || !effect.getWildcard().isEmpty();
    return name.equals(effect.getName())
        || (isAboutWildcard && name.endsWith("." + effect.getName().replace("*.", "")));
  }

  private static Map<Record, Message> answers(ModelNode node) throws IOException {
    var answers = new HashMap<Record, Message>();
    for (var owner : OWNERS) {
      for (int type : List.of(Type.A, Type.TXT)) {
        var response = node.query(owner + "." + Model.BASE, type, Model.Client.OUTSIDE);
        answers.put(response.getQuestion(), response);
      }
    }
    return answers;
  }
}
