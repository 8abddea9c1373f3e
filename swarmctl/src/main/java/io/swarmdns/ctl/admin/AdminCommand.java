package io.swarmdns.ctl.admin;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.connect.AdminIdentityFile;
import io.swarmdns.ctl.edit.TimedChangeReader;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.AdminInfo;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.CreateAdminReply;
import io.swarmdns.proto.CreateAdminRequest;
import io.swarmdns.proto.GetSocketsRequest;
import io.swarmdns.proto.ListAdminsRequest;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.RevokeAdminRequest;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Sockets;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.proto.TimedChangeList;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.system.pki.Pkcs10Request;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl admin`: creates, lists and revokes administrators, and sets the access mode of admin
/// sockets.
@Command(
    name = "admin",
    description =
        "Manages the administrators, which are the users and"
            + " programs that may run swarmctl remotely.",
    footer = {
      "",
      "Examples:",
      "  swarmctl admin create alice --level owner",
      "  swarmctl admin revoke alice"
    })
public final class AdminCommand extends CommandGroup {
  /// The access that the admin sockets of witnesses and backup nodes provide.
  enum SocketAccess {
    guarded("requests made on a witness or backup node can change only that node"),
    open("anyone who can open the admin socket of any node has owner access to the cluster");

    private final String meaning;

    SocketAccess(String meaning) {
      this.meaning = meaning;
    }

    private static SocketAccess of(Sockets sockets) {
      return sockets.getGuarded() ? guarded : open;
    }
  }

  @Override
  public List<AnnotatedElement> commands() {
    return List.of(Create.class, method("list"), Revoke.class, method("sockets"));
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the administrators and their access levels.",
      footer = {"", "Example:", "  swarmctl admin list"})
  void list() throws InterruptedException {
    var columns =
        Columns.<AdminInfo>none()
            .with("NAME", "name", AdminInfo::getName)
            .with("LEVEL", "level", admin -> Cells.enumText(admin.getLevel()))
            .with("CREATED", "created", admin -> Cells.time(admin.getCreatedMillis()))
            .with("ZONES", "zones", admin -> List.copyOf(admin.getZonesList()))
            .withDetail("INCLUDE PRIVATE", "include_private", AdminInfo::getIncludePrivate);
    var request = ListAdminsRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listAdmins(request));
    session.list(columns, "admins", "no administrators", reply.getAdminsList());
  }

  @Command(
      name = "sockets",
      description = {
        "Shows or sets the access that the admin sockets of"
            + " witnesses and backup nodes provide.",
        "Anyone who can open the admin socket of a primary node"
            + " always has owner access to the cluster."
      },
      footer = {"", "Examples:", "  swarmctl admin sockets", "  swarmctl admin sockets guarded"})
  void sockets(
      @Parameters(
              arity = "0..1",
              paramLabel = "guarded",
              description =
                  "Lets requests made on a witness or backup node change only that node. Only a"
                      + " cluster from an earlier version can be in the other mode, open. Without"
                      + " this argument, the current mode is shown.")
          @Nullable SocketAccess next)
      throws InterruptedException {

    if (next != null) {
      var request = Sockets.newBuilder().setGuarded(next == SocketAccess.guarded).build();
      session.cluster().call(admin -> admin.setSockets(request));
      session.done(next + ": " + next.meaning);
      return;
    }
    var request = GetSocketsRequest.getDefaultInstance();
    var now = SocketAccess.of(session.cluster().call(admin -> admin.getSockets(request)));
    session.printJson(json -> json.field("sockets", now.name()));
    session.print(now + ": " + now.meaning);
  }

  /// `swarmctl admin create`: the private key is generated locally and never leaves this machine.
  @Command(
      name = "create",
      description =
          "Creates an administrator and writes the identity file for swarmctl --identity.",
      footer = {
        "",
        "The identity file contains the only copy of the"
            + " administrator's private key, and is readable only by its owner.",
        "",
        "Examples:",
        "  swarmctl admin create alice --level owner",
        "  swarmctl admin create deploy --zone example.org --out deploy.pem"
      })
  static final class Create extends SwarmCommand {
    /// The access levels of an administrator.
    enum AccessLevel {
      reader(AdminPolicy.Level.READER),
      editor(AdminPolicy.Level.EDITOR),
      owner(AdminPolicy.Level.OWNER);

      private final AdminPolicy.Level level;

      AccessLevel(AdminPolicy.Level level) {
        this.level = level;
      }
    }

    private static final int CERTIFICATES_MAX = 10;

    @Parameters(
        paramLabel = "NAME",
        description =
            "Administrator name, which appears as the author in"
                + " zone histories and in the audit log.")
    private String name = "";

    @Option(
        names = "--level",
        paramLabel = "LEVEL",
        defaultValue = "editor",
        description = {
          "Access level. reader: can read everything except secrets. editor"
              + " (default): can also change zones. owner: can also manage"
              + " nodes, tokens, administrators, keys and settings."
        })
    private AccessLevel accessLevel = AccessLevel.editor;

    @Option(
        names = "--zone",
        paramLabel = "ZONE",
        description =
            "Restrict an editor's changes to this zone and the zones"
                + " below it; may be repeated. The editor can still read all other public zones of the default view. Default: all zones.")
    private List<String> zones = new ArrayList<>();

    @Mixin private ViewOption view = new ViewOption();

    @Option(
        names = "--include-private",
        description =
            "Also allow the private zones below the given zones, and not only those that --zone names exactly.")
    private boolean includePrivate;

    @Option(
        names = "--out",
        paramLabel = "FILE",
        description = "Identity file to write. Default: NAME.pem.")
    private @Nullable Path out;

    @Override
    protected void checkArguments() {
      if (!view.zones(zones).isEmpty() && accessLevel != AccessLevel.editor) {
        throw CommandFailure.usage(
            (zones.isEmpty() ? "--view" : "--zone") + " can be used only with --level editor");
      }
      if (out == null && !name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
        throw CommandFailure.usage(
            "'" + name + "' cannot be used as a file name; specify the identity file with --out");
      }
      if (Files.exists(file())) {
        throw CommandFailure.failed(file() + " already exists; choose another file with --out");
      }
    }

    private Path file() {
      return out == null ? Path.of(name + ".pem") : out;
    }

    @Override
    protected ExitCode run(CommandSession session)
        throws InterruptedException, IOException, GeneralSecurityException {
      KeyPair keys = Pkcs10Request.newKeys();
      var request =
          CreateAdminRequest.newBuilder()
              .setName(name)
              .setLevel(accessLevel.level)
              .addAllZones(view.zones(zones))
              .setIncludePrivate(includePrivate)
              .setSigningRequest(ByteString.copyFrom(Pkcs10Request.of(keys)))
              .build();
      CreateAdminReply reply = session.cluster().callOnce(admin -> admin.createAdmin(request));
      AdminIdentityFile.write(file(), keys.getPrivate(), validateChain(reply, keys));
      session.printJson(json -> json.field("name", name).field("file", file()));
      session.print("administrator " + name + " created; the identity file is " + file());
      if (request.getZonesCount() > 0) {
        session.note(
            "%s can change only %s and the zones below, but can read all other public zones of the default view"
                .formatted(name, Cells.abbreviate(request.getZonesList())));
      }
      if (!session.isJson()) {
        session.note(
            "give the file to %s, who can test it with: %s"
                .formatted(
                    name,
                    ShellCommand.of(
                        "swarmctl status",
                        "--server",
                        server(session),
                        "--identity",
                        file().getFileName())));
      }
      return ExitCode.DONE;
    }

    /// Returns the control port of a primary node, or a placeholder if none is known.
    private static String server(CommandSession session) throws InterruptedException {
      try {
        var status =
            session.cluster().call(admin -> admin.getStatus(StatusRequest.getDefaultInstance()));
        for (var node : status.getNodesList()) {
          var host = node.getMetadata().getSwarmHost();
          int port = node.getMetadata().getControlPort();
          if (node.getRole() == Role.PRIMARY
              && node.getLiveness() != NodeStatus.Liveness.SILENT
              && port != 0) {
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
          }
        }
      } catch (CommandFailure _) {
        // The administrator exists by now, so the command must not fail.
      }
      return "HOST:PORT";
    }

    /// Parses the certificate chain that the node returned. The chain must contain at least two
    /// certificates, and the first must certify the locally generated key.
    private List<X509Certificate> validateChain(CreateAdminReply reply, KeyPair keys)
        throws GeneralSecurityException {
      var certificates = new ArrayList<X509Certificate>();
      for (ByteString bytes :
          reply.getCertificateChainList().stream().limit(CERTIFICATES_MAX).toList()) {
        certificates.add(AdminIdentityFile.certificate(bytes.toByteArray()));
      }
      if (certificates.size() < 2
          || !certificates.getFirst().getPublicKey().equals(keys.getPublic())) {
        throw CommandFailure.failed(
            "the node returned no certificate for the new key; revoke the"
                + " unusable administrator with: swarmctl admin revoke "
                + ShellCommand.word(name));
      }
      return certificates;
    }
  }

  @Command(
      name = "revoke",
      description = "Revokes an administrator, so that all nodes reject the identity file.",
      footer = {
        "",
        "The administrator's timed changes stop at their next step.",
        "",
        "Example:",
        "  swarmctl admin revoke alice"
      })
  static final class Revoke extends SwarmCommand {
    @Parameters(
        paramLabel = "NAME",
        description = "Administrator name, as shown by swarmctl admin list.")
    private String name = "";

    @Option(
        names = "--force",
        description = "Revoke the administrator even if no other owner remains.")
    private boolean force;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request = RevokeAdminRequest.newBuilder().setName(name).setForce(force).build();
      session.cluster().call(admin -> admin.revokeAdmin(request));
      session.done("administrator " + name + " is revoked");
      warnOfTimedChanges(session);
      return ExitCode.DONE;
    }

    /// Runs after the revocation, which an unreachable placement group must not delay.
    private void warnOfTimedChanges(CommandSession session) throws InterruptedException {
      TimedChangeList list;
      try {
        list = new TimedChangeReader(session).list("");
      } catch (CommandFailure _) {
        noteUnchecked(session);
        return;
      }
      // An administrator whose name was used before appears as NAME#2.
      var zones =
          list.getChangesList().stream()
              .filter(change -> change.getAuthor().replaceFirst("#\\d+$", "").equals(name))
              .filter(change -> change.getState() != TimedChangeInfo.State.STOPPED)
              .map(TimedChangeInfo::getOrigin)
              .toList();
      if (!zones.isEmpty()) {
        session.warn(
            "%s by %s in %s will stop at the next step; to keep a change, cancel it and make it again yourself; see swarmctl change list"
                .formatted(
                    Plural.of(zones.size(), "timed change"),
                    name,
                    Cells.abbreviate(zones.stream().distinct().toList())));
      }
      if (list.getUnreachableGroupsCount() > 0) {
        noteUnchecked(session);
      }
    }

    private void noteUnchecked(CommandSession session) {
      session.note(
          "not all timed changes could be read, and those by "
              + name
              + " will stop; see swarmctl change list");
    }
  }
}
