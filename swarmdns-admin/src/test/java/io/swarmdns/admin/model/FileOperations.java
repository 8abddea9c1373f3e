package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// The export of the whole cluster to files.
final class FileOperations {
  private FileOperations() {}

  /// An empty cluster that applies an export has the same settings, files and answers, and a second
  /// run changes nothing.
  static void exportAndApply(Step step) throws Exception {
    TimedOperations.confirmShared(step);
    var home = Files.createTempDirectory(step.cluster.directory, "export");
    var files = home.resolve("first/dns");
    var secrets = "--secrets=" + home.resolve("first/secrets");
    var keys = step.cluster.settings().all(Kind.TSIG_KEY);
    try (var original = new ModelCommandLine(step.cluster)) {
      original.expect(0, "export", files, secrets);
      requireNoChanges(step, original, files, secrets);
      exportWithoutIgnored(step, original, home.resolve("ignoring"));
    }
    // The model does not know the time of the disclosure.
    for (var key : keys) {
      step.at.set(key);
    }

    try (var twin = step.cluster.emptyTwin();
        var copy = new ModelCommandLine(twin)) {
      copy.expect(
          0,
          "apply",
          files,
          secrets,
          "--prune",
          "--yes",
          "--group",
          step.random.nextInt(ModelCluster.LAST_GROUP + 1));
      twin.settle(step.model.downTarget);
      var absent = new HashSet<>(Model.ZONES);
      absent.add(SettingSamples.ABSENT_ZONE);
      absent.removeAll(step.model.zones.keySet());
      if (!step.model.hasPrivateChild) {
        absent.add("lan." + Model.BASE); // A restore keeps the privacy of a zone that it removes.
      }
      DeclaredSettings.assertSame(step.cluster.settings(), absent, twin.settings());
      long entries = twin.entryCount();
      copy.expect(0, "apply", files, secrets, "--prune", "--yes");
      assertEquals(entries, twin.entryCount(), "the second run has changed the cluster");
      copy.expect(
          0, "export", home.resolve("second/dns"), "--secrets", home.resolve("second/secrets"));
      var second = contents(home.resolve("second"));
      contents(home.resolve("first"))
          .forEach((name, text) -> assertEquals(text, second.remove(name), name));
      assertEquals(Map.of(), second);
      compareAnswers(step, twin);
    }
  }

  private static void requireNoChanges(
      Step step, ModelCommandLine command, Path files, String option) throws Exception {
    boolean hasDrift = !step.cluster.settings().all(Kind.RESERVED_ZONE).isEmpty();
    var output = command.expect(hasDrift ? 6 : 0, "diff", files, option);
    assertTrue(output.contains("settings: no changes") && !output.contains(" added, "), output);
  }

  /// A file with an ignored RRset is refused, so the diff also proves that the export omits them.
  private static void exportWithoutIgnored(Step step, ModelCommandLine command, Path files)
      throws Exception {
    var removal = SettingsChange.newBuilder();
    for (var id : step.model.zones.keySet()) {
      var key = step.pick(Model.keys(id));
      var pattern = step.pick(List.of("*", key.owner(), "* " + key.type()));
      var setting =
          ModelCluster.parse(
              Setting.class,
              "key {kind: IGNORED_RECORDS name: '%s'} ignored_records {patterns: '%s'}"
                  .formatted(id, pattern));
      step.note(id + " ignores " + pattern);
      step.at.set(setting);
      removal.addRemove(setting.getKey());
    }
    command.expect(0, "export", files);
    requireNoChanges(step, command, files, "--strict");
    step.at
        .context
        .settings()
        .change("test", _ -> Optional.of(removal).filter(it -> it.getRemoveCount() > 0));
  }

  private static Map<String, String> contents(Path directory) throws IOException {
    var texts = new TreeMap<String, String>();
    try (var files = Files.walk(directory)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        texts.put(directory.relativize(file).toString(), Files.readString(file));
      }
    }
    return texts;
  }

  private static void compareAnswers(Step step, ModelCluster twin) throws IOException {
    for (var origin : List.of(Model.BASE, Model.OTHER, Model.REVERSE)) {
      for (var client : Model.Client.values()) {
        for (var key : Model.keys(origin)) {
          if (!key.isSource()
              && step.model
                  .visibleZone(origin, client)
                  .filter(id -> dependsOnStatus(step.model, id, key))
                  .isEmpty()) {
            assertEquals(
                answer(step.cluster, origin, key, client),
                answer(twin, origin, key, client),
                key + " in " + origin + " for " + client);
          }
        }
      }
    }
  }

  /// An export has no drains, no records from UPDATEs or transfers, and no former results of ALIAS
  /// lookups.
  private static boolean dependsOnStatus(Model model, String id, RRsetKey key) {
    boolean isDerived =
        key.type().equals("PTR")
            || (key.type().equals("A")
                && (model.source(id, key.owner()).isPresent() || model.isFixed(id, key.owner())));
    if (isDerived) {
      return !model.drains.isEmpty()
          || model.hasUnresolvedAlias(id)
          || model.inheritsUnresolvedAlias(id)
          || model.zones.values().stream()
              .anyMatch(zone ->
                  zone.isSecondary
                      || !zone.drains.isEmpty()
                      || zone.rrsets.values().stream().anyMatch(ModelRRset::byUpdate));
    }
    return Stream.of(id, Model.origin(id))
        .filter(model.zones::containsKey)
        .map(model::zone)
        .anyMatch(zone -> zone.isSecondary || zone.get(key).byUpdate());
  }

  private static List<String> answer(
      ModelCluster cluster, String origin, RRsetKey key, Model.Client client) throws IOException {
    var response =
        cluster.holder().query(key.owner() + "." + origin, Type.value(key.type()), client);
    return response.getRcode() == Rcode.REFUSED
        ? List.of("refused")
        : response.getSection(Section.ANSWER).stream()
            .map(each -> each.getType() == Type.RRSIG ? "signed" : each.toString())
            .sorted()
            .toList();
  }
}
