package io.swarmdns.ctl.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.SerialConverter;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Precondition;
import io.swarmdns.proto.Wait;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// How an edit is made, whatever it changes.
public final class EditOptions {
  /// Until when a command waits.
  enum WaitLevel {
    committed,
    live
  }

  @Option(
      names = {"-w", "--wait"},
      paramLabel = "LEVEL",
      defaultValue = "committed",
      description = {
        "committed: until it is durable on a majority (default).",
        "live: until every live node answers with it."
      })
  private WaitLevel level = WaitLevel.committed;

  @Option(
      names = "--if-serial",
      paramLabel = "SERIAL",
      converter = SerialConverter.class,
      description = "Only when the zone still has this serial.")
  private @Nullable Integer ifSerial;

  @Option(
      names = {"-m", "--comment"},
      paramLabel = "TEXT",
      defaultValue = "",
      description = "Kept in the zone's history.")
  private String comment = "";

  @Option(
      names = "--request-id",
      paramLabel = "ID",
      converter = RequestIdConverter.class,
      description = "Repeats an edit whose outcome is unknown, by its id: it is made once at most.")
  private @Nullable RequestId requestId;

  @Option(
      names = {"-n", "--dry-run"},
      description = "Show what would change, and change nothing.")
  private boolean dryRun;

  /// Whether nothing is to be changed.
  public boolean dryRun() {
    return dryRun;
  }

  public Wait level() {
    return level == WaitLevel.live ? Wait.LIVE : Wait.COMMITTED;
  }

  public @Nullable Integer ifSerial() {
    return ifSerial;
  }

  /// The id of an edit before; empty: it is a new one, and gets its id when it is sent.
  public ByteString requestId() {
    return requestId == null ? ByteString.EMPTY : requestId.bytes();
  }

  /// A changeset without edits yet.
  public Changeset.Builder changeset(String origin) {
    var changeset = Changeset.newBuilder().setRequestId(requestId()).setComment(comment);
    if (ifSerial != null) {
      changeset.addPreconditions(Precondition.newBuilder().setOrigin(origin).setSerialIs(ifSerial));
    }
    return changeset;
  }

  /// The header of an import.
  public ImportHeader.Builder header(String origin, String fileName) {
    var header =
        ImportHeader.newBuilder()
            .setOrigin(origin)
            .setRequestId(requestId())
            .setWait(level())
            .setComment(comment)
            .setFileName(fileName);
    if (ifSerial != null) {
      header.setExpectedSerial(ifSerial);
    }
    return header;
  }

  /// For picocli.
  static final class RequestIdConverter implements ITypeConverter<RequestId> {
    @Override
    public RequestId convert(@Nullable String text) {
      try {
        return RequestId.parse(String.valueOf(text));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException("'" + text + "' is not 32 hexadecimal digits");
      }
    }
  }
}
