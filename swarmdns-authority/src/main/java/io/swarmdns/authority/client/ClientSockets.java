package io.swarmdns.authority.client;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Socket;
import java.time.Duration;

/// Opens the ways to other servers, each for one question.
public interface ClientSockets {
  /// A socket that talks with this server alone.
  DatagramSocket openUdp(ServerAddress to) throws IOException;

  /// A connection.
  ///
  /// @param max how long the server may take to accept it
  Socket connect(ServerAddress to, Duration max) throws IOException;
}
