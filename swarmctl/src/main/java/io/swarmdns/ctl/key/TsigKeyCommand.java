package io.swarmdns.ctl.key;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.syntax.ParseError;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.HmacMd5Setting;
import io.swarmdns.proto.KeyRequest;
import io.swarmdns.proto.ListKeysRequest;
import io.swarmdns.proto.PutKeysReply.Outcome;
import io.swarmdns.proto.PutKeysRequest;
import io.swarmdns.proto.SharedKeyInfo;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `swarmctl key` commands, which manage the TSIG keys that authenticate requests to and from
/// other servers.
@Command(
    name = "key",
    description = "Manages the TSIG keys that the cluster shares with other servers and programs.",
    footer = {
      "",
      "A key alone gives no access. To allow transfers or"
          + " updates with a key, see swarmctl grant.",
      "",
      "Examples:",
      "  swarmctl key create transfer.example.org",
      "  swarmctl key import /etc/bind/named.conf.keys"
    })
public final class TsigKeyCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(
        Create.class,
        Import.class,
        method("list"),
        method("show"),
        Delete.class,
        method("hmacMd5"));
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the TSIG keys and where they are used. Secrets are not shown.",
      footer = {"", "Example:", "  swarmctl key list"})
  void list() throws InterruptedException {
    var columns =
        Columns.<SharedKeyInfo>none()
            .with("NAME", "name", SharedKeyInfo::getName)
            .with("ALGORITHM", "algorithm", SharedKeyInfo::getAlgorithm)
            .with("CREATED", "created", key -> Cells.time(key.getCreatedMillis()))
            .with("USED BY", "uses", key -> List.copyOf(key.getUsesList()));
    var request = ListKeysRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listKeys(request));
    session.list(columns, "keys", "no TSIG keys", reply.getKeysList());
    reply.getKeysList().forEach(key -> warnIfObsolete(session, key));
  }

  private static void warnIfObsolete(CommandSession session, SharedKeyInfo key) {
    if (key.getAlgorithm().equals("hmac-md5")) {
      session.warn(
          "TSIG key "
              + key.getName()
              + " uses hmac-md5, which is obsolete (RFC 8945); replace it with an hmac-sha256 key");
    }
  }

  @Command(
      name = "show",
      description =
          "Prints a TSIG key with its secret. The access is recorded; see swarmctl audit.",
      footer = {"", "Example:", "  swarmctl key show transfer.example.org --format nsd"})
  void show(
      @Parameters(
              paramLabel = "NAME",
              description = "The key's name, as shown by swarmctl key list.")
          String name,
      @Mixin TsigKeyFormat.FormatOption format)
      throws InterruptedException {
    var request = KeyRequest.newBuilder().setName(ZoneOrigins.absolute(name)).build();
    format.show(session, session.cluster().call(admin -> admin.showKey(request)));
  }

  @Command(
      name = "hmac-md5",
      description = "Allows or denies TSIG keys with the obsolete algorithm hmac-md5.",
      footer = {
        "",
        "RFC 8945 advises against hmac-md5, so such keys are denied by default. Allow them only for"
            + " programs that support nothing else. The setting applies to the whole cluster.",
        "",
        "Example:",
        "  swarmctl key hmac-md5 allow"
      })
  void hmacMd5(
      @Parameters(
              arity = "0..1",
              paramLabel = "allow|deny",
              description = "Omit to show the current setting.")
          @Nullable Md5Choice choice)
      throws InterruptedException {
    boolean isAllowed;
    if (choice == null) {
      var request = ListKeysRequest.getDefaultInstance();
      isAllowed = session.cluster().call(admin -> admin.listKeys(request)).getHmacMd5Allowed();
    } else {
      var request = HmacMd5Setting.newBuilder().setAllowed(choice == Md5Choice.allow).build();
      session.cluster().call(admin -> admin.setHmacMd5(request));
      isAllowed = request.getAllowed();
    }
    session.printJson(json -> json.field("allowed", isAllowed));
    session.print("hmac-md5 keys are " + (isAllowed ? "allowed" : "denied"));
  }

  enum Md5Choice {
    allow,
    deny
  }

  /// `swarmctl key import`. The file is parsed locally, and only the keys are sent to the cluster.
  @Command(
      name = "import",
      description = "Imports the TSIG keys from another server's configuration file.",
      footer = {
        "",
        "Reads BIND key statements (also from tsig-keygen"
            + " and rndc), key sections of Knot DNS and",
        "NSD, and algorithm:name:secret lines as for dig -y."
            + " Everything else, including include statements, is ignored.",
        "An unusable key is reported with its line number,"
            + " and the other keys are still imported.",
        "",
        "Examples:",
        "  named-checkconf -p | swarmctl key import -",
        "  tsig-keygen transfer.example.org | swarmctl key import -",
        "  echo hmac-sha256:transfer.example.org:SECRET | swarmctl key import -"
      })
  static final class Import extends SwarmCommand {

    private static final Columns<SharedKeyInfo> COLUMNS =
        Columns.<SharedKeyInfo>none()
            .with("NAME", "name", SharedKeyInfo::getName)
            .with("ALGORITHM", "algorithm", SharedKeyInfo::getAlgorithm);

    @Parameters(paramLabel = "FILE", description = "The file to read, or - for standard input.")
    private String file = "";

    @Option(
        names = "--replace",
        description =
            "Replace existing keys that have the same names. By default they are left unchanged.")
    private boolean replace;

    @Override
    protected void checkArguments() {
      // The usual error for a missing file would print the secret.
      if (file.matches("(?i)hmac-[^:]+:[^:]+:.+")) {
        throw CommandFailure.usage(
            "FILE is a key, not a file name; pass the key on standard input: echo KEY | swarmctl key import -");
      }
    }

    private TsigKeyFile read() throws IOException {
      return TsigKeyFile.read(StandardInput.text(file));
    }

    private String name() {
      return file.equals(StandardInput.ARGUMENT) ? StandardInput.NAME : file;
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
      var found = read();
      found
          .includes()
          .forEach(other ->
              session.warn(
                  name()
                      + " includes "
                      + other
                      + ", but included files are not read: import that file separately"));
      if (found.keys().isEmpty() && found.errors().isEmpty()) {
        throw CommandFailure.usage(
            "no TSIG keys found in "
                + name()
                + ": see swarmctl key import --help for the supported formats");
      }
      var errors = new ArrayList<>(found.errors());
      var listing = session.listing(COLUMNS, "keys", "no key was imported");
      if (!found.keys().isEmpty()) {
        var outcomes = put(session, found.keys());
        for (int i = 0; i < outcomes.size(); i++) {
          var outcome = outcomes.get(i);
          if (outcome.getRefused().isEmpty()) {
            listing.add(outcome.getKey());
            warnIfObsolete(session, outcome.getKey());
          } else {
            errors.add(found.keys().get(i).error(outcome.getRefused()));
          }
        }
      }
      listing.end();
      session.terminal().out().flush();
      errors.stream()
          .sorted(Comparator.comparingInt(ParseError::line))
          .map(error -> name() + ":" + error.line() + ": " + error.message())
          .forEach(line -> session.terminal().err().println(Printable.of(line)));
      return errors.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }

    private List<Outcome> put(CommandSession session, List<ParsedTsigKey> keys)
        throws InterruptedException {
      var request =
          PutKeysRequest.newBuilder()
              .addAllKeys(keys.stream().map(ParsedTsigKey::request).toList())
              .setReplace(replace)
              .build();
      return session.cluster().call(admin -> admin.putKeys(request)).getOutcomesList();
    }
  }

  @Command(
      name = "create",
      description =
          "Creates a TSIG key and prints it in the configuration syntax of the other server.",
      footer = {
        "",
        "Examples:",
        "  swarmctl key create transfer.example.org",
        "  swarmctl key create transfer.example.org --format knot"
      })
  static final class Create extends SwarmCommand {
    @Parameters(
        paramLabel = "NAME",
        description =
            "The key's name, in the form of a domain name. Both sides must use the same name.")
    private String name = "";

    @Option(
        names = "--algorithm",
        paramLabel = "NAME",
        defaultValue = "hmac-sha256",
        description = "The HMAC algorithm. Default: ${DEFAULT-VALUE}.")
    private String algorithm = "hmac-sha256";

    @Mixin private TsigKeyFormat.FormatOption format = new TsigKeyFormat.FormatOption();

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var key =
          PutKeysRequest.NewKey.newBuilder()
              .setName(ZoneOrigins.absolute(name))
              .setAlgorithm(algorithm);
      var request = PutKeysRequest.newBuilder().addKeys(key).build();
      var made = session.cluster().callOnce(admin -> admin.putKeys(request)).getOutcomes(0);
      if (!made.getRefused().isEmpty()) {
        throw CommandFailure.refused(made.getKey().getName() + ": " + made.getRefused());
      }
      format.show(session, made.getKey());
      warnIfObsolete(session, made.getKey());
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "delete",
      aliases = "rm",
      description = "Deletes a TSIG key. Requests signed with the key are rejected from then on.",
      footer = {"", "Example:", "  swarmctl key delete transfer.example.org"})
  static final class Delete extends SwarmCommand {
    @Parameters(paramLabel = "NAME", description = "The key's name, as shown by swarmctl key list.")
    private String name = "";

    @Option(names = "--force", description = "Delete the key even if it is in use.")
    private boolean force;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var key = ZoneOrigins.absolute(name);
      var request = KeyRequest.newBuilder().setName(key).setForce(force).build();
      session.cluster().call(admin -> admin.deleteKey(request));
      session.done("deleted TSIG key " + key);
      return ExitCode.DONE;
    }
  }
}
