package io.swarmdns.ctl.steer;

import com.google.protobuf.Message;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.ctl.yaml.YamlReader;
import io.swarmdns.ctl.yaml.YamlWriter;
import io.swarmdns.proto.ApplySteeringReply.Change;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ListSteeringRequest;
import io.swarmdns.proto.PoolInfo;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.proto.TargetSpec;
import io.swarmdns.system.StagedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The pools and steering policies in the YAML files of `swarmctl apply`, with the changes that
/// they would make. Pools and policies that no file mentions are left unchanged.
public record SteeringFiles(ApplySteeringRequest request, List<Change> changes) {
  /// The file that `zone export --all` writes, and that `apply` reads in a directory.
  public static final String NAME = "steering.yaml";

  public static final SteeringFiles NONE =
      new SteeringFiles(ApplySteeringRequest.getDefaultInstance(), List.of());

  public static boolean isYaml(Path path) {
    return path.toString().matches("(?i).*\\.ya?ml");
  }

  /// Reads and validates the files, and prints the changes that they would make.
  ///
  /// @param imported definitions that were converted from a provider's export
  public static SteeringFiles plan(
      CommandSession session,
      List<Path> files,
      SteeringDefinitions imported,
      ChangeTypesOption changeTypes)
      throws IOException, InterruptedException {
    if (files.isEmpty() && imported.getPoolsCount() == 0) {
      return NONE;
    }
    var request = ApplySteeringRequest.newBuilder().setChangeTypes(changeTypes.given());
    for (var file : files) {
      var definitions =
          new YamlReader(file.toString())
              .read(YamlReader.text(file), SteeringDefinitions.newBuilder());
      request.addAllPools(definitions.getPoolsList()).addAllPolicies(definitions.getPoliciesList());
    }
    request.addAllImportedPools(imported.getPoolsList()).addAllPolicies(imported.getPoliciesList());
    return plan(session, request.build());
  }

  /// Validates the definitions, and prints the changes that they would make.
  public static SteeringFiles plan(CommandSession session, ApplySteeringRequest definitions)
      throws InterruptedException {
    var request = definitions.toBuilder().setKeepStates(true).build();
    var dryRun = request.toBuilder().setDryRun(true).build();
    var reply = session.cluster().call(admin -> admin.applySteering(dryRun));
    var changes = reply.getChangesList();
    for (var change : changes) {
      session.print(Printable.of(title(change) + ":"));
      diff(change).forEach(line -> session.print(session.colours().ofDiff(line)));
    }
    if (changes.isEmpty()) {
      session.print("pools and steering policies: no changes");
    }
    reply.getWarningsList().forEach(session::warn);
    return new SteeringFiles(request, changes);
  }

  /// Returns the changed pools and policies, for the preview of imports.
  public List<Setting> planned() {
    return changes.stream()
        .map(it -> Setting.newBuilder().setSteering(it.getAfter()).build())
        .toList();
  }

  /// Lets the preview of an import assume the changes that its zone can use.
  public ImportHeader.Builder addTo(ImportHeader.Builder header) {
    for (var setting : planned()) {
      var after = setting.getSteering();
      if (isUsable(after, header.getOrigin())) {
        header
            .addPlannedSettings(setting)
            .addPlannedSteering((after.hasPool() ? "POOL " : "STEER ") + name(after));
      }
    }
    return header;
  }

  /// An overlay can also use the pools and policies of its base zone.
  public static boolean isUsable(SteeringSetting setting, String zone) {
    return Stream.of("", zone, ZoneOrigins.origin(zone)).anyMatch(zone(setting)::equalsIgnoreCase);
  }

  private static String name(SteeringSetting setting) {
    return setting.hasPool() ? setting.getPool().getName() : setting.getPolicy().getName();
  }

  private static String zone(SteeringSetting setting) {
    return setting.hasPool() ? setting.getPool().getZone() : setting.getPolicy().getZone();
  }

  public void commit(CommandSession session) throws InterruptedException {
    if (!changes.isEmpty()) {

      session.cluster().call(admin -> admin.applySteering(request));
      session.print("pools and steering policies: " + changes.size() + " changed");
    }
  }

  /// Adds the changes to a JSON object, if any file was read.
  public void fields(JsonOutput json) {
    if (!equals(NONE)) {
      json.array("steering");
      for (var change : changes) {
        json.object().field("change", title(change)).field("lines", diff(change)).endObject();
      }
      json.endArray();
    }
  }

  private static String title(Change change) {
    var after = change.getAfter();
    return (change.hasBefore() ? "" : "new ")
        + (after.hasPool() ? "pool " : "steering policy ")
        + name(after)
        + (zone(after).isEmpty() ? "" : " of zone " + zone(after));
  }

  /// Returns a diff of the YAML form, up to the last line that differs.
  private static List<String> diff(Change change) {
    var before = new ArrayList<>(change.hasBefore() ? lines(change.getBefore()) : List.of());
    var after = new ArrayList<>(lines(change.getAfter()));
    while (!before.isEmpty() && !after.isEmpty() && before.getLast().equals(after.getLast())) {
      before.removeLast();
      after.removeLast();
    }
    var lines = new ArrayList<String>();
    while (!before.isEmpty() && !after.isEmpty() && before.getFirst().equals(after.getFirst())) {
      before.removeFirst();
      lines.add("  " + after.removeFirst());
    }
    before.forEach(line -> lines.add("- " + line));
    after.forEach(line -> lines.add("+ " + line));
    return lines;
  }

  private static List<String> lines(SteeringSetting setting) {
    Message spec = setting.hasPool() ? setting.getPool() : setting.getPolicy();
    return YamlWriter.write(spec).lines().toList();
  }

  /// Writes the pools and policies of the cluster and of the given zones to [#NAME] in a directory.
  /// Writes nothing if there are none.
  public static void export(CommandSession session, Predicate<String> zones, Path directory)
      throws IOException, InterruptedException {

    var definitions = exported(session, zone -> zone.isEmpty() || zones.test(zone));
    if (!definitions.equals(SteeringDefinitions.getDefaultInstance())) {
      try (var staged = StagedFile.in(directory)) {
        Files.writeString(staged.path(), YamlWriter.write(definitions));
        staged.replace(directory.resolve(NAME));
      }
    }
  }

  /// Omits forced states, so that an export from a maintenance window can be applied later.
  static SteeringDefinitions exported(CommandSession session, Predicate<String> zones)
      throws InterruptedException {
    var definitions = fetch(session, zones).toBuilder();
    definitions
        .getPoolsBuilderList()
        .forEach(pool -> pool.getTargetsBuilderList().forEach(TargetSpec.Builder::clearState));
    return definitions.build();
  }

  private static SteeringDefinitions fetch(CommandSession session, Predicate<String> zones)
      throws InterruptedException {
    var all = ListSteeringRequest.getDefaultInstance();
    var definitions = SteeringDefinitions.newBuilder();
    session.cluster().call(admin -> admin.listPools(all)).getPoolsList().stream()
        .map(PoolInfo::getPool)
        .filter(pool -> zones.test(pool.getZone()))
        .forEach(definitions::addPools);
    session.cluster().call(admin -> admin.listSteeringPolicies(all)).getPoliciesList().stream()
        .filter(policy -> zones.test(policy.getZone()))
        .forEach(definitions::addPolicies);
    return definitions.build();
  }
}
