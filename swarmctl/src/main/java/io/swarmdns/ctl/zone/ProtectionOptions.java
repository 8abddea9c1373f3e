package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.OverrideOption;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.DurationConverter;
import io.swarmdns.proto.ProtectionChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The options of `swarmctl zone set` for the change guards.
final class ProtectionOptions {
  @Option(
      names = "--protect",
      negatable = true,
      description = "Enable or disable the guards in-use and mass-deletion.")
  private @Nullable Boolean protect;

  @Option(
      names = "--in-use",
      paramLabel = "PERIOD",
      converter = PeriodConverter.class,
      description = "How long an answer is in use after its last query. Default: 7d.")
  private @Nullable Integer inUseSeconds;

  @Option(
      names = "--exempt-key",
      paramLabel = "KEY",
      split = ",",
      description = "Exempt the updates with this TSIG key from in-use and mass-deletion.")
  private List<String> exemptKeys = List.of();

  @Option(
      names = "--exempt-api-key",
      paramLabel = "NAME",
      split = ",",
      description = "Exempt this API key from in-use and mass-deletion.")
  private List<String> exemptApiKeys = List.of();

  @Option(
      names = "--controller-key",
      paramLabel = "KEY",
      split = ",",
      description =
          "Exempt the updates with this TSIG key from in-use, but not from mass-deletion.")
  private List<String> controllerKeys = List.of();

  @Option(
      names = "--controller-api-key",
      paramLabel = "NAME",
      split = ",",
      description = "Exempt this API key from in-use, but not from mass-deletion.")
  private List<String> controllerApiKeys = List.of();

  @Option(
      names = "--remove-exemption",
      paramLabel = "KEY",
      split = ",",
      description = "End the exemption of a TSIG key or an API key.")
  private List<String> endExemptions = List.of();

  @Option(
      names = "--suspend",
      paramLabel = "GUARD",
      split = ",",
      converter = OverrideOption.GuardConverter.class,
      description = "Suspend in-use, mass-deletion or locked for all clients.")
  private List<String> suspend = List.of();

  @Option(
      names = "--for",
      paramLabel = "PERIOD",
      converter = PeriodConverter.class,
      description = "Length of the suspension, at most 1d. Default: 10m.")
  private int suspendSeconds;

  @Option(
      names = "--resume",
      paramLabel = "GUARD",
      split = ",",
      converter = OverrideOption.GuardConverter.class,
      description = "End a suspension early.")
  private List<String> resume = List.of();

  /// Requires a unit, because "in use for 30" must not mean 30 seconds.
  static final class PeriodConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(@Nullable String text) {
      long seconds = new DurationConverter().convert(text).toSeconds();
      if (seconds <= 0 || String.valueOf(text).strip().matches(".*\\d")) {
        throw new TypeConversionException(
            "'" + text + "' must be a positive number with a unit, such as 10m or 7d");
      }
      return Math.clamp(seconds, 1, Integer.MAX_VALUE);
    }
  }

  boolean areGiven() {
    return !request().getAllFields().isEmpty();
  }

  private ProtectionChange.Builder request() {
    var request =
        ProtectionChange.newBuilder()
            .addAllExemptKeys(exemptKeys)
            .addAllExemptApiKeys(exemptApiKeys)
            .addAllControllerKeys(controllerKeys)
            .addAllControllerApiKeys(controllerApiKeys)
            .addAllEndExemptions(endExemptions)
            .addAllSuspend(suspend)
            .setSuspendSeconds(suspendSeconds)
            .addAllResume(resume);
    Optional.ofNullable(protect).ifPresent(request::setProtect);
    Optional.ofNullable(inUseSeconds).ifPresent(request::setInUseSeconds);
    return request;
  }

  void apply(CommandSession session, String zone) throws InterruptedException {
    var status =
        session.cluster().call(admin -> admin.changeProtection(request().setOrigin(zone).build()));
    var protection = status.getProtection();
    var controllers =
        Stream.concat(
                protection.getControllerKeysList().stream(),
                protection.getControllerApiKeysList().stream())
            .toList();
    session.done(
        zone
            + (protection.getProtect() ? " is protected" : " is not protected")
            + (protection.getLocksCount() == 0
                ? ""
                : "; locked RRsets: " + protection.getLocksCount()));
    Stream.concat(
            protection.getExemptKeysList().stream(), protection.getExemptApiKeysList().stream())
        .forEach(key -> session.print("exempt key: " + Printable.of(key)));
    controllers.forEach(key -> session.print("controller key: " + Printable.of(key)));
    status
        .getSuspensionsList()
        .forEach(each ->
            session.print(
                "the guard %s is suspended until %s"
                    .formatted(each.getGuard(), Columns.text(Cells.time(each.getTimeMillis())))));
    status.getWarningsList().forEach(session::warn);
  }
}
