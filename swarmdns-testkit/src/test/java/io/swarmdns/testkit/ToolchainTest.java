package io.swarmdns.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.peer.Program.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `scripts/lib/toolchain.sh` with a `PATH` that has neither Java nor Maven nor a package
/// manager. A local server takes the place of the download sites.
@Tag("slow")
final class ToolchainTest {
  private static final String UTILITIES =
      "bash cp curl gzip id mkdir mktemp mv readlink rm sed grep sha256sum sha512sum sleep sort tail tar uname";
  private static final String JDK = "/releases/jdk.tar.gz";
  private static final String MAVEN =
      "/maven/maven-3/3.10.3/binaries/apache-maven-3.10.3-bin.tar.gz";

  @TempDir Path home;
  private HttpServer server;
  private final Map<String, byte[]> files = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  @BeforeEach
  void publishTheTools() throws Exception {
    new Program("curl", "curl").assumeInstalled();
    var bin = Files.createDirectory(home.resolve("bin"));
    for (var name : UTILITIES.split(" ", -1)) {
      Files.createSymbolicLink(bin.resolve(name), Path.of(new Program(name, name).path()));
    }
    jdk("jdk", 25);
    maven("maven", "3.10.3");
    publish("jdk", JDK, ".sha256.txt", "SHA-256", "  jdk.tar.gz\n");
    publish("maven", MAVEN, ".sha512", "SHA-512", "");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  @AfterEach
  void stopTheServer() {
    if (server != null) {
      server.stop(0);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"curl", "wget"})
  void temurinAndMavenAreDownloadedOnce(String downloader) throws Exception {
    installOnly(downloader);
    var first = setUp().mustSucceed();
    assertTrue(first.contains("installing Eclipse Temurin 25 in " + cache("temurin")), first);
    assertTrue(first.contains("installing Apache Maven 3.10.3 in " + cache("maven")), first);
    var tools = cache("temurin") + " " + cache("maven/bin/mvn") + "\n";
    assertTrue(first.endsWith(tools), first);

    requests.clear();
    assertEquals(tools, setUp().mustSucceed());
    assertEquals(List.of(), requests);
  }

  @ParameterizedTest
  @CsvSource({"3.8.7, false", "3.9.16, false", "3.10.0, true", "4.0.0-rc-5, true"})
  void anInstalledMavenIsUsedOnlyIfItIsNewEnough(String version, boolean used) throws Exception {
    maven(".", version);
    var expected = used ? home.resolve("bin/mvn") : cache("maven/bin/mvn");
    var output = setUp().mustSucceed();
    assertTrue(output.endsWith(" " + expected + "\n"), output);
    assertEquals(!used, requests.contains(MAVEN));
  }

  @Test
  void anArchiveWithAnotherChecksumIsDiscarded() throws Exception {
    files.put(JDK, files.get(MAVEN));
    assertNothingIsInstalled("checksum mismatch");
  }

  @ParameterizedTest
  @ValueSource(strings = {"curl", "wget"})
  void anArchiveWithoutAChecksumIsNotInstalled(String downloader) throws Exception {
    installOnly(downloader);
    files.remove(JDK + ".sha256.txt");
    assertNothingIsInstalled("could not download");
  }

  @Test
  void theSourcesOfAJdkAreTriedInOrder() throws Exception {
    jdk("system/old", 17);
    script("bin/micromamba", "mkdir -p \"$5/lib\" && cp -r ~/jdk \"$5/lib/jvm\"");
    assertUses(cache("conda-openjdk/lib/jvm"));

    Files.move(cache(""), home.resolve("former-cache"));
    becomeRootWithAptGet("[ \"$1\" = update ] || cp -r ~/jdk ~/system/packaged");
    assertUses(home.resolve("system/packaged"));

    jdk("system/installed", 26);
    assertFalse(assertUses(home.resolve("system/installed")).contains("installing"));
    assertFalse(requests.contains(JDK), requests::toString);
  }

  @Test
  void temurinIsDownloadedIfCondaFails() throws Exception {
    script("bin/conda", "echo 'no such channel'; exit 1");
    assertTrue(assertUses(cache("temurin")).contains("conda failed:\nno such channel"));
  }

  @Test
  void aptGetIsRepeatedWhileAnotherProcessHoldsALock() throws Exception {
    becomeRootWithAptGet(
        """
        if mkdir ~/"first-$1"; then
          echo 'E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7 (apt-get)'
          exit 100
        fi
        if [ "$1" = update ]; then mkdir ~/system; else cp -r ~/jdk ~/system/packaged; fi
        """);
    var output = assertUses(home.resolve("system/packaged"));
    assertTrue(output.contains("for another package manager"), output);
  }

  @Test
  void anyOtherFailureOfAptGetIsReportedAtOnce() throws Exception {
    becomeRootWithAptGet("echo 'E: broken packages'; exit 100");
    var output = assertUses(cache("temurin"));
    assertTrue(output.contains("apt-get install failed:\nE: broken packages"), output);
    assertFalse(output.contains("waiting"), output);
  }

  private void becomeRootWithAptGet(String commands) throws IOException {
    Files.delete(home.resolve("bin/id"));
    script("bin/id", "echo 0");
    script("bin/apt-cache", "[[ $2 == openjdk-25-* ]] && echo 'Version: 25'");
    script("bin/apt-get", commands);
  }

  private void installOnly(String downloader) throws IOException {
    var program = new Program(downloader, downloader);
    program.assumeInstalled();
    Files.delete(home.resolve("bin/curl"));
    Files.createSymbolicLink(home.resolve("bin").resolve(downloader), Path.of(program.path()));
  }

  private String assertUses(Path jdk) throws Exception {
    var output = setUp().mustSucceed();
    assertTrue(output.lines().toList().getLast().startsWith(jdk + " "), output);
    return output;
  }

  private void assertNothingIsInstalled(String reason) throws Exception {
    var ran = setUp();
    assertEquals(1, ran.code(), ran.text());
    assertTrue(ran.text().contains(reason) && ran.text().contains("set JAVA_HOME"), ran.text());
    try (var left = Files.list(cache(""))) {
      assertEquals(List.of(), left.toList());
    }
  }

  /// Runs the script and prints the paths of the JDK and the Maven that a build would use.
  private Result setUp() throws Exception {
    var url = "http://127.0.0.1:" + server.getAddress().getPort();
    return new Program("env", "coreutils")
        .run(
            Path.of(".."),
            List.of(
                "-i",
                "HOME=" + home,
                "PATH=" + home.resolve("bin"),
                "SWARM_SYSTEM_JDKS=" + home.resolve("system"),
                "SWARM_ADOPTIUM_API=" + url,
                "SWARM_APACHE_ARCHIVE=" + url,
                "bash",
                "--norc",
                "-euo",
                "pipefail",
                "-c",
                ". scripts/lib/toolchain.sh; require_build_tools;"
                    + " echo $JAVA_HOME $(command -v mvn)"));
  }

  private Path cache(String tool) {
    return home.resolve(".cache/swarmdns").resolve(tool);
  }

  private void jdk(String directory, int version) throws IOException {
    script(directory + "/bin/javac", "");
    Files.writeString(
        home.resolve(directory).resolve("release"), "JAVA_VERSION=\"" + version + ".0.1\"\n");
  }

  private void maven(String directory, String version) throws IOException {
    script(directory + "/bin/mvn", "echo 'Apache Maven " + version + "'; echo 'Java version: 25'");
  }

  private void script(String name, String commands) throws IOException {
    var file = home.resolve(name);
    Files.createDirectories(file.getParent());
    assertTrue(Files.writeString(file, "#!/bin/bash\n" + commands).toFile().setExecutable(true));
  }

  /// @param trailer follows the digest in the checksum file
  private void publish(String directory, String path, String suffix, String hash, String trailer)
      throws Exception {
    new Program("tar", "tar").run(home, List.of("-czf", "archive", directory)).mustSucceed();
    byte[] archive = Files.readAllBytes(home.resolve("archive"));
    var digest = HexFormat.of().formatHex(MessageDigest.getInstance(hash).digest(archive));
    files.put(path, archive);
    files.put(path + suffix, (digest + trailer).getBytes(UTF_8));
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = exchange.getRequestURI().getPath();
      requests.add(path);
      byte[] file = files.get(path);
      if (path.matches("/v3/binary/latest/25/ga/linux/(x64|aarch64)/jdk/hotspot/normal/eclipse")) {
        exchange.getResponseHeaders().set("Location", JDK);
        exchange.sendResponseHeaders(307, -1);
      } else if (file == null) {
        exchange.sendResponseHeaders(404, -1);
      } else {
        exchange.sendResponseHeaders(200, file.length);
        exchange.getResponseBody().write(file);
      }
    }
  }
}
