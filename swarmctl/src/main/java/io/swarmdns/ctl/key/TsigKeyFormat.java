package io.swarmdns.ctl.key;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.proto.SharedKeyInfo;
import io.swarmdns.system.ShellCommand;
import java.util.Base64;
import picocli.CommandLine.Option;

/// The output formats of a TSIG key, named after the programs that read them.
public enum TsigKeyFormat {
  bind(
      """
      key "%1$s" {
      \talgorithm %2$s;
      \tsecret "%3$s";
      };\
      """),
  knot(
      """
      key:
        - id: %1$s
          algorithm: %2$s
          secret: %3$s\
      """),
  nsd(
      """
      key:
      \tname: "%1$s"
      \talgorithm: %2$s
      \tsecret: "%3$s"\
      """),
  pdns("pdnsutil import-tsig-key %1$s %2$s '%3$s'"),
  dig("%2$s:%1$s:%3$s");

  private final String text;

  TsigKeyFormat(String text) {
    this.text = text;
  }

  /// The `--format` option.
  static final class FormatOption {
    @Option(
        names = "--format",
        paramLabel = "PROGRAM",
        defaultValue = "bind",
        description = {
          "The program whose syntax to print: ${COMPLETION-CANDIDATES}.",
          "Default: ${DEFAULT-VALUE}. The dig format is for dig -y and kdig -y."
        })
    private TsigKeyFormat format = bind;

    /// Prints a key with its secret.
    void show(CommandSession session, SharedKeyInfo key) {
      session.printJson(json ->
          json.field("name", key.getName())
              .field("algorithm", key.getAlgorithm())
              .field("secret", base64(key.getSecret())));
      session.print(format.of(key));
    }
  }

  private static String base64(ByteString secret) {
    return Base64.getEncoder().encodeToString(secret.toByteArray());
  }

  /// Formats a key, including its secret.
  public String of(SharedKeyInfo key) {
    var name = key.getName().replaceFirst("\\.$", "");
    return text.formatted(
        this == pdns ? ShellCommand.word(name) : name, key.getAlgorithm(), base64(key.getSecret()));
  }
}
