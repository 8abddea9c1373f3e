package io.swarmdns.ctl.web;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.typed.DurationConverter;
import io.swarmdns.ctl.typed.NameArguments;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.KeyRequest;
import io.swarmdns.proto.ListApiKeysRequest;
import io.swarmdns.proto.NewApiKey;
import java.lang.reflect.AnnotatedElement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl api-key`: creates, lists and revokes the keys of the HTTP API.
@Command(
    name = "api-key",
    aliases = "apikey",
    description = "Manages API keys for the HTTP API and for DynDNS updates (/nic/update).",
    footer = {
      "",
      "Examples:",
      "  swarmctl api-key create lego --acme www.example.org",
      "  swarmctl api-key list"
    })
public final class ApiKeyCommand extends CommandGroup {

  @Override
  public List<AnnotatedElement> commands() {
    return List.of(Create.class, method("list"), method("revoke"));
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the API keys and the sessions of the web page.",
      footer = {"", "Example:", "  swarmctl api-key list"})
  void list() throws InterruptedException {
    var columns =
        Columns.<ApiKey>none()
            .with("NAME", "name", ApiKey::getName)
            .with("LEVEL", "level", key -> Cells.enumText(key.getLevel()))
            .with("SCOPE", "scope", ApiKeyCommand::scope)
            .with("CREATED BY", "created_by", ApiKey::getCreatedBy)
            .with("LAST USED", "last_used", key -> Cells.time(key.getUsedMillis()))
            .with("EXPIRES", "expires", key -> Cells.time(key.getExpiresMillis()));
    var reply =
        session.cluster().call(admin -> admin.listApiKeys(ListApiKeysRequest.getDefaultInstance()));
    session.list(columns, "keys", "no API keys", reply.getKeysList());
  }

  private static String scope(ApiKey key) {
    var names = new ArrayList<>(key.getNamesList());
    key.getTreesList().forEach(tree -> names.add(tree + " and below"));
    boolean isInDefaultView =
        key.getZonesList().stream().map(ZoneOrigins::view).allMatch(String::isEmpty);
    var places = names.isEmpty() ? key.getZonesList() : names;
    return (key.getTypesCount() == 0 ? "" : String.join(", ", key.getTypesList()) + " of ")
        + (places.isEmpty() ? "every zone" : String.join(", ", places))
        + (names.isEmpty() || isInDefaultView ? "" : " in " + String.join(", ", key.getZonesList()))
        + (key.getIncludePrivate() ? ", including private zones" : "")
        + (key.getManageCluster() ? ", and the cluster's nodes and private keys" : "");
  }

  @Command(
      name = "revoke",
      aliases = "delete",
      description = "Revokes an API key, or ends a session of the web page.",
      footer = {"", "Example:", "  swarmctl api-key revoke octodns"})
  void revoke(
      @Parameters(
              paramLabel = "NAME",
              description = "Name of the key or session, as shown by swarmctl api-key list.")
          String name)
      throws InterruptedException {
    var request = KeyRequest.newBuilder().setName(name).build();
    session.cluster().call(admin -> admin.revokeApiKey(request));
    session.done("API key " + name + " is revoked");
  }

  @Command(
      name = "create",
      description = "Creates an API key and prints its secret, which is shown only once.",
      footer = {
        "",
        "Examples:",
        "  swarmctl api-key create octodns --zone example.org --valid 365d",
        "  swarmctl api-key create lego --acme www.example.org",
        "  swarmctl api-key create router --dyndns home.example.org"
      })
  static final class Create extends SwarmCommand {

    /// The access levels of an API key.
    enum AccessLevel {
      reader,
      editor,
      owner
    }

    private static final String CHALLENGE = "_acme-challenge.";

    private static final Columns<NewApiKey> COLUMNS =
        Columns.<NewApiKey>none()
            .with("SECRET", "secret", NewApiKey::getSecret)
            .with("URL", "url", made -> Cells.orNull(made.getUrl()))
            .with("SCOPE", "scope", made -> scope(made.getKey()))
            .with("EXPIRES", "expires", made -> Cells.time(made.getKey().getExpiresMillis()));

    @Parameters(
        paramLabel = "NAME",
        description = "Name of the key, which appears as the author in zone histories.")
    private String name = "";

    @Option(
        names = "--level",
        paramLabel = "LEVEL",
        description =
            "Access level. reader: read-only. editor (default): can also change zones."
                + " owner: can also manage DNSSEC signing, primary servers and keys, and read secrets.")
    private AccessLevel accessLevel = AccessLevel.editor;

    @Option(
        names = "--zone",
        paramLabel = "ZONE",
        split = ",",
        description =
            "Restrict the key to this zone and the zones below"
                + " it; may be repeated. Default: all zones.")
    private List<String> zones = new ArrayList<>();

    @Mixin private ViewOption view = new ViewOption();

    @Option(
        names = "--include-private",
        description =
            "Also allow the private zones within the key's restrictions, and not only those that --zone names exactly.")
    private boolean includePrivate;

    @Option(
        names = "--manage-cluster",
        description =
            "With --level owner: also allow the operations on nodes, certificates, private keys and backup recipients.")
    private boolean manageCluster;

    @Option(
        names = "--name",
        paramLabel = "NAME",
        split = ",",
        description =
            "Restrict the key to records with this owner name. If a single"
                + " --zone is given, the name may be relative to it.")
    private List<String> names = new ArrayList<>();

    @Option(
        names = "--below",
        paramLabel = "NAME",
        split = ",",
        description = "Restrict the key to records at or below this name.")
    private List<String> trees = new ArrayList<>();

    @Option(
        names = "--type",
        paramLabel = "TYPE",
        split = ",",
        description = "Restrict the key to records of this type.")
    private List<String> types = new ArrayList<>();

    @Option(
        names = "--acme",
        paramLabel = "NAME",
        split = ",",
        description =
            "Restrict the key to the _acme-challenge TXT records of this name, for ACME dns-01"
                + " and dns-account-01 validation of the name and its wildcard.")
    private List<String> acmeNames = new ArrayList<>();

    @Option(
        names = "--dyndns",
        paramLabel = "NAME",
        split = ",",
        description =
            "Restrict the key to the A and AAAA records of this name, for a DynDNS client.")
    private List<String> dynDnsNames = new ArrayList<>();

    @Option(
        names = "--valid",
        paramLabel = "TIME",
        converter = DurationConverter.class,
        description = "How long the key is valid, such as 90d. Default: until it is revoked.")
    private @Nullable Duration valid;

    @Override
    protected void checkArguments() {
      int limits =
          names.size() + trees.size() + types.size() + acmeNames.size() + dynDnsNames.size();
      if (Stream.of(acmeNames, dynDnsNames)
          .anyMatch(some -> !some.isEmpty() && some.size() < limits)) {
        throw CommandFailure.usage(
            "--acme and --dyndns cannot be used together or with --name,"
                + " --below or --type; create a separate key for each purpose");
      }
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var origins = zones.stream().map(view::zone).toList();
      var key =
          ApiKey.newBuilder()
              .setName(name)
              .setLevel(AdminPolicy.Level.valueOf(accessLevel.name().toUpperCase(Locale.ROOT)))
              .addAllZones(view.zones(zones))
              .setIncludePrivate(includePrivate)
              .addAllTypes(types)
              .setManageCluster(manageCluster)
              .setExpiresMillis(valid == null ? 0 : Instant.now().plus(valid).toEpochMilli());
      names.forEach(each -> key.addNames(NameArguments.within(each, origins)));
      trees.forEach(each -> key.addTrees(NameArguments.within(each, origins)));
      dynDnsNames.forEach(
          each -> key.addNames(NameArguments.within(each, origins)).addTypes("A").addTypes("AAAA"));
      for (var each : acmeNames) {
        var host =
            NameArguments.within(each, origins).replaceFirst("(?i)^(\\*|_acme-challenge)\\.", "");
        key.addNames(CHALLENGE + host).addTypes("TXT");
      }
      var made = session.cluster().callOnce(admin -> admin.createApiKey(key.build()));
      session.show(COLUMNS, made);
      if (made.getUrl().isEmpty() && dynDnsNames.isEmpty()) {
        session.warn(
            "the key works only on nodes with api.enabled: true, and the"
                + " contacted node does not have the API enabled");
      }
      return ExitCode.DONE;
    }
  }
}
