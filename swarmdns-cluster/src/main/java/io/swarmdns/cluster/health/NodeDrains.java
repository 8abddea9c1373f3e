package io.swarmdns.cluster.health;

import com.google.protobuf.TextFormat;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.DrainSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.TargetDrain;
import io.swarmdns.proto.TargetDrains;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.select.TargetHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The drains that this node's answers follow: the cluster's drains, and the node's own, which a
/// file keeps across restarts. Thread-safe.
public final class NodeDrains implements MetricSource {

  private static final Logger LOG = LoggerFactory.getLogger(NodeDrains.class);

  private final Path file;
  private final TargetHealth answers;
  private final Object fileLock = new Object();
  private volatile List<TargetDrain> local = List.of();
  private volatile Settings settings = Settings.EMPTY;
  private volatile List<TargetDrain> all = List.of();

  /// @throws IOException if the file is unreadable, because the node would otherwise serve drained
  ///   targets
  public NodeDrains(Path file, TargetHealth answers) throws IOException {
    this.file = file;
    this.answers = answers;
    if (Files.exists(file)) {
      try {
        local = TextFormat.parse(Files.readString(file), TargetDrains.class).getDrainsList();
        all = local;
      } catch (IOException e) {
        throw new IOException(
            "cannot read the drains of this node from "
                + file
                + ": "
                + ExceptionText.of(e)
                + "; delete the file to end them",
            e);
      }
    }
  }

  /// Call this with group 0 before the node answers queries.
  public void follow(GroupState root) {
    root.subscribeSettings((now, keys) -> {
      settings = now;
      if (keys.stream().anyMatch(key -> key.getKind() == SettingKey.Kind.TARGET_DRAIN)) {
        publish();
      }
    });
    publish();
  }

  private synchronized void publish() {
    var before = all;
    var lifted = lifted();
    all =
        Stream.concat(
                DrainSettings.all(settings).stream().filter(drain -> !lifted.contains(drain)),
                local.stream().filter(drain -> !drain.getLifted()))
            .toList();
    answers.setDrains(DrainSettings.index(all));
    var remaining = all.stream().map(DrainSettings::key).collect(Collectors.toSet());
    all.stream()
        .filter(Predicate.not(Set.copyOf(before)::contains))
        .forEach(drain -> LOG.info("{}", DrainSettings.describe(drain)));
    before.stream()
        .filter(drain -> !remaining.contains(DrainSettings.key(drain)))
        .forEach(drain -> LOG.info("{} is no longer drained", DrainSettings.subject(drain)));
  }

  /// Returns the cluster's drains that were ended at this node while it had no leader.
  private List<TargetDrain> lifted() {
    var shared = DrainSettings.all(settings);
    return local.stream()
        .filter(TargetDrain::getLifted)
        .map(NodeDrains::original)
        .filter(shared::contains)
        .toList();
  }

  private static TargetDrain original(TargetDrain lifted) {
    return lifted.toBuilder().clearNode().clearLifted().build();
  }

  public List<TargetDrain> all() {
    return all;
  }

  /// Changes the drains of this node alone. Blocks until they are on disk.
  public void changeLocal(UnaryOperator<List<TargetDrain>> change) throws IOException {
    synchronized (fileLock) {
      var next =
          change.apply(
              local.stream()
                  .filter(drain -> !drain.getLifted() || lifted().contains(original(drain)))
                  .toList());
      PrivateFiles.write(
          file, TextFormat.printer().printToString(TargetDrains.newBuilder().addAllDrains(next)));
      local = next;
    }
    publish();
  }

  /// Other nodes learn of this node's own drains only through these warnings.
  public List<Problem> warnings() {
    var own = local.stream().filter(drain -> !drain.getLifted()).toList();
    var ofOwn =
        own.stream()
            .limit(1)
            .map(first ->
                new Problem(
                    ProblemKind.NODE_DRAINS,
                    DrainSettings.describe(first)
                        + own.stream()
                            .skip(1)
                            .map(drain -> ", as was " + DrainSettings.subject(drain))
                            .collect(Collectors.joining()),
                    Remedy.of("To end it, run there: ", DrainSettings.undrainCommand(first))));
    var ofLifted =
        lifted().stream()
            .limit(1)
            .map(first ->
                new Problem(
                    ProblemKind.LIFTED_DRAINS,
                    "this node ignores the cluster's drain of " + DrainSettings.subject(first),
                    Remedy.of(
                        "Repeat the drain, or end it everywhere with: ",
                        DrainSettings.undrainCommand(first))));
    return Stream.concat(ofOwn, ofLifted).toList();
  }

  /// The metrics are public, so they do not name the targets of private zones and views.
  @Override
  public void collect(MetricSamples samples) {
    all.stream()
        .collect(Collectors.groupingBy(this::labels, Collectors.counting()))
        .forEach((labels, count) ->
            samples.add(Metric.POOL_DRAINS, count, labels.toArray(String[]::new)));
  }

  private List<String> labels(TargetDrain drain) {
    var zone = Optional.of(drain.getZone()).filter(id -> !id.isEmpty()).map(ZoneId::parse);
    boolean isHidden =
        zone.filter(id -> !id.isInDefaultView() || settings.isPrivate(id)).isPresent();
    return List.of(
        isHidden ? "" : DrainSettings.name(drain),
        !drain.getNode().isEmpty() ? "node" : zone.isEmpty() ? "cluster" : "zone");
  }
}
