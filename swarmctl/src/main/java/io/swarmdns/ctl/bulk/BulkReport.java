package io.swarmdns.ctl.bulk;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.Plural;
import java.io.IOException;
import java.util.function.Consumer;

/// Reports the result of a bulk operation for each zone and in total. The most severe exit code
/// becomes the command's exit code.
public final class BulkReport {
  private final CommandSession session;
  private final JsonOutput json;
  private ExitCode worst = ExitCode.DONE;
  private int done;
  private int failed;

  /// The operation on one zone.
  @FunctionalInterface
  public interface Work {
    /// @return the exit code and the JSON fields for the zone
    /// @throws IOException if local disk I/O fails, which would also affect the remaining zones
    ZoneResult run() throws InterruptedException, IOException;
  }

  /// @param fields writes the fields of the zone's JSON object, other than the zone name
  /// @param abortsRest whether the remaining zones would fail for the same reason
  public record ZoneResult(ExitCode code, Consumer<JsonOutput> fields, boolean abortsRest) {
    public static final ZoneResult DONE =
        new ZoneResult(ExitCode.DONE, json -> json.field("outcome", "done"));

    public ZoneResult(ExitCode code, Consumer<JsonOutput> fields) {
      this(code, fields, false);
    }
  }

  public BulkReport(CommandSession session) {
    this.session = session;
    json = session.json();
    if (session.isJson()) {
      json.object().array("zones");
    }
  }

  /// Runs the operation on one zone and prints any failure.
  ///
  /// @return whether to continue with the remaining zones
  public boolean add(String zone, Work work) throws InterruptedException {
    ZoneResult end;
    try {
      end = work.run();
    } catch (CommandFailure e) {
      end = new ZoneResult(e.exitCode(), failure(zone, String.join(" ", e.lines())));
    } catch (IOException e) {
      end = new ZoneResult(ExitCode.FAILED, failure(zone, ExceptionText.of(e)), true);
    }
    if (session.isJson()) {
      json.object().field("zone", zone);
      end.fields.accept(json);
      json.endObject();
    }
    if (end.code.isCommitted()) {
      done++;
    } else {
      failed++;
    }
    worst = worst.worst(end.code);
    return end.code != ExitCode.UNREACHABLE && !end.abortsRest;
  }

  private Consumer<JsonOutput> failure(String zone, String why) {
    session.terminal().printMessage(Printable.of("swarmctl: " + zone + " " + why));
    return fields -> fields.field("outcome", "failed").field("reason", why);
  }

  /// @param what the past participle for the summary line, such as "restored"
  public ExitCode finish(String what) {
    if (session.isJson()) {
      json.endArray().endObject().end();
    }
    session.print(summary(what, done, failed));
    return worst;
  }

  /// Returns a summary such as "9 zones done, 1 not completed".
  public static String summary(String what, long done, long others) {
    return Plural.of(done, "zone")
        + " "
        + what
        + (others == 0 ? "" : ", %,d not completed".formatted(others));
  }
}
