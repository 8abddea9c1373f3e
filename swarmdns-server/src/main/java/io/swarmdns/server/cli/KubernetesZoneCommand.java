package io.swarmdns.server.cli;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.HttpDeadline;
import io.swarmdns.system.pki.TrustStore;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `swarmdnsd kubernetes-zone`: prints the availability zone of a Kubernetes Node. The Helm chart
/// runs this command in an init container, because a pod cannot read its Node's labels in any other
/// way, and the image has no other HTTP client.
@Command(
    name = "kubernetes-zone",
    hidden = true,
    description =
        "Internal command of the Helm chart that prints the availability zone of a Kubernetes Node.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "Example:",
      "  swarmdnsd kubernetes-zone https://kubernetes.default.svc/api/v1/nodes/worker-1 /run/account"
    })
public final class KubernetesZoneCommand implements Callable<Integer> {
  private static final String LABEL = "topology.kubernetes.io/zone";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "URL", description = "The URL of the Node object.")
  private URI url = URI.create("");

  @Parameters(
      index = "1",
      paramLabel = "DIRECTORY",
      description = "The service account's directory, with the files token and ca.crt.")
  private Path account = Path.of("");

  private record NodeObject(@Nullable Metadata metadata) {}

  private record Metadata(@Nullable Map<String, String> labels) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    var zone =
        readNode()
            .map(NodeObject::metadata)
            .map(Metadata::labels)
            .map(labels -> labels.get(LABEL))
            .orElseThrow(() -> new IOException(url + " has no label " + LABEL));
    spec.commandLine().getOut().println(zone);
    return 0;
  }

  private Optional<NodeObject> readNode() throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(url)
            .timeout(TIMEOUT)
            .header("Authorization", "Bearer " + Files.readString(account.resolve("token")).strip())
            .build();
    var tls = TrustStore.of(Optional.of(account.resolve("ca.crt"))).context();
    try (var client = HttpClient.newBuilder().sslContext(tls).connectTimeout(TIMEOUT).build()) {
      var response = HttpDeadline.send(client, request, HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new IOException(
            "HTTP status "
                + response.statusCode()
                + "; check that the service account may get nodes");
      }
      return Optional.ofNullable(new Gson().fromJson(response.body(), NodeObject.class));
    } catch (IOException | JsonParseException e) {
      throw new IOException("cannot read " + url + ": " + ExceptionText.of(e), e);
    }
  }
}
