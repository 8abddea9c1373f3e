package io.swarmdns.authority.client;

import io.swarmdns.authority.tsig.TsigSession.TsigException;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.pki.TrustStore;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import javax.net.ssl.SSLException;

/// A TCP or TLS connection for one request and its response, which may consist of many messages.
/// Each message and the whole response have a deadline, so a server cannot hold the connection by
/// sending slowly. Blocks; not thread-safe.
public final class DnsTcpExchange implements AutoCloseable {
  /// A tolerance for socket timeouts, which are rounded down to milliseconds and can therefore
  /// expire slightly early.
  private static final Duration TIMER_SLACK = Duration.ofMillis(10);

  private final TargetServer server;

  private final TransferLimits limits;
  private final long startNanos = System.nanoTime();
  private final DnsResponseStream stream;
  private final DnsTransaction transaction;
  private long bytes;

  /// Connects to the server and sends the request.
  DnsTcpExchange(TargetServer server, byte[] request, DnsClient client) throws TransferFailed {
    this.server = server;
    limits = client.limits();
    transaction = new DnsTransaction(server, request, client.clock());
    try {
      stream = client.send(server, transaction.request());
    } catch (SocketTimeoutException e) {
      throw new NoResponseException(server + " does not respond");
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /// Reads the next message, regardless of its RCODE, and positions `reader` at its answer section.
  ///
  /// @return the message without its TSIG record
  public byte[] next(DnsResponseReader reader) throws TransferFailed {
    byte[] message;
    try {
      message = read();
    } catch (IOException e) {
      throw failed(e);
    }
    bytes += message.length;
    if (bytes > limits.bytes()) {
      throw new TransferFailed(
          "the response from "
              + server
              + " exceeds the size limit of "
              + (limits.bytes() >> 20)
              + " MiB");
    }
    byte[] plain = verifyTsig(message);
    reader.beginResponse(plain);
    if (!transaction.matches(message)) {
      throw new TransferFailed(
          "the response from "
              + server
              + " does not match the ID, opcode or question of the request");
    }
    return plain;
  }

  private byte[] verifyTsig(byte[] message) throws TransferFailed {
    try {
      return transaction.verifyTsig(message);
    } catch (TsigException e) {
      throw new TransferFailed(
          "TSIG verification of the response from " + server + " failed: " + e.getMessage());
    }
  }

  /// RFC 8945 §5.3.1: if the request was signed, the last message of the response must be signed.
  public void requireSignedEnd() throws TransferFailed {
    if (!transaction.isFullyVerified()) {
      throw new TransferFailed(
          "the last message of the zone transfer from " + server + " has no TSIG record");
    }
  }

  /// Reads one message, which has a two-byte length prefix (RFC 1035 §4.2.2).
  private byte[] read() throws IOException {
    long deadlineNanos = System.nanoTime() + limits.responseTimeout().toNanos();
    int length = Short.toUnsignedInt(ByteBuffer.wrap(read(2, deadlineNanos)).getShort());
    return read(length, deadlineNanos);
  }

  private byte[] read(int length, long deadlineNanos) throws IOException {
    long transferDeadlineNanos = startNanos + limits.transferTimeout().toNanos();
    byte[] buffer = new byte[length];
    int at = 0;
    while (at < length) {
      long now = System.nanoTime();
      long leftNanos = Math.min(deadlineNanos - now, transferDeadlineNanos - now);
      if (leftNanos < 0) {
        throw new SocketTimeoutException();
      }
      int waitMillis = Math.toIntExact(Math.max(1, leftNanos / 1_000_000));
      int count = stream.read(buffer, at, length - at, waitMillis);
      if (count < 0) {
        throw new EOFException();
      }
      at += count;
    }
    return buffer;
  }

  private TransferFailed failed(IOException e) {
    var reason = describe(e);
    // A firewall may refuse the connection, close it, or let it time out.
    boolean isSilent =
        e instanceof SocketTimeoutException
            || e instanceof SocketException
            || e instanceof EOFException;
    return isSilent && bytes == 0 ? new NoResponseException(reason) : new TransferFailed(reason);
  }

  private String describe(IOException e) {
    return switch (e) {
      case SocketTimeoutException _ ->
          System.nanoTime() - startNanos > limits.transferTimeout().minus(TIMER_SLACK).toNanos()
              ? server + " did not complete its response within " + text(limits.transferTimeout())
              : "timed out after "
                  + text(limits.responseTimeout())
                  + " waiting for a message from "
                  + server;
      case EOFException _ ->
          server
              + " closed the connection "
              + (bytes == 0 ? "without responding" : "before the response was complete");
      case ConnectException _ ->
          "cannot connect to " + server + " over TCP: " + ExceptionText.of(e);
      case SSLException failure ->
          "the TLS connection to " + server + " failed: " + tlsReason(failure);
      default -> "the request to " + server + " failed: " + ExceptionText.of(e);
    };
  }

  /// Returns the reason for a TLS failure, with advice if the certificate is not trusted.
  private static String tlsReason(SSLException e) {
    var message = String.valueOf(e.getMessage());
    return e.getCause() instanceof TrustStore.UntrustedException
        ? message + "; use --tls-pin to trust its public key instead"
        : message;
  }

  private static String text(Duration duration) {
    return duration.toMillis() < 10_000
        ? duration.toMillis() + " ms"
        : duration.toSeconds() < 600 ? duration.toSeconds() + " s" : duration.toMinutes() + " min";
  }

  @Override
  public void close() {
    stream.close();
  }
}
