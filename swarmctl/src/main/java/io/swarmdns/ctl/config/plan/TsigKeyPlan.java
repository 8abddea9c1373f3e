package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.config.ImportNotes;
import io.swarmdns.ctl.config.LegacyTsigKey;
import io.swarmdns.proto.PutKeysReply.Outcome;
import io.swarmdns.proto.PutKeysRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Keys that the swarm shall share, too.
record TsigKeyPlan(CommandSession session, Set<String> existing, ImportNotes remarks) {
  /// One step, or none where all are there.
  List<MigrationStep> steps(List<LegacyTsigKey> keys) {
    var missing = keys.stream().filter(key -> !existing.contains(name(key))).toList();
    if (missing.isEmpty()) {
      return List.of();
    }
    var names = missing.stream().map(TsigKeyPlan::name).toList();
    return List.of(
        MigrationStep.of(
            "know the key" + (names.size() == 1 ? " " : "s ") + ZoneHierarchy.abbreviate(names),
            admin ->
                admin.putKeys(request(missing)).getOutcomesList().stream()
                    .filter(outcome -> !outcome.getRefused().isEmpty())
                    .map(outcome -> outcome.getKey().getName() + " " + outcome.getRefused())
                    .collect(Collectors.joining("; "))));
  }

  static String name(LegacyTsigKey key) {
    return key.key().getName().toLowerCase(Locale.ROOT);
  }

  private static PutKeysRequest request(List<LegacyTsigKey> keys) {
    return PutKeysRequest.newBuilder()
        .addAllKeys(keys.stream().map(LegacyTsigKey::key).toList())
        .build();
  }

  /// The names of keys that are others here: who has one of the two must not get what the other
  /// may. To put what is there changes nothing, and a secret need not be shown to anybody for that.
  Set<String> conflictingKeys(List<LegacyTsigKey> all) throws InterruptedException {
    var keys = all.stream().filter(key -> existing.contains(name(key))).toList();
    if (keys.isEmpty()) {
      return Set.of();
    }
    var different = new HashSet<String>();
    var request = request(keys);
    var outcomes = session.cluster().call(admin -> admin.putKeys(request)).getOutcomesList();
    for (int i = 0; i < outcomes.size(); i++) {
      if (!outcomes.get(i).getRefused().isEmpty()) {
        remarks.add(
            keys.get(i).place(), text(outcomes.get(i)) + "; what needs the old one is left out");
        different.add(name(keys.get(i)));
      }
    }
    return different;
  }

  private static String text(Outcome outcome) {
    return "key " + outcome.getKey().getName() + ": " + outcome.getRefused();
  }
}
