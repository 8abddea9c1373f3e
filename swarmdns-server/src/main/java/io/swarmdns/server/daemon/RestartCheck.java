package io.swarmdns.server.daemon;

import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.RecoveryFile;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.ConfigurationException;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.system.WritableDirectories;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.SourceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Verifies that the node could start from the files on its disk, and would then be able to sign.
/// The check runs hourly, and soon after a file or a key has changed. One thread at a time calls
/// [#poll].
final class RestartCheck {
  static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private static final Duration FULL_INTERVAL = Duration.ofHours(1);

  private final NodeContext context;
  private final Supplier<Optional<ClusterContext>> cluster;
  private final TaskMonitor monitor = new TaskMonitor("restart check");
  private Configuration onDisk;
  private List<Object> checkedInputs = List.of();
  private long dueNanos = System.nanoTime();
  private volatile List<String> pendingSections = List.of();

  RestartCheck(NodeContext context, Supplier<Optional<ClusterContext>> cluster) {
    this.context = context;
    this.cluster = cluster;
    onDisk = context.configuration();
  }

  void poll() {
    monitor.run(() -> {
      var inputs = inputs();
      if (monitor.isFailing()
          || !inputs.equals(checkedInputs)
          || System.nanoTime() - dueNanos >= 0) {
        checkedInputs = inputs;
        dueNanos = System.nanoTime() + FULL_INTERVAL.toNanos();
        check();
      }
    });
  }

  private List<Object> inputs() throws IOException {
    var files = new ArrayList<Path>();
    Stream.of(
            context.file(),
            onDisk.cookies().secretFile(),
            onDisk.tls().certificate(),
            onDisk.tls().privateKey())
        .forEach(file -> file.ifPresent(files::add));
    for (var port : List.of(onDisk.api().port(), onDisk.doh(), onDisk.dyndns())) {
      port.certificate().ifPresent(files::add);
      port.privateKey().ifPresent(files::add);
    }
    var inputs = new ArrayList<Object>();
    var running = cluster.get();
    if (running.isPresent()) {
      inputs.add(seal(running.get()));
      try (var keys = Files.list(context.files().identity().path())) {
        keys.sorted().forEach(files::add);
      }
    }
    for (var file : files) {
      TaskMonitor.step("reading " + file);
      inputs.add(SourceFile.look(file));
      inputs.add(Files.isReadable(file));
    }
    return inputs;
  }

  private static Optional<Setting> seal(ClusterContext running) {
    return running.state().settings().get(SettingKey.Kind.KEY_SEAL, Settings.SINGLETON);
  }

  private void check() throws IOException {
    if (context.file().isPresent()) {
      readConfiguration(context.file().get());
    }
    var problems = ConfigFileChecks.startProblems(onDisk);
    if (!problems.isEmpty()) {
      throw new IOException(problems.getFirst());
    }
    var files = context.files();
    TaskMonitor.step("reading " + files.identity().path());
    WritableDirectories.require(files.dataDirectory(), 0);
    WritableDirectories.require(files.identity().path(), 0);
    var running = cluster.get();
    if (running.isPresent()) {
      var _ = Admission.read(files.identity().path());
      new RecoveryFile(files).requireComplete();
      checkKeys(files.identity().load(), running.get());
    }
  }

  private void readConfiguration(Path file) throws IOException {
    TaskMonitor.step("reading " + file);
    try {
      onDisk = Configuration.read(file, System.getenv());
    } catch (ConfigurationException e) {
      throw new IOException(e.problems().getFirst().toString(), e);
    }
    pendingSections = Node.sectionsNeedingRestart(context.configuration(), onDisk);
    var files = new ClusterFiles(onDisk.node().dataDirectory());
    var _ = new NodeOptions(onDisk).cluster(files);
    if (context.files().hasLog() && !files.hasLog()) {
      throw new IOException(
          "node.data-directory in "
              + file
              + " names "
              + files.dataDirectory()
              + ", which lacks this node's data");
    }
  }

  private void checkKeys(Identity stored, ClusterContext running) throws IOException {
    var directory = context.files().identity().path();
    var inUse = running.trust().identity();
    if (!stored.subject().equals(inUse.subject())) {
      throw new IOException(directory + " contains the identity of another node");
    }
    if (inUse.issuerKey().isEmpty()) {
      return;
    }
    var keys =
        stored
            .issuerKey()
            .filter(found -> found.signer().equals(inUse.issuerKey().get().signer()))
            .orElseThrow(
                () -> new IOException(directory + " lacks the issuing key that signs the backups"));
    // An unreadable seal is a separate problem.
    if (seal(running).isEmpty() || !running.zoneKeys().isSealReadable()) {
      return;
    }
    var settings = running.state().settings();
    byte[] secret =
        new ZoneKeySealer(() -> Optional.of(keys.secret(ZoneKeySealer.PURPOSE)), running.random())
            .secret(seal(running))
            .orElseThrow(() ->
                new IOException(
                    "the issuing keys in " + directory + " cannot decrypt the DNSSEC keys"));
    for (var setting : settings.all(SettingKey.Kind.SIGNED_ZONE)) {
      var zone = ZoneId.parse(setting.getKey().getName());
      if (!setting.getSignedZone().getKeysList().stream()
          .allMatch(key -> ZoneKeys.isReadable(zone, key, secret))) {
        throw new IOException(
            "a private key of zone "
                + zone
                + " cannot be decrypted; see swarmctl issuer repair --help");
      }
    }
  }

  Optional<Problem> warning() {
    var sections = pendingSections;
    return monitor
        .failure()
        .map(failure ->
            new Problem(
                ProblemKind.RESTART_UNSAFE,
                "the node would not work after a restart: " + failure.cause()))
        .or(() ->
            sections.isEmpty()
                ? Optional.empty()
                : Optional.of(
                    new Problem(
                        ProblemKind.RESTART_PENDING,
                        "the changes in these configuration sections are not in effect: "
                            + String.join(", ", sections))));
  }
}
