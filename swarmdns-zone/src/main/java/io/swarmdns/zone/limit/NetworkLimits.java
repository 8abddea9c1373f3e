package io.swarmdns.zone.limit;

/// The limits that apply to a client network as a whole. Each rate is per second, and 0 means
/// unlimited.
///
/// @param responses the rate of UDP responses of all kinds, for all names
/// @param handshakes the rate of TLS and QUIC handshakes
public record NetworkLimits(int responses, int handshakes) {
  public static final NetworkLimits NONE = new NetworkLimits(0, 0);
}
