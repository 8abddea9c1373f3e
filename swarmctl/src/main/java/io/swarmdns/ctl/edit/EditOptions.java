package io.swarmdns.ctl.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SerialConverter;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Precondition;
import io.swarmdns.proto.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/// The options shared by all commands that submit an edit.
public final class EditOptions {
  /// The point up to which a command waits after submitting an edit.
  enum WaitLevel {
    committed,
    live
  }

  @Option(
      names = {"-w", "--wait"},
      paramLabel = "LEVEL",
      defaultValue = "committed",
      description = {
        "When to return. committed (default): when a majority of the voters has"
            + " stored the change. live: when every live node serves the change."
      })
  private WaitLevel level = WaitLevel.committed;

  @Option(
      names = "--if-serial",
      paramLabel = "SERIAL",
      converter = SerialConverter.class,
      description = "Apply the change only if the zone still has this SOA serial.")
  private @Nullable Integer ifSerial;

  @Option(
      names = {"-m", "--comment"},
      paramLabel = "TEXT",
      defaultValue = "",
      description = "Comment to record in the zone's history, not on a record.")
  private String comment = "";

  @Option(
      names = "--request-id",
      paramLabel = "ID",
      converter = RequestIdConverter.class,
      description =
          "Retry a change whose outcome is unknown, using the request ID from"
              + " the error message. The change is applied at most once.")
  private @Nullable RequestId requestId;

  @Option(
      names = {"-n", "--dry-run"},
      description = "Show the changes without applying them.")
  private boolean dryRun;

  @Option(
      names = "--strict",
      description =
          "Treat warnings about the input and the records as errors:"
              + " change nothing, and exit with code 3.")
  private boolean strict;

  @Mixin private OverrideOption override = new OverrideOption();

  private boolean hasReportedComment;
  private boolean takesOverride;

  @Spec private @Nullable CommandSpec self;

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  /// Checks these options where a command cannot honour them. `--dry-run`, `--if-serial` and
  /// `--strict` are rejected, because ignoring them would apply an unwanted change. The others
  /// cause only a warning, so that existing scripts keep working.
  ///
  /// @param reason the rest of each message, after the option's name
  /// @return the warnings
  public List<String> checkUnsupported(String reason) {
    if (dryRun) {
      throw CommandFailure.usage("--dry-run " + reason);
    }
    return checkUnsupportedExceptDryRun(reason);
  }

  /// Declares that the command passes [#overrides] to the node, even if it submits no edit.
  public EditOptions takingOverride() {
    takesOverride = true;
    return this;
  }

  /// Like [#checkUnsupported], for a command that has a preview.
  public List<String> checkUnsupportedExceptDryRun(String reason) {
    var parsed = Objects.requireNonNull(command).commandLine().getParseResult();
    var warnings = new ArrayList<String>();
    for (var option : Objects.requireNonNull(self).options()) {
      var name = option.longestName();
      if (parsed.hasMatchedOption(name)
          && !name.equals("--dry-run")
          && !(takesOverride && name.equals("--override"))) {
        if (List.of("--if-serial", "--strict").contains(name)) {
          throw CommandFailure.usage(name + " " + reason);
        }
        warnings.add(name + " is ignored, because it " + reason);
      }
    }
    return warnings;
  }

  /// Reports that `--comment` has no effect. Call this if the command has changed nothing.
  public void reportUnstoredComment(CommandSession session) {
    if (!comment.isEmpty() && !hasReportedComment) {
      hasReportedComment = true;
      session.note(
          "--comment was not stored, because it describes a change in the zone's history and the zone did not change; to comment on a record, use swarmctl record comment");
    }
  }

  public List<String> overrides() {
    return override.guards();
  }

  public boolean dryRun() {
    return dryRun;
  }

  public String comment() {
    return comment;
  }

  public boolean isStrict() {
    return strict;
  }

  /// Enforces `--strict`. Call this after the preview of a change, which prints the node's
  /// warnings.
  ///
  /// @throws CommandFailure if the option was given and the command has printed a warning
  public void enforceStrict(CommandSession session) {
    if (strict && session.warningCount().get() > 0) {
      throw CommandFailure.refused("--strict treats warnings as errors; nothing was changed");
    }
  }

  public Wait level() {
    return level == WaitLevel.live ? Wait.LIVE : Wait.COMMITTED;
  }

  public @Nullable Integer ifSerial() {
    return ifSerial;
  }

  /// Returns the value of `--request-id`, or empty bytes if the option was not given. Without the
  /// option, the edit is new and gets a generated ID.
  public ByteString requestId() {
    return requestId == null ? ByteString.EMPTY : requestId.bytes();
  }

  /// Returns a changeset with these options and no zone edits yet.
  public Changeset.Builder changeset(String origin) {
    var changeset =
        Changeset.newBuilder()
            .setRequestId(requestId())
            .setComment(comment)
            .addAllOverride(override.guards());
    if (ifSerial != null) {
      changeset.addPreconditions(Precondition.newBuilder().setOrigin(origin).setSerialIs(ifSerial));
    }
    return changeset;
  }

  /// Returns the header of a zone import request, filled in from these options.
  public ImportHeader.Builder header(String origin, String fileName) {
    var header =
        ImportHeader.newBuilder()
            .setOrigin(origin)
            .setRequestId(requestId())
            .setWait(level())
            .setComment(comment)
            .setFileName(fileName)
            .setReportWarnings(true)
            .addAllOverride(override.guards());
    if (ifSerial != null) {
      header.setExpectedSerial(ifSerial);
    }
    return header;
  }

  /// Parses a request ID, such as the value of `--request-id`.
  public static final class RequestIdConverter implements ITypeConverter<RequestId> {
    @Override
    public RequestId convert(@Nullable String text) {
      try {
        return RequestId.parse(String.valueOf(text));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(
            "'" + text + "' is not a request ID: expected 32 hexadecimal digits");
      }
    }
  }
}
