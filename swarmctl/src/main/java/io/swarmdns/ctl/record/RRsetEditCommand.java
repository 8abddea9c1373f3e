package io.swarmdns.ctl.record;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.RdataArguments;
import io.swarmdns.ctl.typed.TtlConverter;
import io.swarmdns.proto.RRsetText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// A command about a record set that is given with its data and, if wanted, its TTL.
abstract class RRsetEditCommand extends RecordEditCommand {
  @Option(
      names = "--ttl",
      paramLabel = "TTL",
      converter = TtlConverter.class,
      description =
          "Seconds, or like 5m. Default: that of the records there, else the SOA's minimum.")
  private @Nullable Integer ttlSeconds;

  @Override
  protected final void checkArguments() {
    if (type().isEmpty() && (ttlSeconds == null || !allowsTtlOnly())) {
      throw CommandFailure.usage("say of which type the records are, and what they are to hold");
    }
    if (!hasData() && (ttlSeconds == null || !allowsTtlOnly())) {
      throw CommandFailure.usage("say what the records are to hold: DATA is missing");
    }
  }

  /// Whether the command can leave the data as it is, and change the TTL.
  boolean allowsTtlOnly() {
    return false;
  }

  /// With its TTL.
  final RRsetText.Builder rrsetWithTtl(RdataArguments typed) {
    var rrset = rrset(typed);
    if (ttlSeconds != null) {
      rrset.setTtlSeconds(ttlSeconds);
    }
    return rrset;
  }
}
