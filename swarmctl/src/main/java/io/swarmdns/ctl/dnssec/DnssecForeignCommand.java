package io.swarmdns.ctl.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ForeignKeysChange;
import io.swarmdns.proto.ZoneKeyInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.text.TextFiles;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "foreign",
    description =
        "Manages the DNSKEY records of other operators"
            + " that sign the same zone (multi-signer).",
    footer = {
      "",
      "In multi-signer DNSSEC (RFC 8901, model 2), each operator signs the"
          + " zone with its own keys and publishes the DNSKEY records of all"
          + " operators, so resolvers can validate answers from any of them."
          + " The parent zone has a DS record for each operator.",
      "",
      "Examples:",
      "  dig @ns.other.example example.org DNSKEY > keys",
      "  swarmctl dnssec foreign add example.org keys",
      "  swarmctl dnssec foreign list example.org"
    })
public final class DnssecForeignCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(
        method("add"), method("list"), method("remove"), method("confirm"), method("servers"));
  }

  @Command(
      name = "add",
      description = "Publishes another operator's DNSKEY records alongside the zone's own.",
      footer = {
        "",
        "Add all of the other operator's keys, both ZSKs and KSKs. The other"
            + " operator must also publish your keys, which you can get with"
            + " swarmctl dnssec keys ZONE -o json or with dig ZONE DNSKEY."
            + " If the input includes this cluster's own keys, they are skipped and listed.",
        "",
        "Examples:",
        "  swarmctl dnssec foreign add example.org Kexample.org.+013+12345.key",
        "  swarmctl dnssec foreign add example.org \"example.org. IN DNSKEY 257 3 13 mdsswUyr...\""
      })
  void add(@Mixin ForeignKeyArguments keys) throws InterruptedException, IOException {
    var change =
        ForeignKeysChange.newBuilder().setOrigin(keys.zone.id()).addAllAdd(keys.data()).build();
    DnssecStatusView.show(
        session, session.cluster().call(admin -> admin.changeForeignKeys(change)));
  }

  @Command(
      name = "list",
      description = "Lists the DNSKEY records of other operators that a zone publishes.",
      footer = {"", "Example:", "  swarmctl dnssec foreign list example.org"})
  void list(@Mixin ZoneArgument zone) throws InterruptedException {
    var columns =
        Columns.<ZoneKeyInfo>none()
            .with("TAG", "tag", ZoneKeyInfo::getTag)
            .with("ALGORITHM", "algorithm", ZoneKeyInfo::getAlgorithm)
            .with("DNSKEY", "dnskey", ZoneKeyInfo::getDnskey)
            .withDetail("DS", "ds", ZoneKeyInfo::getDs);
    var request = zone.request();
    var signing = session.cluster().call(admin -> admin.getSigning(request));
    session.list(
        columns,
        "keys",
        "the zone publishes no keys of other operators",
        signing.getForeignKeysList());
  }

  @Command(
      name = "remove",
      description = "Removes another operator's DNSKEY records from a zone immediately.",
      footer = {
        "",
        "Specify the keys by key tag, or as for swarmctl dnssec foreign add.",
        "",
        "The command does not wait for resolver caches. Before you run it, the"
            + " other operator must have stopped serving the zone, or stopped"
            + " signing with these keys, for at least the longest TTL in the zone"
            + " and the TTL of the zone's NS records in the parent zone.",
        "",
        "Examples:",
        "  swarmctl dnssec foreign remove example.org 12345",
        "  swarmctl dnssec foreign remove example.org Kexample.org.+013+12345.key"
      })
  void remove(@Mixin ForeignKeyArguments keys) throws InterruptedException, IOException {
    boolean areTags = keys.words().stream().allMatch(word -> word.matches("\\d{1,5}"));
    var change =
        ForeignKeysChange.newBuilder()
            .setOrigin(keys.zone.id())
            .addAllRemove(areTags ? keysByTag(session, keys) : keys.data())
            .build();
    DnssecStatusView.show(
        session, session.cluster().call(admin -> admin.changeForeignKeys(change)));
    session.warn(
        "cached signatures made with the removed keys can no longer be"
            + " validated; add the keys again if the other operator served"
            + " such signatures within the zone's longest TTL");
  }

  @Command(
      name = "confirm",
      description = "Confirms that the other operators publish the zone's new key.",
      footer = {
        "",
        "In a multi-signer zone, a new ZSK or CSK does not sign the zone until the other"
            + " operators publish it. Run this command when all their name servers do."
            + " The key then waits for the DNSKEY TTL of this cluster's policy. If the other"
            + " operators use a longer TTL, wait for the difference before you confirm.",
        "",
        "Example:",
        "  swarmctl dnssec foreign confirm example.org"
      })
  void confirm(@Mixin ZoneArgument zone) throws InterruptedException {
    var change =
        ForeignKeysChange.newBuilder()
            .setOrigin(zone.request().getOrigin())
            .setConfirm(true)
            .build();
    DnssecStatusView.show(
        session, session.cluster().call(admin -> admin.changeForeignKeys(change)));
  }

  @Command(
      name = "servers",
      description = "Sets the other operators' name servers, which are queried for new keys.",
      footer = {
        "",
        "During a rollover, the cluster queries these servers over TCP until all of them"
            + " publish the new key, so swarmctl dnssec foreign confirm is unnecessary."
            + " Without addresses, the command removes the servers.",
        "",
        "Example:",
        "  swarmctl dnssec foreign servers example.org 192.0.2.53 2001:db8::53"
      })
  void servers(
      @Mixin ZoneArgument zone,
      @Parameters(
              index = "1..*",
              arity = "0..*",
              paramLabel = "ADDRESS",
              description = "IP addresses, each with an optional port.")
          @Nullable List<String> addresses)
      throws InterruptedException {
    var change =
        ForeignKeysChange.newBuilder()
            .setOrigin(zone.id())
            .setSetServers(true)
            .addAllServers(addresses == null ? List.of() : addresses)
            .build();
    var signing = session.cluster().call(admin -> admin.changeForeignKeys(change));
    DnssecStatusView.show(session, signing);
  }

  private static List<ByteString> keysByTag(CommandSession session, ForeignKeyArguments keys)
      throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(keys.zone.id()).build();
    var shown = session.cluster().call(admin -> admin.getSigning(request)).getForeignKeysList();
    var found = new ArrayList<ByteString>();
    for (var tag : keys.words()) {
      var key =
          shown.stream()
              .filter(each -> each.getTag() == Integer.parseInt(tag))
              .findFirst()
              .orElseThrow(() ->
                  CommandFailure.refused(
                      "the zone publishes no key of another operator with tag " + tag));
      found.addAll(DnskeyParser.read(keys.origin(), key.getDnskey()));
    }
    return found;
  }

  /// The arguments that specify a zone and the keys of another operator.
  static final class ForeignKeyArguments {
    @Mixin private ZoneArgument zone = new ZoneArgument();

    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "KEY",
        description = "K*.key files, files with dig output, or DNSKEY records in quotes.")
    private List<String> keys = new ArrayList<>();

    String origin() {
      return ZoneOrigins.origin(zone.id());
    }

    List<String> words() {
      return keys;
    }

    /// Returns the RDATA of the specified DNSKEY records.
    List<ByteString> data() throws IOException {
      var found = new ArrayList<ByteString>();
      for (var key : keys) {
        found.addAll(DnskeyParser.read(origin(), text(key)));
      }
      return found;
    }

    private static String text(String key) throws IOException {
      try {
        var file = Path.of(key);
        if (Files.exists(file)) {
          return TextFiles.read(file);
        }
      } catch (InvalidPathException e) {
        return key;
      }
      if (key.matches("\\S+")) {
        throw CommandFailure.usage(
            key + ": no such file; to give a DNSKEY record directly, enclose it in quotes");
      }
      return key;
    }
  }
}
