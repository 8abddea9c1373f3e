package io.swarmdns.transport.udp;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DatagramPacket;
import io.netty.util.concurrent.Future;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.DnsEventLoop;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.Listener;
import io.swarmdns.transport.core.MessageLimits;
import io.swarmdns.transport.core.MessageTap;
import io.swarmdns.transport.core.NettyChannels;
import io.swarmdns.transport.core.ProxyHeader;
import io.swarmdns.transport.core.QueryDispatcher;
import io.swarmdns.transport.core.ReturnPath;
import io.swarmdns.transport.core.SocketAddressText;
import io.swarmdns.transport.core.StagedBatch;
import io.swarmdns.transport.core.TrustedProxies;
import io.swarmdns.transport.core.UdpOptions;
import io.swarmdns.zone.answer.Batch;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;

/// Serves DNS over UDP with Netty's datagram channels, on systems where [NativeUdpListener] is not
/// available. Responses use the socket's bound address as their source, so that address must not be
/// a wildcard.
public final class NettyUdpHandler extends ChannelInboundHandlerAdapter {
  private static final int SLOTS = MessageLimits.UDP_BATCH_MAX;
  private static final long STOP_POLL_MILLIS = 20;
  private static final int STOP_POLLS_MAX = 10;

  private final FrontendCounters counters;
  private final QueryDispatcher dispatcher;
  private final StagedBatch staged;
  private final ClientPrefix bound;
  private final TrustedProxies proxies;
  private final ProxyHeader proxyHeader = new ProxyHeader();
  private final InetSocketAddress[] clients = new InetSocketAddress[SLOTS];

  /// Whether a datagram has been read since a stopping listener last cleared this flag.
  private boolean hasRead;

  @SuppressWarnings("NullAway.Init") // handlerAdded() sets it before the first read
  private ChannelHandlerContext context;

  private NettyUdpHandler(DnsEventLoop loop, ClientPrefix bound, TrustedProxies proxies) {
    this.bound = bound;
    this.proxies = proxies;
    this.counters = loop.counters();
    this.dispatcher =
        new QueryDispatcher(
            loop,
            Batch.Transport.UDP,
            MessageTap.Protocol.UDP,
            slot -> new UdpReturnPath(clients[slot]),
            DatagramRing.ANSWER_BYTES);
    int queryArea = SLOTS * StagedBatch.stride(DatagramRing.QUERY_BYTES);
    this.staged = new StagedBatch(Batch.Transport.UDP, SLOTS, queryArea, DatagramRing.ANSWER_BYTES);
  }

  /// Fails if another UDP socket is already bound to this address. [LinuxUdpSocket#requireFree]
  /// explains why.
  public static void requireFree(InetSocketAddress address) throws IOException {
    ProtocolFamily family =
        address.getAddress() instanceof Inet4Address
            ? StandardProtocolFamily.INET
            : StandardProtocolFamily.INET6;
    try (DatagramChannel probe = DatagramChannel.open(family)) {
      probe.bind(address);
    } catch (IOException e) {
      throw cannotListen(address, e);
    }
  }

