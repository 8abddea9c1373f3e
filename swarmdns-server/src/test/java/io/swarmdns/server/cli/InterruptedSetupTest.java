package io.swarmdns.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.cluster.storage.OfflineGroupState;
import io.swarmdns.peer.channel.ClusterServer;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.peer.enrolment.EnrolmentHandler;
import io.swarmdns.peer.enrolment.EnrolmentService;
import io.swarmdns.peer.enrolment.JoinToken;
import io.swarmdns.peer.identity.CertifiedKey;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.proto.RecoveryStanding;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.raft.ratis.RatisRecovery;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.daemon.Bootstrap;
import io.swarmdns.server.daemon.InterruptedSetup;
import io.swarmdns.server.daemon.NodeOptions;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.FileTrees;
import io.swarmdns.testkit.fault.CrashingDisk;
import io.swarmdns.testkit.peer.FreePort;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/// Interrupts each way of becoming a member after every change to the disk, and repeats it.
@Tag("slow")
class InterruptedSetupTest {
  private static final String HOST = "127.0.0.1";

  @TempDir Path temporary;
  private int port;

  /// The value of `swarm.bootstrap.peers`; empty without bootstrap.
  private String peers = "";

  enum Past {
    NEW,
    STANDALONE
  }

  enum Crash {
    KILL,
    /// After a power cut, the service starts before the operator repeats the command.
    POWER_CUT
  }

  private interface Step {
    void run(Machine machine) throws Exception;
  }

  private record Machine(Path root) {
    Path file() {
      return root.resolve("swarmdns.yaml");
    }

    Configuration configuration() throws Exception {
      return Configuration.read(file(), Map.of());
    }

    ClusterFiles files() {
      return new ClusterFiles(root.resolve("data"));
    }

    Path rootKey() {
      return root.resolve("swarm-root.key");
    }

    Path admin() {
      return root.resolve("admin.pem");
    }

    void run(Callable<Integer> command, String... arguments) throws Exception {
      new CommandLine(command)
          .registerConverter(Path.class, name -> root.getFileSystem().getPath(name))
          .setOut(new PrintWriter(Writer.nullWriter()))
          .parseArgs(
              Stream.concat(Stream.of("--config=" + file()), Stream.of(arguments))
                  .toArray(String[]::new));
      assertEquals(0, command.call());
    }

    void init() throws Exception {
      run(new InitCommand());
    }

    /// Does the steps of `swarmdnsd run` that precede the start of the node.
    void start() throws Exception {
      InterruptedSetup.resume(configuration(), file());
      var bootstrap = Bootstrap.ifNeeded(configuration(), file());
      if (bootstrap.isPresent()) {
        bootstrap.get().run();
      }
    }
  }

  @BeforeEach
  void choosePort() throws IOException {
    port = FreePort.choose();
  }

  private Machine machine(String name, Past past) throws Exception {
    var machine = new Machine(Files.createDirectories(temporary.resolve(name)));
    var bootstrap =
        peers.isEmpty() ? "" : ", bootstrap: {peers: [" + peers + "], secret-file: secret}";
    Files.writeString(
        machine.file(),
        """
        node: {name: n1, data-directory: data}
        metrics: {enabled: false}
        swarm: {address: %s, port: %d%s}
        """
            .formatted(HOST, port, bootstrap));
    Files.writeString(machine.root().resolve("secret"), "x".repeat(32));
    if (past == Past.STANDALONE) {
      ClusterFounder.foundStandalone(machine.files(), "n1");
      Files.createFile(machine.files().dataDirectory().resolve("lock"));
    }
    return machine;
  }

  /// @param prepare runs on each machine before the attempts
  /// @param check runs when the machine is a member
  private void interruptEverywhere(Past past, Step prepare, Step setup, Step check)
      throws Exception {
    for (var crash : Crash.values()) {
      boolean wasInterrupted = true;
      for (int steps = 0; wasInterrupted; steps++) {
        var name = crash + "-" + steps;
        var machine = machine(name, past);
        prepare.run(machine);
        try {
          wasInterrupted = interrupt(machine, setup, steps, crash);
          if (crash == Crash.POWER_CUT) {
            startAfterPowerCut(machine, past);
          }
          if (!machine.files().isMember() || machine.files().setup().exists()) {
            repeat(machine, setup);
          }
          assertTrue(machine.files().isMember());
          check.run(machine);
        } catch (Exception | AssertionError e) {
          throw new AssertionError(name + ": " + e, e);
        }
      }
    }
  }

