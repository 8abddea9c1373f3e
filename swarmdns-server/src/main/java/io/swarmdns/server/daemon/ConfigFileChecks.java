package io.swarmdns.server.daemon;

import io.swarmdns.authority.dnssec.hsm.Hsm;
import io.swarmdns.backup.files.Included;
import io.swarmdns.backup.files.Omission;
import io.swarmdns.backup.files.TrialWalk;
import io.swarmdns.cluster.node.ClusterFiles;
import io.swarmdns.gossip.identity.BootstrapSecret;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.transport.Frontends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Whether the files that a configuration names are there and hold what they should.
public final class ConfigFileChecks {
  private ConfigFileChecks() {}

  /// What would keep a node from starting, or from doing as it is told; a line each, with the key.
  public static List<String> problems(Configuration configuration) {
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
        .ifPresent(
            file -> check("openid.client-secret-file", problems, () -> Files.readString(file)));
    if ((configuration.tls().enabled() || configuration.doq().enabled())
        && configuration.tls().certificate().isPresent()) {
      var tls = new NodeOptions(configuration).frontends().tls();
      check("tls.certificate", problems, () -> Frontends.requireUsable(tls));
    }
    var queries = configuration.queryLog();
    if (queries.enabled()) {
      check("query-log.file", problems, () -> requireDirectory(queries.file().resolveSibling("")));
    }
    return problems;
  }

  /// What keeps no node from answering; a line each, with the key.
  public static List<String> warnings(Configuration configuration) {
    var device = new ArrayList<String>();
    configuration
        .signing()
        .hsm()
        .ifPresent(options -> check("signing.device-library", device, () -> Hsm.check(options)));
    var secret = new ArrayList<String>();
    configuration
        .bootstrap()
        .plan()
        .ifPresent(plan ->
            check(
                "swarm.bootstrap.secret-file",
                secret,
                new BootstrapSecret(plan.secretFile())::check));
    var unsaved =
        configuration.backup().include().stream()
            .flatMap(included ->
                included instanceof Included.Files files
                    ? TrialWalk.of(files).stream()
                    : Stream.<Omission>empty()) // trying a command might change something
            .map(omission -> "backup.include: " + omission + ", and would not be saved");
    return Stream.of(device.stream(), secret.stream(), ambiguousAddresses(configuration), unsaved)
        .flatMap(each -> each)
        .toList();
  }

  /// A member has its zones from the swarm, unless it is to follow files.
  private static boolean needsZones(Configuration configuration) {
    try {
      return configuration.cluster().follow()
          || (configuration.bootstrap().plan().isEmpty()
              && !new ClusterFiles(configuration.node().dataDirectory()).isMember());
    } catch (IOException _) {
      return true; // not to be read by whoever asks
    }
  }

  /// `::1:5300` is an address without a port, and hardly ever meant as one.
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
                  "%s is an address without a port: was port %s meant, as in [::1]:%s?"
                      .formatted(text, group, group))
              : Stream.of();
        });
  }

  /// A directory that is not there is a mistake, or a file system that is not mounted yet.
  static void requireDirectory(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new IOException("there is no directory " + directory);
    }
  }

  private static void check(String key, List<String> problems, Check check) {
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
