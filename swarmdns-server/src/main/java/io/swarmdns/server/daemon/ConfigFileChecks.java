package io.swarmdns.server.daemon;

import io.swarmdns.authority.dnssec.hsm.Hsm;
import io.swarmdns.backup.files.Included;
import io.swarmdns.backup.files.Omission;
import io.swarmdns.backup.files.TrialWalk;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.enrolment.BootstrapSecret;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.DnstapSection;
import io.swarmdns.server.geo.GeoCache;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.system.pki.TrustStore;
import io.swarmdns.system.text.TextFiles;
import io.swarmdns.transport.Frontends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Checks that the files and directories named in a configuration exist and have valid contents.
public final class ConfigFileChecks {
  private ConfigFileChecks() {}

  /// Returns the errors that would prevent the node from starting or from working as configured.
  /// Each message begins with the configuration key.
  public static List<String> problems(Configuration configuration) {
    var problems = startProblems(configuration);
    configuration
        .geo()
        .database()
        .ifPresent(file ->
            check(
                "geo.database",
                problems,
                () -> GeoCache.in(configuration.node().dataDirectory()).check(file)));
    if (configuration.dnstap().sink().orElse(null) instanceof DnstapSection.LogFile(var file)) {
      check("dnstap.sink", problems, () -> requireDirectory(file.resolveSibling("")));
    }
    var queries = configuration.queryLog();
    if (queries.enabled()) {
      check("query-log.file", problems, () -> requireDirectory(queries.file().resolveSibling("")));
    }
    return problems;
  }

  /// Omits the files without which a node still starts.
  static List<String> startProblems(Configuration configuration) {
    List<String> problems = new ArrayList<>();
    if (needsZones(configuration)) {
      check("zones.directory", problems, () -> requireDirectory(configuration.zones().directory()));
    }
    var secrets = configuration.cookies().secretFile();
    if (configuration.cookies().enabled() && secrets.isPresent()) {
      check("cookies.secret-file", problems, () -> CookieSecretFile.read(secrets.get()));
    }
    new TreeMap<>(
            Map.of(
                "api",
                configuration.api().port(),
                "doh",
                configuration.doh(),
                "dyndns",
                configuration.dyndns()))
        .forEach((section, port) ->
            new NodeOptions(configuration)
                .http(port)
                .tls()
                .filter(_ -> port.enabled())
                .ifPresent(tls ->
                    check(section + ".certificate", problems, () -> Frontends.requireUsable(tls))));
    configuration
        .openId()
        .clientSecretFile()
        .ifPresent(file ->
            check("openid.client-secret-file", problems, () -> TextFiles.readStrictly(file)));
    checkCaFile("openid.ca-file", problems, configuration.openId().caFile());
    for (var vault : configuration.backup().vaults()) {
      if (vault instanceof VaultPlace.Bucket bucket) {
        checkCaFile("backup.vaults: ca-file of " + bucket, problems, bucket.caFile());
      }
    }
    if ((configuration.tls().enabled() || configuration.doq().enabled())
        && configuration.tls().certificate().isPresent()) {
      var tls = new NodeOptions(configuration).frontends().tls();
      check("tls.certificate", problems, () -> Frontends.requireUsable(tls));
    }
    return problems;
  }

  /// Returns warnings about problems that do not prevent the node from answering queries, one
  /// message per problem.
  public static List<String> warnings(Configuration configuration) {
    var device = new ArrayList<String>();
    configuration
        .signing()
        .hsm()
        .ifPresent(options -> check("signing.device-library", device, () -> Hsm.check(options)));
    var bootstrap = new ArrayList<String>();
    configuration
        .bootstrap()
        .plan()
        .ifPresent(plan -> {
          check(
              "swarm.bootstrap.secret-file",
              bootstrap,
              new BootstrapSecret(plan.secretFile())::check);
          check(
              "swarm.bootstrap.size-file",
              bootstrap,
              () -> {
                var _ = plan.surplusPeers();
                var _ = plan.voters();
              });
        });
    var unsaved =
        configuration.backup().include().stream()
            .flatMap(included ->
                included instanceof Included.Files files
                    ? TrialWalk.of(files).stream()
                    // Included commands are not run here, because they can have side effects.
                    : Stream.<Omission>empty())
            .map(omission -> "backup.include: " + omission + ", so backups would omit it");
    return Stream.of(
            device.stream(), bootstrap.stream(), ambiguousAddresses(configuration), unsaved)
        .flatMap(each -> each)
        .toList();
  }

  /// Returns whether the node needs the zone directory. A cluster member gets its zones from the
  /// replicated log, and needs the directory only if `swarm.follow` is set.
  private static boolean needsZones(Configuration configuration) {
    try {
      return configuration.cluster().follow()
          || (configuration.bootstrap().plan().isEmpty()
              && !new ClusterFiles(configuration.node().dataDirectory()).isMember());
    } catch (IOException _) {
      return true; // the current user cannot read the data directory
    }
  }

  /// Returns a warning for each IPv6 listen address that seems to end in a port number. For
  /// example, `::1:5300` is parsed as an address without a port, but the operator almost always
  /// means `[::1]:5300`.
  public static Stream<String> ambiguousAddresses(Configuration configuration) {
    return Stream.concat(
            configuration.listen().addresses().stream(), configuration.tls().addresses().stream())
        .flatMap(socket -> {
          byte[] bytes = socket.getAddress().getAddress();
          int last = bytes.length - 2;
          String group = "%x".formatted((bytes[last] & 0xff) << 8 | bytes[last + 1] & 0xff);
          boolean isOdd =
              bytes.length > 4
                  && (bytes[last - 2] | bytes[last - 1]) != 0
                  && group.matches("[1-9][0-9]+");
          String text = socket.getAddress().getHostAddress();
          return isOdd
              ? Stream.of(
                  ("%s is read as an IPv6 address without a port; if you"
                          + " meant port %s, use brackets, as in [::1]:%s")
                      .formatted(text, group, group))
              : Stream.of();
        });
  }

  /// Fails if the directory does not exist. A missing directory means a configuration error or a
  /// file system that is not mounted yet.
  static void requireDirectory(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new IOException("the directory " + directory + " does not exist");
    }
  }

  private static void checkCaFile(String key, List<String> problems, Optional<Path> file) {
    file.ifPresent(path -> check(key, problems, () -> TrustStore.read(path)));
  }

  private static void check(String key, List<String> problems, Check check) {
    TaskMonitor.step("reading " + key);
    try {
      check.run();
    } catch (IOException e) {
      problems.add(key + ": " + FailureText.of(e));
    }
  }

  @FunctionalInterface
  private interface Check {
    void run() throws IOException;
  }
}
