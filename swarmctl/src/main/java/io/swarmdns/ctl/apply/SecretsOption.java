package io.swarmdns.ctl.apply;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.DeclaredSecret;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.StagedFile;
import io.swarmdns.system.text.TextFiles;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The directory of secrets, which has one file for each key.
public final class SecretsOption {
  private static final int BYTES_MAX = 8 << 10;

  @Option(
      names = "--secrets",
      paramLabel = "DIR",
      description =
          "Directory for the secrets of TSIG keys and API keys. Keep it out of version control.")
  private @Nullable Path directory;

  public boolean isGiven() {
    return directory != null;
  }

  /// Reads the secret that a file refers to.
  ///
  /// @return false if the secret is in a file, but the option is absent, or if its variable is not
  ///   set
  /// @throws IllegalArgumentException if the reference is invalid
  boolean resolve(DeclaredSecret.Builder secret, Map<String, String> environment)
      throws IOException {
    if (secret.getFile().isEmpty() == secret.getEnv().isEmpty()) {
      throw new IllegalArgumentException("declare either secret-file or secret-env");
    }
    if (!secret.getEnv().isEmpty()) {
      secret.setValue(environment.getOrDefault(secret.getEnv(), "").strip());
    } else if (directory != null) {
      var name = Path.of(secret.getFile()).normalize();
      if (name.isAbsolute() || name.startsWith("..")) {
        throw new IllegalArgumentException(
            "secret-file must be a path inside the directory of --secrets");
      }
      var file = directory.resolve(name);
      if (Files.isRegularFile(file) && Files.size(file) <= BYTES_MAX) {
        secret.setValue(TextFiles.readStrictly(file).strip());
      }
      if (secret.getValue().isEmpty()) {
        throw new IllegalArgumentException(
            "the secret file " + file + " is missing, empty or larger than 8 KiB");
      }
    }
    return !secret.getValue().isEmpty();
  }

  /// Rejects a directory of secrets that would be committed together with the settings.
  public void requireOutside(Path settings) {
    if (directory != null
        && directory
            .toAbsolutePath()
            .normalize()
            .startsWith(settings.toAbsolutePath().normalize())) {
      throw CommandFailure.usage(
          "--secrets must be outside "
              + settings
              + ", so that the secrets are not committed with it");
    }
  }

  /// Replaces a secret with a reference, and writes its file if the option is given.
  void store(DeclaredSecret.Builder secret, String name) throws IOException {
    secret.setFile(URLEncoder.encode(name, StandardCharsets.UTF_8));
    if (directory != null) {
      DurableFiles.createDirectories(directory, DurableFiles.OWNER_ONLY_DIRECTORY);
      try (var staged = StagedFile.in(directory, DurableFiles.OWNER_ONLY_FILE)) {
        Files.writeString(staged.path(), secret.getValue() + "\n");
        staged.replace(directory.resolve(secret.getFile()));
      }
    }
    secret.clearValue();
  }
}
