package io.swarmdns.authority.state;

import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/// The facts about the author of a request that decide which guards apply.
///
/// @param tsigKey the key of an UPDATE; otherwise empty
/// @param apiKey the name of the author's API key, or empty
/// @param judgedSerial the zone's serial when the request passed the guards as part of a plan
/// @param edits the edits as the author has sent them
public record GuardedAuthor(
    Channel channel,
    Set<Guard> overrides,
    String tsigKey,
    String apiKey,
    OptionalInt judgedSerial,
    List<ZoneEdit> edits) {
  public static final GuardedAuthor CLUSTER =
      new GuardedAuthor(Channel.CLUSTER, Set.of(), "", "", OptionalInt.empty(), List.of());

  /// The way in which a change arrives.
  public enum Channel {
    COMMAND,
    API,
    UPDATE,
    FILE,
    TRANSFER,
    /// The end of a temporary state, which only locks prevent.
    REVERT,
    /// The cluster's own jobs, which no guard judges.
    CLUSTER
  }

  /// Whether a guard judges this author, unless it is overridden or suspended.
  public boolean isSubjectTo(Guard guard, Protection protection) {
    if (channel == Channel.TRANSFER && guard != Guard.MASS_DELETION) {
      return false;
    }
    if (channel == Channel.REVERT) {
      return guard == Guard.LOCKED;
    }
    if (guard == Guard.IN_USE
        && (protection.own().getControllerKeysList().contains(tsigKey)
            || protection.own().getControllerApiKeysList().contains(apiKey))) {
      return false;
    }
    return guard == Guard.LOCKED
        || (protection.isEnabled()
            && !protection.own().getExemptKeysList().contains(tsigKey)
            && !protection.own().getExemptApiKeysList().contains(apiKey));
  }

  public String remedy(Guard guard, ZoneId zone) {
    var command =
        guard == Guard.LOCKED
            ? ShellCommand.of("swarmctl record unlock", zone, "NAME", "TYPE")
            : ShellCommand.of("swarmctl zone set", zone, "--suspend", guard);
    return "if this is intended, "
        + switch (channel) {
          case COMMAND, REVERT, CLUSTER ->
              guard == Guard.LOCKED
                  ? "an owner can add --override locked, or run: " + command
                  : "add --override " + guard;
          case API ->
              "an owner can run: "
                  + command
                  + controllerAdvice(guard, "--controller-api-key", apiKey);
          case UPDATE ->
              "an owner can run: "
                  + command
                  + (guard == Guard.LOCKED || tsigKey.isEmpty()
                      ? ""
                      : "; for a DHCP server, use " + ShellCommand.of("--exempt-key", tsigKey))
                  + controllerAdvice(guard, "--controller-key", tsigKey);
          case FILE -> "run " + command + ", and reload the zone files";
          case TRANSFER ->
              "run: " + ShellCommand.of("swarmctl zone transfer", zone, "--override", guard);
        };
  }

  private static String controllerAdvice(Guard guard, String option, String key) {
    return guard == Guard.IN_USE && !key.isEmpty()
        ? "; for a program that retires names, use " + ShellCommand.of(option, key)
        : "";
  }
}
