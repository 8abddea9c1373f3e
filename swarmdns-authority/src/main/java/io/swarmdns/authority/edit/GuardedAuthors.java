package io.swarmdns.authority.edit;

import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.GuardedAuthor.Channel;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/// Reads the [GuardedAuthor] from a request.
public final class GuardedAuthors {
  private GuardedAuthors() {}

  /// @throws ChangesetRefused if the request overrides an unknown guard, or one that its author may
  ///   not override
  public static GuardedAuthor of(SubmitRequest request) throws ChangesetRefused {
    var channel = channel(request);
    var overrides = EnumSet.noneOf(Guard.class);
    try {
      request.getChangeset().getOverrideList().forEach(name -> overrides.add(Guard.parse(name)));
    } catch (IllegalArgumentException e) {
      throw ChangesetRefused.malformed("", String.valueOf(e.getMessage()));
    }
    if (overrides.contains(Guard.LOCKED) && !request.getByOwner()) {
      throw new ChangesetRefused(
          Refused.Kind.NOT_ALLOWED,
          "",
          "only an owner may override the guard locked",
          "ask an owner to make the change, or to unlock the records");
    }
    // The node with a zone file may be a backup node, whose claims are not trusted.
    return channel == Channel.FILE
        ? new GuardedAuthor(channel, Set.of(), "", "", OptionalInt.empty(), List.of())
        : new GuardedAuthor(
            channel,
            overrides,
            request.getTsigKey(),
            request.getApiKey(),
            request.hasJudgedSerial()
                ? OptionalInt.of(request.getJudgedSerial())
                : OptionalInt.empty(),
            request.getChangeset().getZonesList());
  }

  private static Channel channel(SubmitRequest request) {
    return switch (EditSource.of(request).recorded()) {
      case CLIENT, UNDELETE, SOURCE_UNSPECIFIED, UNRECOGNIZED -> {
        if (!request.getUpdate().isEmpty()) {
          yield Channel.UPDATE;
        }
        if (request.getLost()) {
          yield Channel.CLUSTER; // The zone hid the same records of its parent before it was lost.
        }
        if (request.getRestoresRecords()) {
          yield Channel.REVERT;
        }
        yield request.getApiKey().isEmpty() ? Channel.COMMAND : Channel.API;
      }
      case ZONE_FILE -> Channel.FILE;
      case PRIMARY_SERVER -> Channel.TRANSFER;

      case MOVE, CATALOG, SIGNER, DERIVATION, DELEGATION, RECOVERY, RESTORE -> Channel.CLUSTER;
    };
  }
}
