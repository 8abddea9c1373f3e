package io.swarmdns.zone.limit;

/// The settings that complement the [RateLimits] for each kind of response. Each rate is per
/// second, and 0 means unlimited.
///
/// @param responsesPerNetwork the rate of UDP responses of all kinds, for all names
/// @param handshakesPerNetwork the rate of TLS and QUIC handshakes
/// @param mode applies to all limits
public record RatePolicy(int responsesPerNetwork, int handshakesPerNetwork, Mode mode) {
  /// The treatment of traffic that exceeds a limit.
  public enum Mode {
    ENFORCE,
    COUNT_ONLY
  }
}
