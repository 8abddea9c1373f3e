package io.swarmdns.ctl.grant;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.IncludePrivateOption;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.NameArguments;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.ListGrantsRequest;
import io.swarmdns.proto.RemoveGrantsRequest;
import io.swarmdns.proto.RightRequest;
import io.swarmdns.system.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl grant`, `grants`, `revoke` and `may`: the ACL for private zones, zone transfers,
/// NOTIFY and UPDATE.
public final class GrantCommands {
  private GrantCommands() {}

  @Command(
      name = "grant",
      description = {
        "Adds an ACL entry that allows queries, zone transfers, NOTIFY or dynamic updates."
      },
      footer = {
        "",
        "A request is allowed if it matches at least one grant and no"
            + " exception (--except). A grant with both --key and --from matches"
            + " only if both conditions hold. Each grant gets a number, which"
            + " swarmctl grants shows and swarmctl revoke takes.",
        "",
        "Without --view, an entry applies only to the default view. A grant covers a private zone"
            + " only if it names exactly that zone or has --include-private; an exception always does.",
        "",
        "An update grant covers all records of its zones, unless you restrict"
            + " it to certain names or types. A grant that is restricted to names"
            + " covers NS, SOA, DNAME, RRSIG, NSEC, NSEC3 and NSEC3PARAM records"
            + " only if --type lists them; --type ANY covers all types.",
        "",
        "Examples:",
        "  swarmctl grant query corp.example --from 10.0.0.0/8",
        "  swarmctl grant transfer example.org --key transfer.example.org",
        "  swarmctl grant transfer --all-zones --view office --key office",
        "  swarmctl grant transfer --all-zones --from 192.0.2.0/24 --from 2001:db8::/32",
        "  swarmctl grant transfer secret.example.org --except",
        "  swarmctl grant update example.org --key acme --name _acme-challenge.www --type TXT",
        "  swarmctl grant update example.org --key dhcp --below dyn --type A,AAAA,DHCID",
        "  swarmctl grant update example.org --self"
      })
  public static final class AddGrant extends SwarmCommand {
    @Parameters(
        index = "0",
        paramLabel = "query|transfer|notify|update",
        description =
            "Operation to allow. query: queries of private zones (BIND: allow-query)."
                + " transfer: AXFR and IXFR from this cluster (BIND:"
                + " allow-transfer). notify: NOTIFY to this cluster (BIND: allow-notify)."
                + " update: dynamic updates, RFC 2136 (BIND: allow-update, update-policy).")
    private GrantVerb verb = GrantVerb.transfer;

    @Parameters(
        index = "1..*",
        arity = "0..*",
        paramLabel = "ZONE",
        description = "Zones to which the grant applies, including all zones below them.")
    private List<String> zones = new ArrayList<>();

    @Option(
        names = "--all-zones",
        description = "Apply the grant to all zones, including zones created later.")
    private boolean allZones;

    @Mixin private ViewOption view = new ViewOption();

    @Mixin private IncludePrivateOption includePrivate = new IncludePrivateOption();

    @Option(
        names = "--key",
        paramLabel = "NAME",
        description =
            "Match requests signed with this TSIG key; repeat to accept any of several keys.")
    private List<String> keys = new ArrayList<>();

    @Option(
        names = "--from",
        paramLabel = "NETWORK",
        description =
            "Match requests from this address or network, such as"
                + " 192.0.2.0/24; repeat to accept any of several.")
    private List<String> networks = new ArrayList<>();

    @Option(
        names = "--anybody",
        description =
            "Match all requests, signed or not, from any"
                + " address. Use it instead of --key and --from.")
    private boolean anybody;

    @Option(
        names = "--except",
        description =
            "Add an exception: deny matching requests, even if another grant allows them.")
    private boolean except;

    @Mixin private UpdateGrantOptions records = new UpdateGrantOptions();

    @Override
    protected void checkArguments() {
      records.check(verb);
      if (zones.isEmpty() != allZones) {
        throw CommandFailure.usage("specify either one or more zones, or --all-zones");
      }
      boolean isForAll = keys.isEmpty() && networks.isEmpty();
      if (isForAll && !anybody && !except && !records.usesKeyName()) {
        throw CommandFailure.usage("specify who is allowed, with --key, --from or --anybody");
      }
      if (anybody && !isForAll) {
        throw CommandFailure.usage("--anybody cannot be used with --key or --from");
      }
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var origins = view.zones(zones);
      var request =
          Grant.newBuilder()
              .addVerbs(verb.verb())
              .addAllZones(origins)
              .addAllKeys(keys.stream().map(ZoneOrigins::absolute).toList())
              .addAllNetworks(networks)
              .setIncludePrivate(includePrivate.isGiven())
              .setException(except);
      records.add(request, origins);
      var made = session.cluster().call(admin -> admin.addGrant(request.build()));
      session.show(ListGrants.COLUMNS, made);
      session.warn(made.getAdvice());
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "grants",
      description = "Lists the ACL for private zones, zone transfers, NOTIFY and dynamic updates.",
      footer = {
        "",
        "A transfer or update that matches no grant is denied. A NOTIFY"
            + " is accepted from the zone's primary servers without a grant."
            + " ALLOW is yes for a grant and no for an exception. An entry without a number comes from"
            + " zone metadata, such as ALLOW-AXFR-FROM. It applies to exactly that zone, and is changed through the HTTP API.",
        "",
        "Example:",
        "  swarmctl grants"
      })
  public static final class ListGrants extends SwarmCommand {
    static final Columns<GrantInfo> COLUMNS =
        Columns.<GrantInfo>none()
            .with("NUMBER", "number", grant -> grant.getNumber() == 0 ? null : grant.getNumber())
            .with("ALLOW", "may", grant -> !grant.getGrant().getException())
            .with(
                "OPERATIONS",
                "verbs",
                grant -> grant.getGrant().getVerbsList().stream().map(Cells::enumText).toList())
            .withTableOnly("ZONES", grant -> zones(grant.getGrant()))
            .withTableOnly("KEYS", grant -> keys(grant.getGrant()))
            .withTableOnly("FROM", grant -> orAll(grant.getGrant().getNetworksList(), "anywhere"))
            .withDetail("ZONES", "zones", grant -> List.copyOf(grant.getGrant().getZonesList()))
            .withDetail("KEYS", "keys", grant -> List.copyOf(grant.getGrant().getKeysList()))
            .withDetail(
                "FROM", "networks", grant -> List.copyOf(grant.getGrant().getNetworksList()))
            .withTableOnly("NAMES", grant -> names(grant.getGrant()))
            .withTableOnly("TYPES", grant -> types(grant.getGrant()))
            .withDetail("NAMES", "names", grant -> List.copyOf(grant.getGrant().getNamesList()))
            .withDetail("SUBTREES", "below", grant -> List.copyOf(grant.getGrant().getTreesList()))
            .withDetail("KEY NAME", "self", grant -> orNull(grant.getGrant().getKeyName()))
            .withDetail("KEY SUBTREE", "self_below", grant -> orNull(grant.getGrant().getKeyTree()))
            .withDetail("TYPES", "types", grant -> List.copyOf(grant.getGrant().getTypesList()))
            .withDetail(
                "PRIVATE ZONES",
                "include_private",
                grant -> orNull(grant.getGrant().getIncludePrivate()))
            .withDetail("CREATED", "created", g -> Cells.time(g.getGrant().getCreatedMillis()));

    /// Returns null for false, so that the detail view omits unset options.
    private static @Nullable Boolean orNull(boolean isSo) {
      return isSo ? true : null;
    }

    private static String zones(Grant grant) {
      return orAll(grant.getZonesList(), "all")
          + (grant.getIncludePrivate() ? " (also private)" : "");
    }

    private static String keys(Grant grant) {
      boolean isByKey = grant.getKeyName() || grant.getKeyTree();
      return orAll(grant.getKeysList(), isByKey ? "any" : "any or none");
    }

    private static String names(Grant grant) {
      var names = new ArrayList<String>(grant.getNamesList());
      grant.getTreesList().forEach(name -> names.add(name + " and below"));
      if (grant.getKeyName()) {
        names.add("the key's own");
      }
      if (grant.getKeyTree()) {
        names.add("the key's own and below");
      }
      return orAll(names, "all");
    }

    private static String types(Grant grant) {
      boolean isForAll = grant.getException() || names(grant).equals("all");
      return orAll(grant.getTypesList(), isForAll ? "all" : "all but NS, SOA...");
    }

    private static String orAll(List<String> conditions, String all) {
      return conditions.isEmpty() ? all : Cells.abbreviate(conditions);
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request = ListGrantsRequest.getDefaultInstance();
      var reply = session.cluster().call(admin -> admin.listGrants(request));
      session.list(
          COLUMNS,
          "grants",
          "no grants: all zone transfers and dynamic updates are denied",
          Stream.concat(reply.getGrantsList().stream(), reply.getMetadataGrantsList().stream())
              .toList());
      if (reply.getMetadataGrantsOmitted() > 0) {
        session.warn(
            Plural.of(
                    reply.getMetadataGrantsOmitted(),
                    "more entry from zone metadata is",
                    "more entries from zone metadata are")
                + " not shown; test a zone with swarmctl may");
      }
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "revoke",
      description =
          "Removes grants and exceptions from the ACL. If one"
              + " number is invalid, none is removed.",
      footer = {"", "Example:", "  swarmctl revoke 3 4"})
  public static final class Revoke extends SwarmCommand {
    @Parameters(
        arity = "1..*",
        paramLabel = "NUMBER",
        description = "Grant numbers, as shown by swarmctl grants.")
    private List<Integer> numbers = new ArrayList<>();

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request = RemoveGrantsRequest.newBuilder().addAllNumbers(numbers).build();
      session.cluster().callOnce(admin -> admin.removeGrants(request));
      session.done(
          "revoked: " + numbers.stream().map(String::valueOf).collect(Collectors.joining(", ")));
      return ExitCode.DONE;
    }
  }

  /// `swarmctl may`: tests a request against the ACL. The arguments are ordered like a question, as
  /// in `may 192.0.2.53 transfer example.org`.
  @Command(
      name = "may",
      description =
          "Tests whether the ACL allows a query, transfer, NOTIFY or update, and explains why.",
      footer = {
        "",
        "The command sends no DNS request and changes nothing. The exit code is 0"
            + " if the request would be allowed, and 3 if it would be denied."
            + " Without --view, the address and the key select the view.",
        "",
        "Examples:",
        "  swarmctl may 192.0.2.53 transfer example.org",
        "  swarmctl may 192.0.2.53 transfer example.org --key transfer.example.org",
        "  swarmctl may 192.0.2.9 update _acme-challenge.www.example.org TXT --key acme"
      })
  public static final class May extends SwarmCommand {
    @Parameters(
        index = "0",
        paramLabel = "ADDRESS",
        description = "Source IP address of the request.")
    private String address = "";

    @Parameters(
        index = "1",
        paramLabel = "query|transfer|notify|update",
        description = "Operation to test: query, transfer (AXFR, IXFR), notify or update.")
    private GrantVerb verb = GrantVerb.transfer;

    @Parameters(
        index = "2",
        paramLabel = "ZONE|NAME",
        description = "Zone name; for update, the fully qualified owner name of the records.")
    private String name = "";

    @Parameters(
        index = "3",
        arity = "0..1",
        paramLabel = "TYPE",
        description = "For update: the record type; ANY tests all types.")
    private String type = "";

    @Option(
        names = "--key",
        paramLabel = "NAME",
        description = "TSIG key that signs the request. Default: unsigned.")
    private String key = "";

    @Option(
        names = "--zone",
        paramLabel = "ZONE",
        description =
            "For update: the zone that the request names. Default: the closest zone above NAME.")
    private String zone = "";

    @Mixin private ViewOption view = new ViewOption();

    @Override
    protected void checkArguments() {
      if (!zone.isEmpty() && verb != GrantVerb.update) {
        throw CommandFailure.usage("--zone can be used only with update");
      }
      if (!type.isEmpty() && verb != GrantVerb.update) {
        throw CommandFailure.usage(
            "TYPE can be used only with update; query, transfer and notify apply to whole zones");
      }
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request =
          RightRequest.newBuilder()
              .setAddress(address)
              .setVerb(verb.verb())
              .setKey(key.isEmpty() ? "" : ZoneOrigins.absolute(key))
              .setType(type);
      if (verb == GrantVerb.update) {
        request.setName(view.zone(name)).setZone(zone.isEmpty() ? "" : view.zone(zone));
      } else {
        request.setZone(view.zone(name));
      }
      var decision = session.cluster().call(admin -> admin.decideRight(request.build()));
      session.printJson(json ->
          json.field("allowed", decision.getAllowed())
              .field("why", decision.getWhy())
              .field("almost", List.copyOf(decision.getAlmostList())));
      session.print((decision.getAllowed() ? "yes: " : "no: ") + Printable.of(decision.getWhy()));
      decision.getAlmostList().forEach(grant -> session.print("  " + Printable.of(grant)));
      return decision.getAllowed() ? ExitCode.DONE : ExitCode.REFUSED;
    }
  }

  /// The operations that a grant can allow, spelled as on the command line.
  enum GrantVerb {
    query(Grant.Verb.QUERY),
    transfer(Grant.Verb.TRANSFER),
    notify(Grant.Verb.NOTIFY),
    update(Grant.Verb.UPDATE);

    private final Grant.Verb verb;

    GrantVerb(Grant.Verb verb) {
      this.verb = verb;
    }

    Grant.Verb verb() {
      return verb;
    }
  }

  /// The options that restrict an update grant to certain names and types.
  static final class UpdateGrantOptions {
    @Option(
        names = "--name",
        paramLabel = "NAME",
        description =
            "Update grants: allow only this owner name; may be repeated. If the"
                + " grant has a single zone, the name may be relative to it.")
    private List<String> names = new ArrayList<>();

    @Option(
        names = "--below",
        paramLabel = "NAME",
        description = "Update grants: allow this name and all names below it (BIND: subdomain).")
    private List<String> trees = new ArrayList<>();

    @Option(
        names = "--self",
        description =
            "Update grants: allow the name that equals the name"
                + " of the request's TSIG key (BIND: self).")
    private boolean self;

    @Option(
        names = "--self-below",
        description =
            "Update grants: allow the name of the request's TSIG"
                + " key and all names below it (BIND: selfsub).")
    private boolean selfBelow;

    @Option(
        names = "--type",
        paramLabel = "TYPE",
        split = ",",
        description =
            "Update grants: allow only this record type, such as"
                + " TXT. Separate several types with commas.")
    private List<String> types = new ArrayList<>();

    /// Whether the names that may be updated are derived from the name of the request's TSIG key.
    /// If so, `--key` is optional.
    boolean usesKeyName() {
      return self || selfBelow;
    }

    void check(GrantVerb verb) {
      boolean areThere =
          usesKeyName() || Stream.of(names, trees, types).anyMatch(each -> !each.isEmpty());
      if (areThere && verb != GrantVerb.update) {
        throw CommandFailure.usage(
            "--name, --below, --self, --self-below and --type can be used only with update");
      }
      if (usesKeyName() && !(names.isEmpty() && trees.isEmpty())) {
        throw CommandFailure.usage(
            "--self and --self-below cannot be used with --name or"
                + " --below; create two grants, or use --key instead");
      }
    }

    /// @param zones the absolute names of the grant's zones
    void add(Grant.Builder grant, List<String> zones) {
      grant
          .addAllNames(names.stream().map(name -> NameArguments.within(name, zones)).toList())
          .addAllTrees(trees.stream().map(name -> NameArguments.within(name, zones)).toList())
          .setKeyName(self)
          .setKeyTree(selfBelow)
          .addAllTypes(types);
    }
  }
}
