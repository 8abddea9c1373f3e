package io.swarmdns.testkit.peer;

import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// An S3-compatible object store that runs as a separate process. The Maven build copies the jars
/// of the stores to this module's `target/servers` directory.
public final class S3Server implements AutoCloseable {
  /// The bucket that the [#mock] server creates at startup.
  public static final String BUCKET = "vault";

  /// The access key ID that the [#proxy] server accepts.
  public static final String KEY_ID = "swarm";

  public static final String SECRET = "secret";

  private static final Path JARS = Path.of("../swarmdns-testkit/target/servers");

  private final Process process;
  private final int port;
  private final Path log;

  private S3Server(String jar, int port, Path directory, List<String> arguments)
      throws IOException {
    this.port = port;
    log = directory.resolve(jar + ".log");
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xmx512m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "-jar",
            JARS.resolve(jar).toString()));
    command.addAll(arguments);
    process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  /// Starts Adobe S3Mock. It implements conditional writes, checksums and object locks as Amazon S3
  /// does, but does not verify request signatures.
  public static S3Server mock(Path directory) throws IOException {
    int port = FreePort.choose();
    return new S3Server(
        "s3mock.jar",
        port,
        directory,
        List.of(
            "--com.adobe.testing.s3mock.httpPort=" + port,
            "--server.port=" + FreePort.choose(),
            "--com.adobe.testing.s3mock.store.initialBuckets=" + BUCKET));
  }

  /// Starts S3Proxy, which verifies request signatures.
  public static S3Server proxy(Path directory) throws IOException {
    int port = FreePort.choose();
    Path file = directory.resolve("s3proxy.conf");
    Files.writeString(
        file,
        """
        s3proxy.endpoint=http://127.0.0.1:%d
        s3proxy.authorization=aws-v4
        s3proxy.identity=%s
        s3proxy.credential=%s
        jclouds.provider=transient
        jclouds.identity=none
        jclouds.credential=none
        """
            .formatted(port, KEY_ID, SECRET));
    return new S3Server("s3proxy.jar", port, directory, List.of("--properties", file.toString()));
  }

  /// Returns the endpoint URL for S3 clients.
  public String url() {
    return "http://127.0.0.1:" + port;
  }

  /// Returns the URL of a vault in the [#mock] server's bucket, in the form that operators use.
  ///
  /// @param directory receives the credentials file
  public String vaultUrl(Path directory) throws IOException {
    var credentials = directory.resolve("credentials");
    Files.writeString(credentials, "[default]\naws_access_key_id = a\naws_secret_access_key = b\n");
    return "s3://%s/dns?endpoint=%s&credentials=%s".formatted(BUCKET, url(), credentials);
  }

  /// Waits until the server accepts connections.
  public void await() throws IOException {
    if (!Poll.holdsWithin(Poll.TIMEOUT, () -> !process.isAlive() || isListening())
        || !process.isAlive()) {
      throw new IOException("the S3 server did not start: " + Files.readString(log));
    }
  }

  private boolean isListening() {
    try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
