package io.swarmdns.authority.xfrout;

import io.swarmdns.zone.name.DomainName;
import java.util.OptionalInt;

/// A client's request for a zone.
///
/// @param message as it came, without a signature
/// @param zone what it asks for
/// @param serial of the version that the client has, when it asks for what has changed since
///   (IXFR); empty when it asks for the whole zone (AXFR)
/// @param udp whether the answer is one message at most (UDP), of `messageBytesMax` bytes
/// @param messageBytesMax of each message of the answer
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
public record XfrRequest(
    byte[] message, DomainName zone, OptionalInt serial, boolean udp, int messageBytesMax) {}
