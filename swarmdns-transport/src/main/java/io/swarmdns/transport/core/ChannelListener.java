package io.swarmdns.transport.core;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;

/// A bound channel of Netty's, for datagrams or connections.
public record ChannelListener(Channel channel) implements Listener {
  @Override
  public InetSocketAddress address() {
    return (InetSocketAddress) channel.localAddress();
  }

  @Override
  public Future<?> stop() {
    return channel.close();
  }

  /// Waits until a socket is there.
  ///
  /// @param protocol for the message of a failure
  public static ChannelListener of(
      ChannelFuture binding, String protocol, InetSocketAddress address) throws IOException {
    if (!binding.awaitUninterruptibly().isSuccess()) {
      String message =
          "cannot listen on "
              + protocol
              + " "
              + SocketAddressText.of(address)
              + ": "
              + binding.cause().getMessage();
      throw (IOException) new BindException(message).initCause(binding.cause());
    }
    return new ChannelListener(binding.channel());
  }
}