  private static boolean interrupt(Machine machine, Step setup, int steps, Crash crash)
      throws Exception {
    try (var disk = new CrashingDisk(machine.root())) {
      disk.stopAfter(steps, crash == Crash.KILL ? CrashingDisk.CHANGES : CrashingDisk.SYNCS);
      try {
        setup.run(new Machine(disk.root()));
        var unsynced = disk.unsynced().stream().filter(path -> !path.endsWith("in_use.lock"));
        assertEquals(List.of(), unsynced.toList(), "success was reported too early");
      } catch (IOException | RuntimeException e) {
        if (!disk.hasStopped()) {
          throw e;
        }
      }
      if (crash == Crash.POWER_CUT) {
        disk.cutPower();
      }
      return disk.hasStopped();
    }
  }

  private void startAfterPowerCut(Machine machine, Past past) throws Exception {
    if (past == Past.STANDALONE) { // A new machine has no running service.
      InterruptedSetup.resume(machine.configuration(), machine.file());
      assertTrue(machine.files().hasIdentity());
      assertTrue(machine.files().isMember() || !machine.files().standaloneFiles().hasLog());
    }
  }

  /// Only an attempt that was deleting its last records cannot be repeated.
  private static void repeat(Machine machine, Step setup) throws Exception {
    try (var disk = new CrashingDisk(machine.root())) { // The disk does not wait for syncs.
      setup.run(new Machine(disk.root()));
      assertFalse(machine.files().setup().exists());
    } catch (IOException e) {
      if (!e.toString().contains("If the node is not running, start it")) {
        throw e;
      }
      assertTrue(Files.exists(Path.of(machine.file() + ".member")), "the last step is missing");
    }
  }

