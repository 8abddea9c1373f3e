package io.swarmdns.server.it;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.IdentityFile;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.server.InProcessDaemonCommand;
import io.swarmdns.server.config.ConfigurationException;
import io.swarmdns.server.it.JavaProgram.Result;
import io.swarmdns.testkit.peer.SoftHsmToken;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A node with its own directory and loopback address, on which it uses the default ports. It runs
/// as a `swarmdnsd` process, or as an [InProcessNode].
public final class TestNode implements AutoCloseable {
  private static final int DNS_PORT = 5300;
  public static final int CLUSTER_PORT = 7530;
  public static final int STATUS_PORT = 5380;
  private static final int LOG_TAIL_CHARACTERS = 6000;
  private static final Duration STOP_TIMEOUT = Poll.TIMEOUT;
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(2);

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /// The port of the node's only resolver, on the node's own address. Nothing listens there unless
  /// a test starts a server, so no test reaches the system's resolvers.
  public static final int RESOLVER_PORT = 5354;

  private final String name;
  private final String address;
  private final Path directory;

  private @Nullable Process process;
  private Optional<Path> install = JavaProgram.INSTALL;
  private Map<String, String> environment = Map.of();
  private boolean isInProcess;
  private @Nullable InProcessNode inProcess;

  /// @param address an address in 127.0.0.0/8
  /// @param directory created if missing; its path must be short, because it contains a Unix socket
  /// @param vaults the external vaults
  public TestNode(String name, String region, String address, Path directory, List<String> vaults)
      throws IOException {
    this.name = name;
    this.address = address;
    this.directory = Files.createDirectories(directory);
    Files.writeString(
        configuration(),
        """
        node: {name: %1$s, data-directory: data}
        listen: {addresses: ["%2$s:%3$d"], event-loops: 1}
        metrics: {address: "%2$s:%4$d"}
        swarm: {address: %2$s, port: %5$d, region: %6$s}
        backup: {vaults: [%7$s]}
        transfers: {source-addresses: [%2$s]}
        alias: {resolvers: ["%2$s:%8$d"]}
        """
            .formatted(
                name,
                address,
                DNS_PORT,
                STATUS_PORT,
                CLUSTER_PORT,
                region,
                String.join(", ", vaults.stream().map(vault -> "\"" + vault + "\"").toList()),
                RESOLVER_PORT));
  }

  public String name() {
    return name;
  }

  /// Returns the node's DNS address.
  public InetSocketAddress dns() {
    return new InetSocketAddress(address, DNS_PORT);
  }

  /// Returns the address of the control port, to which `swarmctl` connects.
  public String control() {
    return address + ":" + CLUSTER_PORT;
  }

  /// Returns the node's DNS address.
  public InetSocketAddress nameServer() {
    return new InetSocketAddress(address, DNS_PORT);
  }

  /// Appends sections to the configuration file, replacing `ADDRESS` with the node's address.
  public void configure(String more) throws IOException {
    Files.writeString(configuration(), more.replace("ADDRESS", address), StandardOpenOption.APPEND);
  }

  /// Adds a setting, such as `follow: true`, to the section `swarm` of the configuration file.
  public void configureSwarm(String setting) throws IOException {
    var text = Files.readString(configuration());
    Files.writeString(configuration(), text.replace("swarm: {", "swarm: {" + setting + ", "));
  }

  /// Makes other nodes connect to this node through a proxy at another address.
  public void advertise(String proxy) throws IOException {
    var text = Files.readString(configuration());
    var direct = "address: " + address + ",";
    Files.writeString(configuration(), text.replace(direct, "address: " + proxy + ","));
    configureSwarm("bind: " + address);
  }

  public String address() {
    return address;
  }

  /// Returns the data directory.
  public Path data() {
    return directory.resolve("data");
  }

  /// Returns the node's own backup vault.
  public Path vault() {
    return data().resolve("backup");
  }

  /// Returns the external vault that all nodes of the cluster use once the directory exists.
  public Path sharedVault() {
    return directory.resolveSibling("shared");
  }

  /// Returns the SoftHSM configuration file, which specifies the token directory.
  public Path softHsmConfig() {
    return directory.resolve("softhsm2.conf");
  }

  public Path configuration() {
    return directory.resolve("swarmdns.yaml");
  }

  /// Returns the identity file of the first administrator, if this node founded the cluster.
  public Path administrator() {
    return directory.resolve("admin.pem");
  }

