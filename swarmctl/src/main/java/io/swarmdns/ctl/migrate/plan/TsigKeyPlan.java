package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyTsigKey;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.PutKeysReply.Outcome;
import io.swarmdns.proto.PutKeysRequest;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Plans the import of TSIG keys.
record TsigKeyPlan(CommandSession session, Set<String> existing, ImportNotes remarks) {
  /// Returns one step that adds the missing keys, or no step if the cluster has all of the keys.
  List<MigrationStep> steps(List<LegacyTsigKey> keys) {
    var missing = keys.stream().filter(key -> !existing.contains(key.name())).toList();
    if (missing.isEmpty()) {
      return List.of();
    }
    var names = missing.stream().map(LegacyTsigKey::name).toList();
    var settings = Declarations.newBuilder();
    for (var each : missing) {
      settings
          .addKeysBuilder()
          .setName(each.name())
          .setAlgorithm(each.key().getAlgorithm())
          .getSecretBuilder()
          .setValue(Base64.getEncoder().encodeToString(each.key().getSecret().toByteArray()));
    }
    return List.of(
        MigrationStep.of(
            "add the TSIG key" + (names.size() == 1 ? " " : "s ") + ZoneHierarchy.abbreviate(names),
            settings));
  }

  private static PutKeysRequest request(List<LegacyTsigKey> keys) {
    return PutKeysRequest.newBuilder()
        .addAllKeys(keys.stream().map(LegacyTsigKey::key).toList())
        .build();
  }

  /// Returns the names of the imported TSIG keys that already exist in the cluster with a different
  /// secret or algorithm. Grants refer to keys by name, so importing the ACLs of such a key would
  /// give access to the holder of the cluster's key.
  ///
  /// The keys are compared by submitting them to the cluster, which rejects a key that differs from
  /// the existing one. This changes nothing in the cluster, and the cluster does not have to reveal
  /// a secret.
  Set<String> conflictingKeys(List<LegacyTsigKey> all) throws InterruptedException {
    var keys = all.stream().filter(key -> existing.contains(key.name())).toList();
    if (keys.isEmpty()) {
      return Set.of();
    }
    var different = new HashSet<String>();
    var request = request(keys);
    var outcomes = session.cluster().call(admin -> admin.putKeys(request)).getOutcomesList();
    for (int i = 0; i < outcomes.size(); i++) {
      if (!outcomes.get(i).getRefused().isEmpty()) {
        remarks.add(
            keys.get(i).place(),
            text(outcomes.get(i)) + "; settings that need the old server's key are skipped");
        different.add(keys.get(i).name());
      }
    }
    return different;
  }

  private static String text(Outcome outcome) {
    return "key " + outcome.getKey().getName() + ": " + outcome.getRefused();
  }
}