  private static void assertFounded(Machine machine, Past past) throws Exception {
    var files = machine.files();
    assertEquals(past == Past.STANDALONE, Files.exists(files.zoneImportMarker()));
    var identity = files.identity().load();
    var _ =
        ClusterCa.withNewIssuer(
            IdentityDirectory.readRootKey(machine.rootKey()),
            identity.root(),
            InstantSource.system());
    var pem = Files.readString(machine.admin());
    var chain =
        pem.substring(pem.indexOf("-----BEGIN CERTIFICATE")).getBytes(StandardCharsets.US_ASCII);
    var admin =
        CertifiedKey.of(
                (X509Certificate)
                    CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(chain)))
            .subject();
    assertEquals(identity.subject().cluster(), admin.cluster());
    if (!files.hasLog()) {
      assertTrue(Files.readString(files.firstAdmin()).contains(admin.enrolment()));
      return;
    }
    try (var offline = new OfflineGroupState()) {
      RatisRecovery.replay(files.log(), LogLocation.id(admin.cluster(), 0, 0), offline.state());
      var owner = offline.state().settings().get(SettingKey.Kind.ADMIN, "admin").orElseThrow();
      assertEquals(
          admin.enrolment(),
          HexFormat.of().formatHex(owner.getAdmin().getEnrolment().toByteArray()));
    }
  }

  @ParameterizedTest
  @EnumSource
  void initCanBeRepeated(Past past) throws Exception {
    interruptEverywhere(past, _ -> {}, Machine::init, machine -> assertFounded(machine, past));
  }

  @Test
  @Tag("long")
  void theFirstFounderOfBootstrapCanBeRestarted() throws Exception {
    peers = "n1=" + HOST + ":" + port;
    interruptEverywhere(
        Past.NEW,
        _ -> {},
        Machine::start,
        machine -> {
          assertFounded(machine, Past.NEW);
          assertTrue(Files.exists(machine.root().resolve("data/bootstrap/founded")));
        });
  }

  @ParameterizedTest
  @EnumSource
  void joinCanBeRepeatedWithTheSameToken(Past past) throws Exception {
    try (var member = new Member()) {
      interruptEverywhere(
          past,
          machine -> {
            member.redeemed.clear();
            if (past == Past.STANDALONE) {
              Files.writeString(
                  Files.createDirectory(machine.files().log()).resolve("zones"), "mine");
              Files.writeString(machine.files().incarnation(), "1");
            }
          },
          machine -> machine.run(new JoinCommand(), member.token.text()),
          machine -> {
            member.assertAdmitted(machine);
            assertEquals(past == Past.STANDALONE, Files.exists(machine.files().zoneImportMarker()));
            if (past == Past.STANDALONE) {
              var before = machine.files().standaloneFiles();
              assertEquals("mine", Files.readString(before.log().resolve("zones")));
              assertTrue(before.hasIdentity() && Files.exists(before.incarnation()));
            }
          });
    }
  }

  @Test
  void aNodeThatJoinsByBootstrapCanBeRestarted() throws Exception {
    try (var member = new Member()) {
      peers = "n0=" + member.token.addresses().getFirst() + ", n1=" + HOST + ":" + port;
      member.plan = machine("plan", Past.NEW).configuration().bootstrap().plan();
      interruptEverywhere(Past.NEW, _ -> {}, Machine::start, member::assertAdmitted);
    }
  }

  @Test
  void aRestoredClusterIsSynced() throws Exception {
    try (var disk = new CrashingDisk(machine("restored", Past.NEW).root());
        var offline = new OfflineGroupState()) {
      var machine = new Machine(disk.root());
      DurableFiles.createDirectories(machine.files().dataDirectory());
      var state =
          new ClusterFounder.InitialState(
              new NodeOptions(machine.configuration()).cluster(machine.files()),
              _ -> offline.state().snapshotWithoutUploads());
      ClusterFounder.found(
          machine.files(), "n1", machine.rootKey(), machine.admin(), Optional.of(state));
      assertEquals(List.of(), disk.unsynced());
    }
  }

  @Test
  void aRepeatedInitKeepsTheRootKeyOfAnotherCluster() throws Exception {
    var machine = machine("other", Past.NEW);
    machine.files().setup().writeOutput(machine.rootKey(), "the key of an interrupted attempt");
    Files.writeString(machine.rootKey(), "the key of another cluster");

    var failure = assertThrows(IOException.class, machine::init);

    assertTrue(failure.toString().contains("swarm-root.key already exists"), failure::toString);
    assertEquals("the key of another cluster", Files.readString(machine.rootKey()));
  }

  @Test
  void theRootKeyOfAClusterThatHasRunIsNeverReplaced() throws Exception {
    var machine = machine("run", Past.NEW);
    // This is an attempt that was killed before it deleted its records.
    ClusterFounder.found(machine.files(), "n1", machine.rootKey(), machine.admin());
    var key = Files.readString(machine.rootKey());
    machine.start();
    assertThrows(IOException.class, machine::init);
    FileTrees.delete(machine.files().identity().path());

    assertThrows(IOException.class, machine::init);

    assertEquals(key, Files.readString(machine.rootKey()));
  }

  @Test
  void aNodeThatRanAfterAFailedJoinKeepsItsZoneFiles() throws Exception {
    var machine = machine("failed", Past.NEW);
    try (var member = new Member()) {
      member.redeemed.put("token", "the key of another machine");
      assertThrows(IOException.class, () -> machine.run(new JoinCommand(), member.token.text()));
    }
    machine.start();
    machine.init();
    assertTrue(Files.exists(machine.files().zoneImportMarker()));
  }

  /// A cluster member with one token. Like a real one, it accepts a redeemed token only with the
  /// same key, and replaces a node that has the bootstrap secret.
  private final class Member
      implements EnrolmentHandler, EnrolmentHandler.Bootstrap, AutoCloseable {
    final Map<String, String> redeemed = new ConcurrentHashMap<>();
    final JoinToken token;
    volatile Optional<BootstrapPlan> plan = Optional.empty();
    private final ClusterServer server;
    private final Granted granted = new Granted(Role.PRIMARY, List.of(new HostPort(HOST, port)), 0);

    Member() throws Exception {
      var founder = machine("founder", Past.NEW);
      founder.init();
      var identity = founder.files().identity().load();
      var authority = identity.authority(InstantSource.system());
      var nanos = new AtomicLong();
      var service =
          new EnrolmentService(
              identity.root(),
              () -> authority,
              this,
              _ -> false,
              _ -> RecoveryStanding.getDefaultInstance(),
              () -> nanos.addAndGet(Duration.ofMinutes(1).toNanos())); // avoids the rate limit
      server =
          ClusterServer.control(
              new InetSocketAddress(InetAddress.ofLiteral(HOST), 0),
              new ClusterTrust(identity, _ -> false, InstantSource.system()),
              List.of(service.definition()));
      token =
          JoinToken.create(
              ClusterId.fingerprint(identity.root()),
              List.of(new HostPort(HOST, server.port())),
              new SecureRandom());
    }

    void assertAdmitted(Machine machine) throws IOException {
      assertEquals(redeemed.get("token"), machine.files().identity().load().subject().enrolment());
    }

    @Override
    public Verdict redeemToken(byte[] secretHash, String node, String enrolment) {
      return redeemed.computeIfAbsent("token", _ -> enrolment).equals(enrolment)
          ? granted
          : new Refused(Refusal.USED_TOKEN);
    }

    @Override
    public Optional<EnrolmentHandler.Bootstrap> bootstrap() {
      return Optional.of(this);
    }

    @Override
    public BootstrapPlan plan() {
      return plan.orElseThrow();
    }

    @Override
    public byte[] rootFingerprint() {
      return token.fingerprint();
    }

    @Override
    public Verdict admit(String node, Role role, String enrolment) {
      redeemed.put("token", enrolment);
      return granted;
    }

    @Override
    public void close() throws IOException {
      server.close();
    }
  }
}
