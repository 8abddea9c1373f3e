package io.swarmdns.ctl.token;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.typed.DurationConverter;
import io.swarmdns.proto.CreateTokenReply;
import io.swarmdns.proto.CreateTokenRequest;
import io.swarmdns.proto.ListTokensRequest;
import io.swarmdns.proto.RevokeTokenRequest;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.TokenInfo;
import java.lang.reflect.AnnotatedElement;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl token`: creates, lists and revokes join tokens.
@Command(
    name = "token",
    description = "Manages the join tokens with which new nodes enrol in the cluster.",
    footer = {
      "",
      "Examples:",
      "  swarmctl token create --role backup --valid 2h",
      "  swarmctl token list"
    })
public final class TokenCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(Create.class, method("list"), method("revoke"));
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the join tokens. Their secrets are not stored and cannot be shown.",
      footer = {"", "Example:", "  swarmctl token list"})
  void list() throws InterruptedException {
    var columns =
        Columns.<TokenInfo>none()
            .with("ID", "id", TokenInfo::getId)
            .with("ROLE", "role", token -> Cells.enumText(token.getRole()))
            .with("NODE", "node", token -> Cells.orNull(token.getNode()))
            .with("EXPIRES", "expires", token -> Cells.time(token.getExpiresMillis()))
            .with("CREATED BY", "created_by", TokenInfo::getCreatedBy)
            .with("USED BY", "used_by_node", token -> Cells.orNull(token.getUsedByNode()));
    var request = ListTokensRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listTokens(request));
    session.list(columns, "tokens", "no tokens", reply.getTokensList());
  }

  @Command(
      name = "revoke",
      description =
          "Revokes a join token. A node that has already joined with it remains a member.",
      footer = {"", "Example:", "  swarmctl token revoke 5f2c9a"})
  void revoke(
      @Parameters(paramLabel = "ID", description = "Token ID, as shown by swarmctl token list.")
          String id)
      throws InterruptedException {
    var request = RevokeTokenRequest.newBuilder().setId(id).build();
    session.cluster().call(admin -> admin.revokeToken(request));
    session.done("token " + id + " is revoked");
  }

  @Command(
      name = "create",
      description = "Creates a single-use token with which one machine can join the cluster.",
      footer = {
        "",
        "Pass the token to swarmdnsd join on the new machine. The token is shown only"
            + " once. Keep it secret: anyone who has it can add a node to the cluster.",
        "",
        "Examples:",
        "  swarmctl token create",
        "  swarmctl token create --role backup --node ns4 --valid 1d"
      })
  static final class Create extends SwarmCommand {
    /// The roles that a joining node can have.
    enum JoinRole {
      primary(Role.PRIMARY),
      backup(Role.BACKUP),
      witness(Role.WITNESS);

      private final Role role;

      JoinRole(Role role) {
        this.role = role;
      }
    }

    private static final Columns<CreateTokenReply> COLUMNS =
        Columns.<CreateTokenReply>none()
            .with("TOKEN", "token", CreateTokenReply::getToken)
            .with("ID", "id", CreateTokenReply::getId)
            .with("EXPIRES", "expires", reply -> Cells.time(reply.getExpiresMillis()));

    @Option(
        names = "--role",
        paramLabel = "ROLE",
        defaultValue = "primary",
        description = "Role of the new node: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
    private JoinRole role = JoinRole.primary;

    @Option(
        names = "--node",
        paramLabel = "NAME",
        defaultValue = "",
        description = "Name that the new node must have. Default: any name.")
    private String node = "";

    @Option(
        names = "--valid",
        paramLabel = "TIME",
        defaultValue = "1h",
        converter = DurationConverter.class,
        description = "How long the token is valid, at most 7d. Default: ${DEFAULT-VALUE}.")
    private Duration valid = Duration.ofHours(1);

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request =
          CreateTokenRequest.newBuilder()
              .setRole(role.role)
              .setNode(node)
              .setValidSeconds((int) valid.toSeconds())
              .build();
      var reply = session.cluster().callOnce(admin -> admin.createToken(request));
      session.show(COLUMNS, reply);
      session.warn(reply.getWarning());
      return ExitCode.DONE;
    }
  }
}
