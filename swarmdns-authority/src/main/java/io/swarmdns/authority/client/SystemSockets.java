package io.swarmdns.authority.client;

import io.swarmdns.zone.text.AddressText;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Sockets of the operating system.
///
/// @param sources where messages leave from; of a family that has none, the system chooses
public record SystemSockets(List<InetAddress> sources) implements ClientSockets {
  public SystemSockets {
    sources = List.copyOf(sources);
  }

  private Optional<InetSocketAddress> source(ServerAddress to) {
    return sources.stream()
        .filter(each -> each.getClass() == to.ip().getClass())
        .map(each -> new InetSocketAddress(each, 0))
        .findFirst();
  }

  @Override
  public DatagramSocket openUdp(ServerAddress to) throws IOException {
    var source = source(to);
    var socket = source.isPresent() ? bound(source.get()) : new DatagramSocket();
    try {
      socket.connect(to.socket());
      return socket;
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  private static DatagramSocket bound(InetSocketAddress source) throws IOException {
    try {
      return new DatagramSocket(source);
    } catch (SocketException e) {
      throw notLocalAddress(source, e);
    }
  }

  @Override
  public Socket connect(ServerAddress to, Duration max) throws IOException {
    var socket = new Socket();
    try {
      var source = source(to);
      if (source.isPresent()) {
        bind(socket, source.get());
      }
      socket.connect(to.socket(), Math.toIntExact(max.toMillis()));
      return socket;
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  private static void bind(Socket socket, InetSocketAddress source) throws IOException {
    try {
      socket.bind(source);
    } catch (SocketException e) {
      throw notLocalAddress(source, e);
    }
  }

  private static IOException notLocalAddress(InetSocketAddress source, SocketException e) {
    return new IOException(
        AddressText.of(source.getAddress())
            + " of transfers.source-addresses is not this machine's ("
            + e.getMessage()
            + ")",
        e);
  }
}
