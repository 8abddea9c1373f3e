package io.swarmdns.server.config;

import io.swarmdns.zone.name.Nearest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The complete, validated configuration of a node. Immutable.
///
/// The record of each section declares its keys, with their units and ranges.
public record Configuration(
    NodeSection node,
    ListenSection listen,
    ProxyProtocolSection proxy,
    XdpSection xdp,
    TcpSection tcp,
    TlsSection tls,
    HttpListenerSection doh,
    DoqSection doq,
    ApiSection api,
    OpenIdSection openId,
    HttpListenerSection dyndns,
    ZonesSection zones,
    ClusterSection cluster,
    BootstrapSection bootstrap,
    RelaySection relay,
    TransfersSection transfers,
    SigningSection signing,
    BackupSection backup,
    AnswersSection answers,
    HealthSection health,
    GeoSection geo,
    AliasSection alias,
    CookiesSection cookies,
    RateLimitSection rateLimit,
    MetricsSection metrics,
    StatisticsSection statistics,
    QueryLogSection queryLog,
    DnstapSection dnstap,
    LogSection log) {

  /// All sections, in the order of the sample file.
  static final List<ConfigSection> SECTIONS =
      List.of(
          NodeSection.SECTION,
          ListenSection.SECTION,
          ProxyProtocolSection.SECTION,
          XdpSection.SECTION,
          TcpSection.SECTION,
          TlsSection.SECTION,
          HttpListenerSection.DOH.section,
          DoqSection.SECTION,
          ApiSection.SECTION,
          OpenIdSection.SECTION,
          HttpListenerSection.DYNDNS.section,
          ZonesSection.SECTION,
          ClusterSection.SECTION,
          BootstrapSection.SECTION,
          RelaySection.SECTION,
          TransfersSection.SECTION,
          SigningSection.SECTION,
          BackupSection.SECTION,
          AnswersSection.SECTION,
          HealthSection.SECTION,
          GeoSection.SECTION,
          AliasSection.SECTION,
          CookiesSection.SECTION,
          RateLimitSection.SECTION,
          MetricsSection.SECTION,
          StatisticsSection.SECTION,
          QueryLogSection.SECTION,
          DnstapSection.SECTION,
          LogSection.SECTION);

  /// Environment variables that the launcher or a command reads, and that do not set a
  /// configuration key.
  private static final Set<String> OTHER_VARIABLES =
      Set.of("SWARMDNS_HOME", "SWARMDNS_JAVA_OPTS", "SWARMDNS_PASSPHRASE");

  /// Reads and validates a configuration file. Environment variables override the file.
  ///
  /// @throws ConfigurationException with all problems found
  public static Configuration read(Path file, Map<String, String> environment)
      throws ConfigurationException {
    return of(new ConfigurationReader(file).read(YamlFile.read(file), environment));
  }

  /// Builds a configuration from the defaults and the environment variables, without a file.
  /// Relative paths are resolved against `directory`.
  ///
  /// @throws ConfigurationException with all problems found
  public static Configuration fromEnvironment(Path directory, Map<String, String> environment)
      throws ConfigurationException {
    var reader = new ConfigurationReader(directory.toAbsolutePath().resolve("environment"));
    return of(reader.read(Optional.empty(), environment));
  }

  /// Returns the default configuration, with relative paths resolved against `directory`.
  public static Configuration defaults(Path directory) {
    try {
      var reader = new ConfigurationReader(directory.resolve("defaults"));
      return of(reader.read(Optional.empty(), Map.of()));
    } catch (ConfigurationException e) {
      throw new AssertionError("the default value of a configuration key is invalid", e);
    }
  }

  /// Returns a warning for each `SWARMDNS_` environment variable that matches no configuration key.
  /// The warning suggests the closest known name. Such variables are not errors, because container
  /// platforms define variables with this prefix for their own purposes.
  public static List<ConfigProblem> unknownVariables(Map<String, String> environment) {
    Set<String> known =
        SECTIONS.stream()
            .flatMap(section -> section.keys().stream())
            .map(ConfigKey::environmentVariable)
            .collect(Collectors.toCollection(TreeSet::new));
    return new TreeSet<>(environment.keySet())
        .stream()
            .filter(name -> name.startsWith(ConfigKey.ENVIRONMENT_PREFIX))
            .filter(name -> !known.contains(name) && !OTHER_VARIABLES.contains(name))
            .map(name ->
                new ConfigProblem(
                    name,
                    "this environment variable matches no configuration key and is ignored",
                    nearest(name, known)))
            .toList();
  }

  /// Returns the names of the sections that differ between this configuration and `other`.
  public List<String> sectionsThatDiffer(Configuration other) {
    List<Record> here = sections();
    List<Record> there = other.sections();
    return IntStream.range(0, SECTIONS.size())
        .filter(i -> !here.get(i).equals(there.get(i)))
        .mapToObj(i -> SECTIONS.get(i).name())
        .toList();
  }

  /// Returns the section records in the order of [#SECTIONS].
  private List<Record> sections() {
    return List.of(
        node,
        listen,
        proxy,
        xdp,
        tcp,
        tls,
        doh,
        doq,
        api,
        openId,
        dyndns,
        zones,
        cluster,
        bootstrap,
        relay,
        transfers,
        signing,
        backup,
        answers,
        health,
        geo,
        alias,
        cookies,
        rateLimit,
        metrics,
        statistics,
        queryLog,
        dnstap,
        log);
  }

  private static String nearest(String name, Set<String> known) {
    return Nearest.to(name, known).map(near -> "did you mean " + near + "?").orElse("");
  }

  static Configuration of(ConfigValues values) {
    return new Configuration(
        NodeSection.of(values),
        ListenSection.of(values),
        ProxyProtocolSection.of(values),
        XdpSection.of(values),
        TcpSection.of(values),
        TlsSection.of(values),
        HttpListenerSection.DOH.of(values),
        DoqSection.of(values),
        ApiSection.of(values),
        OpenIdSection.of(values),
        HttpListenerSection.DYNDNS.of(values),
        ZonesSection.of(values),
        ClusterSection.of(values),
        BootstrapSection.of(values),
        RelaySection.of(values),
        TransfersSection.of(values),
        SigningSection.of(values),
        BackupSection.of(values),
        AnswersSection.of(values),
        HealthSection.of(values),
        GeoSection.of(values),
        AliasSection.of(values),
        CookiesSection.of(values),
        RateLimitSection.of(values),
        MetricsSection.of(values),
        StatisticsSection.of(values),
        QueryLogSection.of(values),
        DnstapSection.of(values),
        LogSection.of(values));
  }
}
