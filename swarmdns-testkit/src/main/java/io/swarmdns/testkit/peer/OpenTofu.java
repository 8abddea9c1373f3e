package io.swarmdns.testkit.peer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Runs OpenTofu with the provider `hashicorp/dns`, which manages records by dynamic updates (RFC
/// 2136) and reads them back by signed queries. The provider has its default timeout, retries and
/// transport, unless a test calls [#setTimeout].
///
/// OpenTofu contacts only the given DNS server. It installs the provider from the directory
/// `plugins` of its own conda-forge environment, and inherits no environment variables.
/// `require_opentofu` in `scripts/lib/test-tools.sh` installs that environment.
///
/// An instance owns one state file, and is not thread-safe.
public final class OpenTofu {
  public static final Program PROGRAM = new Program("tofu", "conda-forge", "opentofu");

  private static final Program ENV = new Program("env", "coreutils");

  /// A provider's address has three parts: a host name, a namespace and a type.
  private static final int ADDRESS_PARTS = 3;

  private final Path directory;
  private final Map<String, String> environment = new LinkedHashMap<>();

  /// An HMAC-SHA256 key.
  ///
  /// @param name the key's name, with the final dot
  /// @param secret the secret in Base64
  public record TsigKey(String name, String secret) {}

  private OpenTofu(Path directory, InetSocketAddress server, TsigKey key) {
    this.directory = directory;
    environment.put("HOME", directory.toString());
    environment.put("TF_CLI_CONFIG_FILE", cliConfiguration().toString());
    environment.put("TF_CLI_ARGS", "-no-color -input=false");
    environment.put("CHECKPOINT_DISABLE", "1");
    environment.put("DNS_UPDATE_SERVER", server.getAddress().getHostAddress());
    environment.put("DNS_UPDATE_PORT", Integer.toString(server.getPort()));
    environment.put("DNS_UPDATE_KEYNAME", key.name());
    environment.put("DNS_UPDATE_KEYALGORITHM", "hmac-sha256");
    environment.put("DNS_UPDATE_KEYSECRET", key.secret());
  }

  /// Creates a configuration without resources in an empty directory, and runs `tofu init`.
  public static OpenTofu initialize(Path directory, InetSocketAddress server, TsigKey key)
      throws IOException, InterruptedException {
    var tofu = new OpenTofu(directory.toAbsolutePath(), server, key);
    var mirror = Path.of(PROGRAM.path()).toRealPath().resolve("../../plugins").normalize();
    // Without a "direct" block, the mirror is the only source of providers.
    Files.writeString(
        tofu.cliConfiguration(),
        """
        provider_installation {
          filesystem_mirror { path = "%s" }
        }
        """
            .formatted(mirror));
    Files.writeString(
        directory.resolve("provider.tf"),
        """
        terraform {
          required_providers {
            dns = { source = "%s" }
          }
        }
        provider "dns" {
          update {}
        }
        """
            .formatted(providerAddress(mirror)));
    tofu.run("init").mustSucceed();
    return tofu;
  }

  /// Returns the provider's address, which is also its path in the mirror.
  private static Path providerAddress(Path mirror) throws IOException {
    var missing = "no provider in " + mirror + " (conda-forge package terraform-provider-dns)";
    if (!Files.isDirectory(mirror)) {
      throw new IOException(missing);
    }
    try (var found =
        Files.find(mirror, ADDRESS_PARTS, (path, _) -> path.endsWith("hashicorp/dns"))) {
      return mirror.relativize(found.findFirst().orElseThrow(() -> new IOException(missing)));
    }
  }

  private Path cliConfiguration() {
    return directory.resolve("cli.tfrc");
  }

  /// Sets the time that the provider waits for each response.
  public void setTimeout(Duration timeout) {
    environment.put("DNS_UPDATE_TIMEOUT", timeout.toMillis() + "ms");
  }

  /// Replaces the declared resources with the given `resource` blocks, and applies them.
  public Program.Result apply(String resources) throws IOException, InterruptedException {
    Files.writeString(directory.resolve("resources.tf"), resources);
    return run("apply", "-auto-approve");
  }

  /// Compares the declared resources with the server's records. The exit code is 0 if they are
  /// equal, 2 if they differ, and 1 if the comparison has failed.
  public Program.Result plan() throws IOException, InterruptedException {
    return run("plan", "-detailed-exitcode");
  }

  public Program.Result destroy() throws IOException, InterruptedException {
    return run("destroy", "-auto-approve");
  }

  private Program.Result run(String... arguments) throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of("--ignore-environment"));
    environment.forEach((name, value) -> command.add(name + "=" + value));
    command.add(PROGRAM.path());
    command.addAll(List.of(arguments));
    return ENV.run(directory, command);
  }
}