  /// Opens a socket and starts answering queries on it.
  public static Listener open(
      DnsEventLoop loop,
      NettyChannels channels,
      InetSocketAddress address,
      UdpOptions options,
      TrustedProxies proxies)
      throws IOException {
    var handler = new NettyUdpHandler(loop, ClientPrefix.of(address.getAddress()), proxies);
    Bootstrap bootstrap =
        new Bootstrap().group(loop.eventLoop()).handler(handler).localAddress(address);
    channels.configureDatagram(bootstrap, address, options);
    ChannelFuture bound = bootstrap.bind().awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw cannotListen(address, bound.cause());
    }
    channels.forceBuffers(bound.channel(), options);
    return new UdpListener(bound.channel(), handler);
  }

  private static IOException cannotListen(InetSocketAddress address, Throwable cause) {
    String message =
        "cannot listen on UDP " + SocketAddressText.of(address) + ": " + ExceptionText.of(cause);
    return (IOException) new BindException(message).initCause(cause);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    DatagramPacket packet = (DatagramPacket) message;
    try {
      counters.add(Counter.UDP_RECEIVED, 1);
      InetSocketAddress client = packet.sender();
      int length = packet.content().readableBytes();
      if (length > DatagramRing.QUERY_BYTES) {
        counters.add(Counter.UDP_DROPPED_OVERSIZED, 1);
      } else if (client.getPort() == 0) {
        counters.add(Counter.UDP_DROPPED_PORT_ZERO, 1);
      } else {
        add(packet.content(), length, client);
      }
    } finally {
      packet.release();
    }
    if (!staged.fits(DatagramRing.QUERY_BYTES)) {
      answer();
    }
  }

  private void add(ByteBuf content, int length, InetSocketAddress client) {
    clients[staged.batch().size()] = client;
    ClientPrefix address = ClientPrefix.of(client.getAddress());
    int start = content.readerIndex();
    if (!proxies.contains(address.high(), address.low())) {
      staged.add(content, start, length, address, client.getPort(), bound);
      return;
    }
    var result =
        proxyHeader.parse(content, start, length, address.high(), address.low(), client.getPort());
    counters.add(result.counter, 1);
    if (result == ProxyHeader.Result.VALID) {
      var original = new ClientPrefix(proxyHeader.high(), proxyHeader.low());
      int skipped = proxyHeader.length();
      var local = proxyHeader.destination(bound);
      staged.add(content, start + skipped, length - skipped, original, proxyHeader.port(), local);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    hasRead = true;
    answer();
    context.flush();
  }

  private void send(ByteBuf answer, InetSocketAddress client) {
    var _ = context.write(new DatagramPacket(answer, client), context.voidPromise());
  }

  private void answer() {
    Batch batch = staged.batch();
    dispatcher.answer(batch);
    int answered = 0;
    for (int slot = 0; slot < batch.size(); slot++) {
      int length = batch.answerLength(slot);
      if (length > 0) {
        ByteBuf answer = context.alloc().directBuffer(length);
        staged.writeAnswer(slot, answer);
        send(answer, clients[slot]);
        answered++;
      }
    }
    counters.add(Counter.UDP_ANSWERED, answered);
    counters.add(Counter.UDP_UNANSWERED, batch.size() - answered - batch.relayed());
    staged.clear();
  }

  /// Counts a failed send. The failure of one datagram must not close the socket.
  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    counters.add(Counter.UDP_SEND_FAILED, 1);
  }

  private final class UdpReturnPath implements ReturnPath {
    private final InetSocketAddress client;

    private UdpReturnPath(InetSocketAddress client) {
      this.client = client;
    }

    @Override
    public void write(byte[] message) {
      if (context.channel().isActive()) {
        send(context.alloc().directBuffer(message.length).writeBytes(message), client);
        counters.add(Counter.UDP_ANSWERED, 1);
      }
    }

    @Override
    public void flush() {
      context.flush();
    }
  }

  private record UdpListener(Channel channel, NettyUdpHandler handler) implements Listener {
    @Override
    public InetSocketAddress address() {
      return (InetSocketAddress) channel.localAddress();
    }

    /// Closes the socket once the event loop has read the queries that have already arrived, or
    /// after [#STOP_POLLS_MAX] polls if queries keep arriving.
    @Override
    public Future<?> stop() {
      // If another thread scheduled the first poll, a delayed event loop could run that poll before
      // reading the socket at all.
      channel.eventLoop().execute(() -> closeWhenIdle(STOP_POLLS_MAX));
      return channel.closeFuture();
    }

    private void closeWhenIdle(int pollsLeft) {
      Runnable poll =
          () -> {
            if (handler.hasRead && pollsLeft > 1) {
              handler.hasRead = false;
              closeWhenIdle(pollsLeft - 1);
            } else {
              var _ = channel.close();
            }
          };
      var _ = channel.eventLoop().schedule(poll, STOP_POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }
}