  /// Returns the cluster's root key file, if this node founded the cluster.
  public Path rootKey() {
    return directory.resolve("swarm-root.key");
  }

  public void init() {
    runInThisJvm(command("init")).mustSucceed();
  }

  public Result join(String token) {
    return runInThisJvm(command("join", token));
  }

  private static Result runInThisJvm(List<String> command) {
    var ran = InProcessDaemonCommand.run(command);
    InProcessNode.reattachLogs();
    return ran;
  }

  /// Restores a cluster from a vault, with this node as its first member.
  ///
  /// @param vault a directory or a bucket URL
  public Result restore(String vault, Path key, String... more)
      throws IOException, InterruptedException {
    var arguments = new ArrayList<>(List.of("--from", vault, "--key", key.toString()));
    arguments.addAll(List.of(more));
    return JavaProgram.SWARMDNSD.run(command("restore", arguments.toArray(new String[0])));
  }

  /// Copies a backup key file, as if its key had been generated at another cluster.
  public static Path keyOfOtherCluster(Path key) throws IOException {
    char[] passphrase = JavaProgram.PASSPHRASE.toCharArray();
    var other = new PointSigner(ByteString.copyFrom(new byte[16]), new byte[] {1});
    var identity = IdentityFile.read(Files.readString(key), passphrase).believing(other.keys());
    return Files.writeString(
        key.resolveSibling("foreign.key"),
        IdentityFile.write(identity, passphrase, new SecureRandom()));
  }

  /// Runs `swarmdnsd recover`. The node must be stopped.
  public Result recover() {
    return runInThisJvm(command("recover", "--i-know-that-edits-may-be-lost"));
  }

  /// Runs `swarmdnsd run` as a process, for a node that is expected to exit by itself.
  public Result runUntilExit() throws IOException, InterruptedException {
    return JavaProgram.SWARMDNSD.run(command("run"));
  }

  /// Extracts the backup of a node's own files into a directory.
  public Result restoreFiles(Path vault, Path key, String node, Path into)
      throws IOException, InterruptedException {
    return restore(vault.toString(), key, "--files", into.toString(), "--node", node);
  }

  private List<String> command(String command, String... more) {
    return Stream.concat(
            Stream.of(command, "--config", configuration().toString()), Stream.of(more))
        .toList();
  }

  /// Makes [#start] run the node in the JVM of the test.
  void runInProcess() {
    isInProcess = true;
  }

  /// Selects the build and the environment for [#start], [#daemon] and [#ctlProcess].
  public void runWith(Optional<Path> install, Map<String, String> environment) {
    this.install = install;
    this.environment = environment;
  }

  /// Runs a command of `swarmdnsd` as a process.
  public Result daemon(String command, String... more) throws IOException, InterruptedException {
    return JavaProgram.SWARMDNSD.from(install).run(command(command, more), environment);
  }

  /// Runs `swarmctl` as a process, so that it shares the node's clock.
  public Result ctlProcess(String line) throws IOException, InterruptedException {
    var arguments = (line + " --socket " + data().resolve("admin.sock")).split(" ");
    return JavaProgram.SWARMCTL.from(install).run(List.of(arguments), environment);
  }

  public InProcessNode inProcess() {
    return Objects.requireNonNull(inProcess, "the node is not running in this JVM");
  }

  /// Starts the node without waiting until it is ready.
  public void start() throws IOException {
    if (!isInProcess) {
      start(Map.of(SoftHsmToken.VARIABLE, softHsmConfig().toString()));
      return;
    }
    try {
      inProcess = new InProcessNode(configuration(), log());
    } catch (ConfigurationException e) {
      throw new AssertionError(e);
    }
  }

  public void start(Map<String, String> variables) throws IOException {
    var all = new HashMap<>(environment);
    all.putAll(variables);
    process = JavaProgram.SWARMDNSD.from(install).start(log(), command("run"), all);
  }

