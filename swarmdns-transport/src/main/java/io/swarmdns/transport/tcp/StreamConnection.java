package io.swarmdns.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.DeferredQuery;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.ProxyHeader;
import io.swarmdns.transport.core.ReturnPath;
import io.swarmdns.transport.core.TrustedProxies;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The DNS protocol on one TCP or TLS connection. Each message has a two-byte length prefix (RFC
/// 1035 §4.2.2), and clients may pipeline queries (RFC 7766 §6.2.1.1).
///
/// All complete messages received are answered in batches and flushed together. Responses to
/// deferred queries are sent when they become available, so responses may be out of order (RFC 7766
/// §7). Reading pauses while the client is slow to read its responses or has too many deferred
/// queries. Deferred queries also stop sending while the client is slow. Confined to its event
/// loop's thread.
public final class StreamConnection implements ReturnPath {
  /// The number of deferred queries in progress at which reading pauses.
  private static final int DEFERRED_MAX = 64;

  private static final ByteBufAllocator BUFFERS = ByteBufAllocator.DEFAULT;

  // The connection's entry in the ConnectionTable. Only that class writes these fields.
  @Nullable StreamConnection older;
  @Nullable StreamConnection newer;
  long lastActiveNanos;
  boolean listed;
  boolean countedForClient;
  long heldBytes;

  private final StreamSocket socket;

  // A PROXY protocol header can replace these four values before the first query.
  private StreamService service;
  private ClientPrefix client;
  private int port;
  private ClientPrefix local;

  /// The part of the PROXY protocol header that has arrived; null if no header is expected.
  private @Nullable ByteBuf partialHeader;

  /// Received bytes that have not been processed: a partial message, or several messages while
  /// [#paused].
  private @Nullable ByteBuf unparsed;

  private List<DeferredQuery> deferred = List.of(); // most connections never have any
  private long queries;
  private boolean admitted;
  private boolean paused;
  private boolean inputEnded;
  private boolean ending;

  StreamConnection(
      StreamService service,
      StreamSocket socket,
      ClientPrefix client,
      int port,
      ClientPrefix local) {
    this.service = service;
    this.socket = socket;
    this.client = client;
    this.port = port;
    this.local = local;
  }

  ClientPrefix client() {
    return client;
  }

  int port() {
    return port;
  }

  /// Returns the address to which the client connected.
  public ClientPrefix local() {
    return local;
  }

  /// Requires a PROXY protocol header if the peer is one of the proxies. Call this method before
  /// [#opened].
  void expectProxyHeaderFrom(TrustedProxies proxies) {
    if (proxies.contains(client.high(), client.low())) {
      partialHeader = Unpooled.buffer(); // on the heap, so it needs no release
    }
  }

  boolean awaitsProxyHeader() {
    return partialHeader != null;
  }

  private boolean hasPartialHeader() {
    return partialHeader != null && partialHeader.isReadable();
  }

  /// Consumes the bytes that belong to an expected PROXY protocol header. Closes the connection if
  /// the header is invalid, or if the client that it names has too many connections.
  ///
  /// @return whether the remaining bytes are the client's data and should be processed
  boolean readProxyHeader(ByteBuf bytes) {
    ByteBuf start = partialHeader;
    if (start == null || isClosing()) {
      return !isClosing();
    }
    int before = start.readableBytes();
    int more = Math.min(bytes.readableBytes(), ProxyHeader.BYTES_MAX - before);
    start.writeBytes(bytes, bytes.readerIndex(), more);
    var header = new ProxyHeader();
    var result = header.parse(start, 0, before + more, client.high(), client.low(), port);
    if (result == ProxyHeader.Result.TRUNCATED) {
      return false;
    }
    partialHeader = null;
    service.count(result.counter);
    if (result != ProxyHeader.Result.VALID || !adoptClient(header)) {
      drop();
      return false;
    }
    bytes.skipBytes(header.length() - before);
    return true;
  }

  /// Replaces the proxy's address with the client's. The address of a UDP client may be spoofed, so
  /// its queries are handled as UDP queries, and it cannot use up the connection limit of the
  /// address's real owner.
  ///
  /// @return false if the client has reached its connection limit
  private boolean adoptClient(ProxyHeader header) {
    client = new ClientPrefix(header.high(), header.low());
    port = header.port();
    local = header.destination(local);
    if (header.isDatagram()) {
      service = service.forUdpClients();
      return true;
    }
    return service.connections().admitClient(this);
  }

  /// Registers the newly opened connection.
  ///
  /// @return false if a connection limit is exceeded and the socket must be closed
  boolean opened() {
    admitted = service.connections().admit(this);
    if (admitted) {
      service.count(service.protocol().accepted);
    }
    return admitted;
  }

  /// Releases the connection's resources after its socket has closed.
  void closed() {
    service.connections().remove(this);
    if (admitted) {
      service.count(service.protocol().closed);
    }
    if (hasPartialHeader()) {
      service.count(Counter.PROXY_HEADER_TRUNCATED);
    }
    if (unparsed != null) {
      unparsed.release();
      unparsed = null;
    }
  }

  /// Aborts the deferred queries after the connection has been removed from the [ConnectionTable],
  /// because their responses can no longer be delivered.
  void abortDeferred() {
    deferred.forEach(DeferredQuery::abort);
  }

  /// Processes bytes read from the socket. The caller must then call [#receivedAll].
  void received(ByteBuf bytes) {
    if (!readProxyHeader(bytes) || isClosing()) {
      bytes.release();
    } else if (unparsed == null) {
      answer(bytes);
      unparsed = bytes.isReadable() && !isClosing() ? copy(bytes) : null;
      bytes.release();
    } else {
      unparsed.writeBytes(bytes);
      bytes.release();
      answerUnparsed();
    }
  }

  /// Flushes the responses to the queries passed to [#received].
  void receivedAll() {
    socket.flush();
    resume();
    service.connections().updateHeldBytes(this, bytesHeld());
  }

  private void answerUnparsed() {
    ByteBuf in = Objects.requireNonNull(unparsed);
    unparsed = null; // the socket may close during answer()
    answer(in);
    if (!in.isReadable() || isClosing()) {
      in.release();
    } else if (in.readerIndex() == 0) {
      unparsed = in; // avoid copying a large message again for every small piece that arrives
    } else {
      unparsed = copy(in);
      in.release();
    }
  }

  /// Copies the remaining bytes into a buffer of exactly their size, so that ten thousand
  /// connections with a partial message do not retain ten thousand full receive buffers.
  private static ByteBuf copy(ByteBuf in) {
    return BUFFERS.directBuffer(in.readableBytes()).writeBytes(in);
  }

  private void answer(ByteBuf in) {
    boolean more = !paused;
    while (more) {
      more = answerBatch(in) && !paused && !isClosing();
    }
  }

  /// @return whether `in` may contain more complete messages
  private boolean answerBatch(ByteBuf in) {
    int loaded = service.load(in, remainingQueries(), this);
    if (service.loaded() > 0) {
      queries += service.loaded();
      write(service.answer(BUFFERS));
    }
    if (loaded < 0) {
      service.count(Counter.STREAM_MALFORMED);
      end();
    } else if (remainingQueries() == 0) {
      service.count(Counter.STREAM_QUERY_LIMIT);
      end();
    } else if (isBackpressured()) {
      flushOrPause();
    }
    return loaded > 0;
  }

  /// Returns whether the connection has stopped answering new queries.
  private boolean isClosing() {
    return ending || !listed;
  }

  private long remainingQueries() {
    long max = service.options().maxQueriesPerConnection();
    return max == 0 ? Long.MAX_VALUE : max - queries;
  }

  private void write(ByteBuf answers) {
    if (answers.isReadable()) {
      socket.write(answers);
      service.connections().touch(this);
    } else {
      answers.release();
    }
  }

  private void flushOrPause() {
    socket.flush();
    if (isBackpressured()) {
      paused = true;
      socket.pause();
    }
  }

  private boolean isBackpressured() {
    return !socket.isWritable() || deferred.size() >= DEFERRED_MAX;
  }

  @Override
  public void onStart(DeferredQuery exchange) {
    if (!(deferred instanceof ArrayList)) { // the connection's first deferred query
      deferred = new ArrayList<>();
      socket.limitUnsent();
    }
    deferred.add(exchange);
    service.connections().touch(this);
  }

  @Override
  public void write(byte[] message) {
    if (listed) {
      ByteBuf out = BUFFERS.directBuffer(StreamService.LENGTH_BYTES + message.length);
      socket.write(out.writeShort(message.length).writeBytes(message));
      service.count(service.protocol().answered);
      service.connections().touch(this);
    }
  }

  @Override
  public void onEnd(DeferredQuery exchange) {
    deferred.remove(exchange);
  }

  /// Sends the responses that deferred queries have written. Then resumes reading, or completes a
  /// pending close, if that step was waiting for deferred queries.
  @Override
  public void flush() {
    if (!listed) {
      return;
    }
    socket.flush();
    if (ending) {
      releaseSendPermits();
      closeOnceAnswered();
    } else {
      resume();
    }
    service.connections().updateHeldBytes(this, bytesHeld());
  }

  /// Lets deferred queries send their next message, if the write buffer has space.
  private void releaseSendPermits() {
    if (!deferred.isEmpty() && socket.isWritable()) {
      deferred.forEach(DeferredQuery::releasePermit);
    }
  }

  /// Resumes sending and reading after the client has read some of its responses. Must also follow
  /// each flush of a paused connection, because the socket reports no further event once its buffer
  /// is empty.
  void resume() {
    releaseSendPermits();
    while (paused && !isBackpressured() && listed) {
      resumeReading();
      releaseSendPermits();
    }
  }

  /// Answers the queries that arrived before the pause, which can cause another pause.
  private void resumeReading() {
    paused = false;
    service.connections().touch(this);
    if (unparsed != null) {
      answerUnparsed();
      socket.flush();
    }
    if (!paused && !isClosing()) {
      if (inputEnded) {
        end();
      } else {
        socket.resume();
      }
    }
    service.connections().updateHeldBytes(this, bytesHeld());
  }

  /// Called when the client has closed its sending side. The client may still be waiting for
  /// responses.
  void inputEnded() {
    inputEnded = true;
    if (awaitsProxyHeader()) {
      drop();
    } else if (!paused) {
      end();
    }
  }

  /// Closes the connection because no more data can be sent to the client.
  void outputEnded() {
    drop();
  }

  /// Stops answering and closes the socket. A TLS socket may need some time to close.
  private void drop() {
    service.connections().remove(this);
    socket.close();
  }

  /// Closes the connection once all pending responses have been sent. If the client does not read
  /// them, the idle timeout closes the connection.
  private void end() {
    if (!ending) {
      ending = true;
      closeOnceAnswered();
    }
  }

  private void closeOnceAnswered() {
    if (deferred.isEmpty()) {
      socket.finish();
    }
  }

  /// Returns whether the connection has no unprocessed input, deferred queries or unsent responses.
  boolean isIdle() {
    return unparsed == null && deferred.isEmpty() && socket.unsentBytes() == 0;
  }

  /// Returns whether all available responses have been sent and the client is waiting for a
  /// deferred query.
  boolean waitsForAnswers() {
    return !deferred.isEmpty() && socket.unsentBytes() == 0;
  }

  /// Returns the counter to increment if the connection is closed by the idle timeout now.
  Counter timeoutCounter() {
    if (socket.unsentBytes() > 0) {
      return Counter.STREAM_SLOW_READER;
    }
    return unparsed == null && !hasPartialHeader()
        ? Counter.STREAM_IDLE_TIMEOUT
        : Counter.STREAM_PARTIAL_MESSAGE_TIMEOUT;
  }

  /// Returns the memory that the connection uses for unprocessed input and unsent responses.
  long bytesHeld() {
    long out = socket.unsentBytes();
    return unparsed == null ? out : out + unparsed.capacity();
  }

  /// Closes the connection immediately, discarding unsent data.
  void abort() {
    socket.abort();
  }

  void close() {
    socket.close();
  }

  boolean usesTls() {
    return socket.usesTls();
  }
}
