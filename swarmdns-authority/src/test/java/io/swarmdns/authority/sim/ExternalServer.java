package io.swarmdns.authority.sim;

import java.util.List;

/// A DNS server that is not of the swarm.
interface ExternalServer {
  /// Whether it answers at all.
  boolean isUp();

  /// Whether nothing gets lost on the way to it any more.
  boolean faultsStopped();

  /// What it answers by UDP, one message, or by TCP, any number.
  List<byte[]> answer(byte[] query, boolean isDatagram);
}
