package io.swarmdns.admin.rpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.settings.DefaultSigning;
import io.swarmdns.authority.settings.IgnorePatterns;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.peer.identity.NodeName;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.input.InvalidInputException;
import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Parses and validates the arguments of admin calls, and creates their error statuses. An invalid
/// argument ends the call with INVALID_ARGUMENT.
public final class Arguments {
  private static final int PRINTABLE_LENGTH_MAX = 80;

  private Arguments() {}

  /// Returns the error for a request that is valid, but cannot be carried out in the current state.
  public static StatusRuntimeException failedPrecondition(String reason) {
    return GrpcError.of(Status.FAILED_PRECONDITION, reason);
  }

  public static StatusRuntimeException invalid(String reason) {
    return GrpcError.of(Status.INVALID_ARGUMENT, reason);
  }

  public static StatusRuntimeException notFound(String reason) {
    return GrpcError.of(Status.NOT_FOUND, reason);
  }

  public static StatusRuntimeException alreadyExists(String reason) {
    return GrpcError.of(Status.ALREADY_EXISTS, reason);
  }

  public static StatusRuntimeException exhausted(String reason) {
    return GrpcError.of(Status.RESOURCE_EXHAUSTED, reason);
  }

  public static StatusRuntimeException denied(String reason) {
    return GrpcError.of(Status.PERMISSION_DENIED, reason);
  }

  /// Returns the setting that a request names, or fails with NOT_FOUND.
  ///
  /// @param noun the term for the setting in the error message
  /// @param command the `swarmctl` command that lists such settings
  public static Setting existing(
      Settings now, SettingKey.Kind kind, String name, String noun, String command) {
    return now.get(kind, name).orElseThrow(() -> notFound(missingSetting(name, noun, command)));
  }

  /// Returns the error message of [#existing].
  public static String missingSetting(String name, String noun, String command) {
    var listing = ShellCommand.of("swarmctl").withAll(List.of(command.split(" ", -1)));
    return noun + " " + printable(name) + " not found; see " + listing;
  }

  /// Fails with FAILED_PRECONDITION unless the DNSSEC policy exists. An empty name is the default.
  public static void requireSigningPolicy(Settings now, String name) {
    var missing = DefaultSigning.missingPolicy(now, name);
    if (missing.isPresent()) {
      throw failedPrecondition(missing.get());
    }
  }

  /// Returns the setting of an enrolled node, or fails with NOT_FOUND.
  public static Setting node(Settings now, String name) {
    return existing(now, SettingKey.Kind.NODE, name, "node", "node list");
  }

  /// Parses a zone name in a request. The trailing dot is optional, and `..VIEW` may follow.
  public static ZoneId zone(String text) {
    if (text.isEmpty()) {
      throw invalid("the zone name is empty");
    }
    try {
      return OwnerText.zone(text);
    } catch (TextRefused e) {
      throw invalid("'" + printable(text) + "' is not a valid zone name: " + e.getMessage());
    }
  }

  /// Parses a non-empty domain name that is absolute even without the trailing dot.
  public static DomainName origin(String text) {
    if (text.isEmpty()) {
      throw invalid("the zone name is empty");
    }
    try {
      return OwnerText.parse(text, DomainName.ROOT);
    } catch (TextRefused e) {
      throw invalid("'" + printable(text) + "' is not a valid zone name: " + e.getMessage());
    }
  }

  /// Parses an owner name, which is either absolute or relative to `origin`.
  public static DomainName owner(String text, DomainName origin) {
    try {
      return OwnerText.parse(text, origin);
    } catch (TextRefused e) {
      throw invalid("'" + printable(text) + "' is not a valid domain name: " + e.getMessage());
    }
  }

  /// Parses the names of guards.
  public static Set<Guard> guards(List<String> names) {
    try {
      return names.stream().map(Guard::parse).collect(Collectors.toCollection(TreeSet::new));
    } catch (IllegalArgumentException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }

  /// Parses a record type.
  public static int type(String text) {
    return RecordTypes.parse(text)
        .orElseThrow(() -> invalid("'" + printable(text) + "' is not a known record type"));
  }

  /// Validates the name of a node, an administrator, an API key or a backup recipient.
  public static String name(String text) {
    try {
      return NodeName.check(text);
    } catch (IllegalArgumentException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }

  /// Validates a page size.
  ///
  /// @param asked the requested size as an unsigned value; 0 selects the default
  public static int pageSize(int asked, int defaultValue, int max) {
    if (asked < 0 || asked > max) {
      throw invalid(
          "a page size of "
              + Integer.toUnsignedString(asked)
              + " is too large; the limit is "
              + max);
    }
    return asked == 0 ? defaultValue : asked;
  }

  /// Prepares client input for use in a message: truncates it, and replaces all characters other
  /// than printable ASCII.
  public static String printable(String text) {
    var start =
        text.length() > PRINTABLE_LENGTH_MAX
            ? text.substring(0, PRINTABLE_LENGTH_MAX) + "..."
            : text;
    return start.replaceAll("[^\\x20-\\x7e]", "?");
  }

  /// Validates the header of an import, and returns its zone.
  public static ZoneId zone(ImportHeader header) {
    if (header.getRequestId().size() != EditRequest.REQUEST_ID_BYTES) {
      throw invalid(
          "the request ID must be 16 bytes long, but has "
              + header.getRequestId().size()
              + " bytes");
    }
    if (header.getComment().length() > ChangesetParser.COMMENT_LENGTH_MAX) {
      throw invalid(
          "the comment is longer than " + ChangesetParser.COMMENT_LENGTH_MAX + " characters");
    }
    return zone(header.getOrigin());
  }

  /// Returns the setting of the TSIG key with this name, or fails with NOT_FOUND.
  public static Setting tsigKey(Settings now, String text) {
    var name = owner(text, DomainName.ROOT);
    return now.get(SettingKey.Kind.TSIG_KEY, name.toString())
        .orElseThrow(() ->
            GrpcError.of(
                Status.NOT_FOUND, "TSIG key " + name + " not found; see swarmctl key list"));
  }

  /// Parses an SOA RNAME, which may be written as an email address.
  public static DomainName mailbox(String text, DomainName origin) {
    try {
      return owner(NameInput.forPrograms(origin.toString()).mailbox(text), origin);
    } catch (InvalidInputException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }

  public static IgnorePatterns ignorePatterns(ZoneId zone, List<String> patterns) {
    try {
      return new IgnorePatterns(zone.origin(), patterns);
    } catch (IllegalArgumentException e) {
      throw invalid("zone " + zone + ": " + e.getMessage());
    }
  }
}
