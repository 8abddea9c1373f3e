package io.swarmdns.transport.core;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.RateAccount;
import io.swarmdns.proto.ResponseOptions;
import io.swarmdns.zone.answer.AnswerKind;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.limit.RateLimiting;
import org.jspecify.annotations.Nullable;

/// Converts the settings and the rate-limit account of a response between the engine and the relay
/// protocol.
public final class RelayedResponses {
  private static final int UDP_BYTES_MIN = 512;
  private static final int NSID_BYTES_MAX = 128;

  private RelayedResponses() {}

  static ResponseOptions options(ResponderSettings settings) {
    return ResponseOptions.newBuilder()
        .setUdpSizeMax(settings.udpAnswerMaxBytes())
        .setNsid(ByteString.copyFrom(settings.nsid()))
        .setKeepaliveTenths(settings.keepaliveTenths())
        .build();
  }

  /// Combines this node's settings with the options of the node that received the query.
  public static ResponderSettings settings(
      ResponderSettings own, ResponseOptions options, @Nullable RateLimiting limiting) {
    var nsid = options.getNsid();
    return new ResponderSettings(
        udpBytesMax(options),
        nsid.substring(0, Math.min(nsid.size(), NSID_BYTES_MAX)).toByteArray(),
        own.version(),
        own.identity(),
        own.anyInFull(),
        options.getKeepaliveTenths(),
        own.cookies(),
        limiting,
        own.leavesZone(),
        own.rotatesAddresses());
  }

  static int udpBytesMax(ResponseOptions options) {
    return Math.clamp(options.getUdpSizeMax(), UDP_BYTES_MIN, MessageLimits.MESSAGE_BYTES_MAX);
  }

  public static RateAccount account(Batch batch, int slot) {
    var kind =
        switch (batch.accountKind(slot)) {
          case POSITIVE, WILDCARD, ALIAS -> RateAccount.Kind.POSITIVE;
          case REFERRAL -> RateAccount.Kind.REFERRAL;
          case NODATA -> RateAccount.Kind.NODATA;
          case NXDOMAIN -> RateAccount.Kind.NXDOMAIN;
          case ERROR, ELSEWHERE, SERVER -> RateAccount.Kind.ERROR;
        };
    return RateAccount.newBuilder()
        .setKind(kind)
        .setSkippedLabels(batch.skippedLabels(slot))
        .build();
  }

  static AnswerKind kind(RateAccount account) {
    return switch (account.getKind()) {
      case POSITIVE -> AnswerKind.POSITIVE;
      case REFERRAL -> AnswerKind.REFERRAL;
      case NODATA -> AnswerKind.NODATA;
      case NXDOMAIN -> AnswerKind.NXDOMAIN;
      case ERROR -> AnswerKind.ERROR;
      case UNKNOWN, UNRECOGNIZED -> AnswerKind.ELSEWHERE;
    };
  }
}
