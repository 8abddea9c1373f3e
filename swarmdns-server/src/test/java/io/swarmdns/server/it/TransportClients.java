package io.swarmdns.server.it;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicClientCodecBuilder;
import io.netty.handler.codec.quic.QuicSslContextBuilder;
import io.netty.handler.codec.quic.QuicStreamChannel;
import io.netty.handler.codec.quic.QuicStreamType;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.swarmdns.testkit.time.Poll;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;

/// Sends DNS messages to nodes from chosen source addresses, over every transport. Connections are
/// reused, and certificates are not verified. Not thread-safe.
public final class TransportClients implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = (int) Poll.TIMEOUT.toMillis();
  private static final int RETRANSMIT_MILLIS = 2_000;
  private static final int MESSAGE_BYTES_MAX = 65_535;
  private static final int LENGTH_BYTES = 2;
  private static final String CONTENT_LENGTH = "content-length:";

  public enum Transport {
    UDP(5300),
    TCP(5300),
    TLS(8853),
    HTTPS(8443),
    QUIC(8853);

    final int port;

    Transport(int port) {
      this.port = port;
    }
  }

  private record Route(String source, InetSocketAddress server) {}

  private final SSLContext tls = SSLContext.getInstance("TLS");
  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final Map<Route, Socket> sockets = new HashMap<>();
  private final Map<Route, QuicChannel> connections = new HashMap<>();

  public TransportClients() throws GeneralSecurityException {
    tls.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
  }

  public byte[] send(Transport transport, String source, String server, byte[] query)
      throws Exception {
    var route = new Route(source, new InetSocketAddress(server, transport.port));
    return switch (transport) {
      case UDP -> udp(source, route.server(), query);
      case TCP -> stream(socket(route, SocketFactory.getDefault()), query);
      case TLS -> stream(socket(route, tls.getSocketFactory()), query);
      case HTTPS -> post(socket(route, tls.getSocketFactory()), query);
      case QUIC -> quic(connection(route), query);
    };
  }

  public static byte[] udp(String source, InetSocketAddress server, byte[] query)
      throws IOException {
    try (var socket = new DatagramSocket(new InetSocketAddress(source, 0))) {
      socket.connect(server);
      socket.setSoTimeout(RETRANSMIT_MILLIS);
      var response = new DatagramPacket(new byte[512], 512);
      Poll.until(
          server + " responds",
          () -> {
            try {
              socket.send(new DatagramPacket(query, query.length));
              socket.receive(response);
              return true;
            } catch (SocketTimeoutException _) {
              return false;
            }
          });
      return Arrays.copyOf(response.getData(), response.getLength());
    }
  }

  private Socket socket(Route route, SocketFactory factory) throws IOException {
    var socket = sockets.get(route);
    if (socket == null) {
      socket =
          factory.createSocket(
              route.server().getAddress(),
              route.server().getPort(),
              InetAddress.ofLiteral(route.source()),
              0);
      sockets.put(route, socket);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.setTcpNoDelay(true);
    }
    return socket;
  }

  private static byte[] framed(byte[] query) {
    return ByteBuffer.allocate(LENGTH_BYTES + query.length)
        .putShort((short) query.length)
        .put(query)
        .array();
  }

  private static byte[] stream(Socket socket, byte[] query) throws IOException {
    socket.getOutputStream().write(framed(query));
    var in = new DataInputStream(socket.getInputStream());
    return in.readNBytes(in.readUnsignedShort());
  }

  private static byte[] post(Socket socket, byte[] query) throws IOException {
    var head =
        "POST /dns-query HTTP/1.1\r\nHost: node\r\nContent-Type: application/dns-message\r\n"
            + "Content-Length: "
            + query.length
            + "\r\n\r\n";
    socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
    socket.getOutputStream().write(query);
    var in = socket.getInputStream();
    var status = line(in);
    if (!status.contains(" 200 ")) {
      throw new IOException("the DoH request failed: " + status);
    }
    int length = 0;
    for (var header = line(in); !header.isEmpty(); header = line(in)) {
      if (header.startsWith(CONTENT_LENGTH)) {
        length = Integer.parseInt(header.substring(CONTENT_LENGTH.length()).strip());
      }
    }
    return in.readNBytes(length);
  }

  private static String line(InputStream in) throws IOException {
    var line = new StringBuilder();
    for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
      line.append((char) next);
    }
    return line.toString().strip().toLowerCase(Locale.ROOT);
  }

  private QuicChannel connection(Route route) throws Exception {
    var connection = connections.get(route);
    if (connection == null) {
      var context =
          QuicSslContextBuilder.forClient()
              .trustManager(InsecureTrustManagerFactory.INSTANCE)
              .applicationProtocols("doq")
              .build();
      var codec =
          new QuicClientCodecBuilder()
              .sslContext(context)
              .initialMaxData(Integer.MAX_VALUE)
              .initialMaxStreamDataBidirectionalLocal(MESSAGE_BYTES_MAX)
              .build();
      var socket =
          new Bootstrap()
              .group(loop)
              .channel(NioDatagramChannel.class)
              .handler(codec)
              .bind(route.source(), 0)
              .sync()
              .channel();
      connection =
          QuicChannel.newBootstrap(socket)
              .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, TIMEOUT_MILLIS)
              .streamHandler(new ChannelInboundHandlerAdapter())
              .remoteAddress(route.server())
              .connect()
              .get();
      connections.put(route, connection);
    }
    return connection;
  }

  private static byte[] quic(QuicChannel connection, byte[] query) throws Exception {
    var response = new CompletableFuture<byte[]>();
    var frames =
        new LengthFieldBasedFrameDecoder(MESSAGE_BYTES_MAX, 0, LENGTH_BYTES, 0, LENGTH_BYTES);
    var stream = connection.createStream(QuicStreamType.BIDIRECTIONAL, frames).get();
    stream
        .pipeline()
        .addLast(
            new SimpleChannelInboundHandler<ByteBuf>() {
              @Override
              protected void channelRead0(ChannelHandlerContext context, ByteBuf message) {
                response.complete(ByteBufUtil.getBytes(message));
              }
            });
    var _ =
        stream
            .writeAndFlush(Unpooled.wrappedBuffer(framed(query)))
            .addListener(QuicStreamChannel.SHUTDOWN_OUTPUT);
    return response.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() throws IOException {
    var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    for (var socket : sockets.values()) {
      socket.close();
    }
  }
}
