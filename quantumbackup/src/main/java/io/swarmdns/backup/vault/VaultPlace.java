package io.swarmdns.backup.vault;

import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The configured location of a vault: a local or mounted directory, or an S3 bucket in the form
/// `s3://BUCKET/PREFIX?endpoint=URL&region=REGION&credentials=FILE&lock-days=DAYS&ca-file=FILE`.
public sealed interface VaultPlace {
  String SCHEME = "s3://";

  /// Opens the vault. An unreachable vault is not detected until the first request.
  OwnVault open();

  /// Opens the vault, which then never creates its own directory.
  default OwnVault openExisting() {
    return open();
  }

  /// Opens the vault for reading. The location may also be a directory that contains the vault,
  /// such as a node's data directory or the root of its disk.
  default OwnVault find() throws IOException {
    return open();
  }

  /// Returns the provider's name for the vault's region, or an empty string if the region is
  /// unknown.
  String region();

  /// Returns this location with relative paths resolved against `base`.
  VaultPlace in(Path base);

  /// Parses a directory path or an `s3://` URL.
  ///
  /// @throws IllegalArgumentException if the text is neither
  static VaultPlace parse(String text) {
    return text.startsWith(SCHEME) ? Bucket.parse(text) : new Directory(Path.of(text));
  }

  /// A vault location in the file system.
  record Directory(Path path) implements VaultPlace {
    /// The relative paths at which to search for a vault, because the user can specify the vault
    /// itself, a node's data directory, its configuration directory, or the root of its disk. The
    /// paths below the root are those of the systemd unit and of containers.
    private static final List<String> WITHIN =
        List.of(
            "",
            "backup",
            "data/backup",
            "var/lib/swarmdns/backup",
            "var/lib/private/swarmdns/backup",
            "var/lib/swarmdns/data/backup");

    @Override
    public DirectoryVault open() {
      return new DirectoryVault(path);
    }

    @Override
    public DirectoryVault openExisting() {
      return DirectoryVault.inExisting(path);
    }

    @Override
    public DirectoryVault find() throws IOException {
      // The keys come last, because a directory that is no vault can also have that name.
      for (String content : List.of(ObjectName.POINTS, "swarms", ObjectName.KEYS)) {
        for (String within : WITHIN) {
          Path below = path.resolve(within);
          if (isDirectoryBelow(below.resolve(content))) {
            return new DirectoryVault(below);
          }
        }
      }
      return open();
    }

    /// Checks each step, because a path that leads through a regular file causes an I/O error.
    private boolean isDirectoryBelow(Path directory) throws IOException {
      Path parent = directory.getParent();
      return (parent == null || directory.equals(path) || isDirectoryBelow(parent))
          && FileStatus.isDirectory(directory);
    }

    @Override
    public String region() {
      return "";
    }

    @Override
    public Directory in(Path base) {
      return new Directory(base.resolve(path).normalize());
    }

    @Override
    public String toString() {
      return path.toString();
    }
  }

  /// A vault location in an S3 bucket.
  ///
  /// @param prefix the key prefix; empty, or ending in a slash
  /// @param endpoint the store's URL; empty for Amazon S3
  /// @param credentials an AWS credentials file; if empty, the default credential sources of the
  ///   AWS tools are used
  /// @param lockDays the number of days for which S3 Object Lock protects each object; 0 for the
  ///   bucket's default
  /// @param caFile a PEM file with the CAs that verify the store; if empty, the system's CAs
  record Bucket(
      String name,
      String prefix,
      Optional<URI> endpoint,
      String region,
      Optional<Path> credentials,
      int lockDays,
      Optional<Path> caFile)
      implements VaultPlace {
    private static final String REGION = "us-east-1"; // the default for stores without regions
    private static final int LOCK_DAYS_MAX = 3650;

    /// Returns the location with this path appended to the prefix.
    Bucket below(String part) {
      return new Bucket(name, prefix + part + "/", endpoint, region, credentials, lockDays, caFile);
    }

    private static Bucket parse(String text) {
      int question = text.indexOf('?');
      String path = text.substring(SCHEME.length(), question < 0 ? text.length() : question);
      int slash = path.indexOf('/');
      String name = slash < 0 ? path : path.substring(0, slash);
      String prefix = slash < 0 ? "" : path.substring(slash + 1).replaceAll("/+$", "");
      if (name.isEmpty()) {
        throw new IllegalArgumentException("has no bucket name: expected s3://BUCKET/PREFIX");
      }
      var options = question < 0 ? new HashMap<String, String>() : options(text, question + 1);
      var bucket =
          new Bucket(
              name,
              prefix.isEmpty() ? "" : prefix + "/",
              Optional.ofNullable(options.remove("endpoint")).map(Bucket::endpoint),
              Optional.ofNullable(options.remove("region")).orElse(REGION),
              Optional.ofNullable(options.remove("credentials")).map(Path::of),
              Optional.ofNullable(options.remove("lock-days")).map(Bucket::days).orElse(0),
              Optional.ofNullable(options.remove("ca-file")).map(Path::of));
      if (!options.isEmpty()) {
        throw new IllegalArgumentException(
            "has unknown options: "
                + String.join(", ", options.keySet())
                + "; valid options are endpoint, region, credentials, lock-days and ca-file");
      }
      if (bucket.caFile().isPresent()
          && bucket.endpoint().filter(url -> url.getScheme().equals("http")).isPresent()) {
        throw new IllegalArgumentException("has a ca-file, but its endpoint does not use https");
      }
      return bucket;
    }

    private static Map<String, String> options(String text, int start) {
      var options = new HashMap<String, String>();
      for (String option : text.substring(start).split("&", -1)) {
        int equals = option.indexOf('=');
        if (equals < 0) {
          throw new IllegalArgumentException(
              "has the malformed option '" + option + "': expected NAME=VALUE");
        }
        options.put(
            option.substring(0, equals),
            URLDecoder.decode(option.substring(equals + 1), StandardCharsets.UTF_8));
      }
      return options;
    }

    private static URI endpoint(String text) {
      if (!text.startsWith("https://") && !text.startsWith("http://")) {
        throw new IllegalArgumentException(
            "has an endpoint that does not start with https:// or http://");
      }
      return URI.create(text);
    }

    private static int days(String text) {
      if (!text.matches("[1-9][0-9]{0,3}") || Integer.parseInt(text) > LOCK_DAYS_MAX) {
        throw new IllegalArgumentException(
            "has an invalid lock-days value: expected a number from 1 to " + LOCK_DAYS_MAX);
      }
      return Integer.parseInt(text);
    }

    @Override
    public S3Vault open() {
      return new S3Vault(this);
    }

    @Override
    public Bucket in(Path base) {
      var file = credentials.map(path -> base.resolve(path).normalize());
      var cas = caFile.map(path -> base.resolve(path).normalize());
      return new Bucket(name, prefix, endpoint, region, file, lockDays, cas);
    }

    /// Returns the URL without its options, which are not needed to identify the location.
    @Override
    public String toString() {
      return SCHEME + name + "/" + prefix;
    }
  }
}