  /// Starts the node with a complete command line.
  public void start(List<String> command) throws IOException {
    var output = ProcessBuilder.Redirect.appendTo(log().toFile());
    process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output).start();
  }

  /// Sends SIGKILL and waits for the process to exit.
  public void kill() throws InterruptedException {
    awaitExit(running().destroyForcibly());
  }

  /// Stops the node gracefully (SIGTERM) and waits for it to exit.
  public void stop() throws InterruptedException {
    if (inProcess != null) {
      close();
      return;
    }
    var ending = running();
    ending.destroy();
    awaitExit(ending);
  }

  private void awaitExit(Process ending) throws InterruptedException {
    if (!ending.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new AssertionError(name + " did not exit within " + STOP_TIMEOUT + "\n" + logTail());
    }
    process = null;
  }

  private Process running() {
    var now = process;
    if (now == null) {
      throw new IllegalStateException(name + " does not run as a process");
    }
    return now;
  }

  public long pid() {
    return running().pid();
  }

  /// Whether the test has started the node and not stopped it. The node may have crashed since.
  boolean isStarted() {
    return inProcess != null || process != null;
  }

  public boolean isAlive() {
    var now = process;
    return inProcess != null || (now != null && now.isAlive());
  }

  /// Runs `swarmctl` through this node's admin socket.
  public Result ctl(String... arguments) {
    return Swarmctl.run(
        Stream.concat(
                Stream.of(arguments),
                Stream.of("--socket", directory.resolve("data").resolve("admin.sock").toString()))
            .toList());
  }

  /// Returns whether the node's `/ready` endpoint responds with status 200.
  public boolean isReady() {
    return passes("/ready");
  }

  public boolean passes(String healthCheck) {
    var uri = URI.create("http://" + address + ":" + STATUS_PORT + healthCheck);
    try {
      var request = HttpRequest.newBuilder(uri).timeout(QUERY_TIMEOUT).build();
      return HTTP.send(request, BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException e) {
      return false; // not listening yet
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /// Returns the response body for a path on the node's metrics port.
  public String httpGet(String path) throws IOException, InterruptedException {
    var uri = URI.create("http://" + address + ":" + STATUS_PORT + path);
    return HTTP.send(
            HttpRequest.newBuilder(uri).timeout(STOP_TIMEOUT).build(), BodyHandlers.ofString())
        .body();
  }

  /// Returns the value of a metric. The name includes any labels.
  public double metric(String name) throws IOException, InterruptedException {
    return httpGet("/metrics")
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
        .findFirst()
        .orElseThrow(() -> new AssertionError("metric " + name + " not found"));
  }

  /// Returns the RDATA of the answer records, or empty if there is no response or the response code
  /// is not NOERROR.
  public Optional<List<String>> query(String owner, int type) throws IOException {
    var query = Message.newQuery(Record.newRecord(Name.fromString(owner), type, DClass.IN));
    try (var client = new UdpClient(dns(), QUERY_TIMEOUT, 1)) {
      var bytes = client.query(query.toWire());
      if (bytes.isEmpty()) {
        return Optional.empty();
      }
      var answer = new Message(bytes.get());
      return answer.getRcode() == Rcode.NOERROR
          ? Optional.of(
              answer.getSection(Section.ANSWER).stream().map(Record::rdataToString).toList())
          : Optional.empty();
    } catch (PortUnreachableException e) {
      return Optional.empty(); // not listening yet
    }
  }

  /// Returns the response code of an SOA query, or -1 if there is no response.
  public int rcode(String owner) throws IOException {
    var query = Message.newQuery(Record.newRecord(Name.fromString(owner), Type.SOA, DClass.IN));
    try (var client = new UdpClient(dns(), QUERY_TIMEOUT, 1)) {
      var bytes = client.query(query.toWire());
      return bytes.isEmpty() ? -1 : new Message(bytes.get()).getRcode();
    } catch (PortUnreachableException e) {
      return -1; // not listening yet
    }
  }

  /// Whether the node answers with exactly this address.
  public boolean answers(String owner, String expected) {
    try {
      return query(owner, Type.A).equals(Optional.of(List.of(expected)));
    } catch (IOException e) {
      return false;
    }
  }

  public Path log() {
    return directory.resolve("log");
  }

  /// Returns the end of the node's log output.
  public String logTail() {
    try {
      String text = Files.exists(log()) ? Files.readString(log()) : "";
      return name + ":\n" + text.substring(Math.max(0, text.length() - LOG_TAIL_CHARACTERS));
    } catch (IOException e) {
      return name + ": " + e;
    }
  }

  @Override
  public void close() {
    var now = process;
    if (now != null) {
      now.destroyForcibly().onExit().join(); // the files can be deleted only after the exit
      process = null;
    }
    try (var _ = inProcess) {
      inProcess = null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
