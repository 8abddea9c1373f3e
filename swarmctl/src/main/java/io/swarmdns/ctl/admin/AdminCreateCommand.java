package io.swarmdns.ctl.admin;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.connect.AdminIdentityFile;
import io.swarmdns.ctl.connect.Pkcs10Request;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.CreateAdminReply;
import io.swarmdns.proto.CreateAdminRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl admin create`: the key is made here, and never leaves this machine.
@Command(
    name = "create",
    description = "Creates an administrator, and writes the identity file for swarmctl -i.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "The file holds a private key: nobody else can read it, and nobody else has it.",
      "",
      "Examples:",
      "  swarmctl admin create alice --level owner",
      "  swarmctl admin create deploy --zone example.org --out deploy.pem"
    })
final class AdminCreateCommand extends SwarmCommand {
  /// What an administrator may do.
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

  @Parameters(paramLabel = "NAME", description = "Stands in the history of zones.")
  private String name = "";

  @Option(
      names = "--level",
      paramLabel = "LEVEL",
      defaultValue = "editor",
      description = {
        "reader: sees everything but secrets; editor: and edits zones (default);",
        "owner: and nodes, tokens, administrators."
      })
  private AccessLevel accessLevel = AccessLevel.editor;

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "An editor's zones: this and all below it; several times. Default: every zone.")
  private List<String> zones = new ArrayList<>();

  @Option(names = "--out", paramLabel = "FILE", description = "Default: NAME.pem.")
  private @Nullable Path out;

  @Override
  protected void checkArguments() {
    if (!zones.isEmpty() && accessLevel != AccessLevel.editor) {
      throw CommandFailure.usage("--zone is for editors");
    }
    if (out == null && !name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
      throw CommandFailure.usage("'" + name + "' is no file's name; say which with --out");
    }
    if (Files.exists(file())) {
      throw CommandFailure.failed(file() + ": exists already; name another file with --out");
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
            .addAllZones(zones.stream().map(ZoneOrigins::absolute).toList())
            .setSigningRequest(ByteString.copyFrom(Pkcs10Request.of(keys, name)))
            .build();
    CreateAdminReply reply = session.cluster().callOnce(admin -> admin.createAdmin(request));
    AdminIdentityFile.write(file(), keys.getPrivate(), validateChain(reply, keys));
    if (session.isJson()) {
      session.json().object().field("name", name).field("file", file()).endObject().end();
    } else {
      session.print(name + " is an administrator by " + file());
    }
    return ExitCode.DONE;
  }

  /// What comes back must be for our key, and end with the swarm's root.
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
          "the node sent no certificate for this key; revoke it with: swarmctl admin revoke "
              + name);
    }
    return certificates;
  }
}
