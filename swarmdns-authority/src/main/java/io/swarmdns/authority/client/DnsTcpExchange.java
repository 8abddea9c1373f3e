package io.swarmdns.authority.client;

import io.swarmdns.authority.tsig.TsigSession;
import io.swarmdns.authority.tsig.TsigSession.TsigException;
import io.swarmdns.zone.name.Rcode;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLException;

/// A connection to a primary for one question and its answer, which may be any number of messages.
/// Each must be whole within a bounded time, however slowly its bytes come, and so must all
/// together. Blocks; belongs to one thread.
public final class DnsTcpExchange implements AutoCloseable {
  /// Waits are in whole milliseconds, and may end before the time is over.
  private static final Duration TIMER_SLACK = Duration.ofMillis(10);

  private final PrimaryServer primary;
  private final DnsClient client;
  private final TransferLimits limits;
  private final long startNanos = System.nanoTime();
  private final DnsResponseStream stream;
  private final Optional<TsigSession> tsig;
  private final int id;
  private final OutboundQuery question;
  private long bytes;

  /// Connects, and asks.
  public DnsTcpExchange(PrimaryServer primary, OutboundQuery question, DnsClient client)
      throws TransferFailed {
    this.primary = primary;
    this.question = question;
    this.client = client;
    limits = client.limits();
    id = client.newId();
    tsig = primary.key().map(TsigSession::new);
    byte[] plain = question.message(id);
    byte[] query = tsig.map(signing -> signing.sign(plain, client.nowSeconds())).orElse(plain);
    try {
      stream = client.send(primary, query);
    } catch (SocketTimeoutException e) {
      throw new NoResponseException(primary + " does not answer");
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /// The next message, its signature checked and taken off.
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
          primary + " sends more than " + (limits.bytes() >> 20) + " MiB for one zone");
    }
    byte[] plain = verifyTsig(message);
    reader.beginResponse(plain);
    validateResponse(primary, question, reader, id);
    return plain;
  }

  private byte[] verifyTsig(byte[] message) throws TransferFailed {
    if (tsig.isEmpty()) {
      return message;
    }
    try {
      return tsig.get().verifyResponse(message, client.nowSeconds());
    } catch (TsigException e) {
      throw new TransferFailed(
          primary + " answers with a signature that counts for nothing: " + e.getMessage());
    }
  }

  /// Holds that a message answers a question.
  public static void validateResponse(
      PrimaryServer primary, OutboundQuery question, DnsResponseReader answer, int id)
      throws TransferFailed {
    if (!answer.isResponse() || answer.id() != id) {
      throw new TransferFailed(primary + " answers another question than it was asked");
    }
    boolean isNone = question instanceof OutboundQuery.Records && answer.rcode() == Rcode.NXDOMAIN;
    if (answer.rcode() != 0 && !isNone) {
      throw new TransferFailed(
          primary + " does not give " + question.text() + ": " + RcodeHints.text(answer.rcode()));
    }
  }

  /// Holds that the end of the answer is signed, if any of it had to be.
  public void requireSignedEnd() throws TransferFailed {
    if (tsig.isPresent() && !tsig.get().isComplete()) {
      throw new TransferFailed(primary + " has not signed the end of the zone");
    }
  }

  private byte[] read() throws IOException {
    long messageNanos = System.nanoTime();
    var in = new DataInputStream(new DeadlineInput(messageNanos));
    byte[] message = new byte[in.readUnsignedShort()];
    in.readFully(message);
    return message;
  }

  /// Reads as long as there is time for the message, and for all of them.
  private final class DeadlineInput extends InputStream {

    private final long messageNanos;

    DeadlineInput(long messageNanos) {

      this.messageNanos = messageNanos;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int from, int length) throws IOException {
      var left = left(limits.responseTimeout(), messageNanos);
      var leftInAll = left(limits.transferTimeout(), startNanos);
      long waitMillis = Math.max(1, Math.min(left.toMillis(), leftInAll.toMillis()));
      return stream.read(to, from, length, Math.toIntExact(waitMillis));
    }

    private static Duration left(Duration max, long sinceNanos) throws SocketTimeoutException {
      var left = max.minusNanos(System.nanoTime() - sinceNanos);
      if (left.isNegative()) {
        throw new SocketTimeoutException();
      }
      return left;
    }
  }

  private TransferFailed failed(IOException e) {
    var reason = describe(e);
    // Filters refuse a connection, close it, or let it wait.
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
              ? primary + " has not sent the whole zone within " + text(limits.transferTimeout())
              : primary + " has been silent for " + text(limits.responseTimeout());
      case EOFException _ ->
          primary + " has closed the connection " + (bytes == 0 ? "unasked" : "too early");
      case ConnectException _ -> primary + " takes no TCP connections: " + e.getMessage();
      case SSLException failure ->
          primary + " does not prove by TLS who it is: " + tlsReason(failure);
      default -> primary + ": " + e.getMessage();
    };
  }

  /// Java's own words for the usual reason are no help.
  private static String tlsReason(SSLException e) {
    var said = String.valueOf(e.getMessage());
    return said.contains("PKIX path building failed")
        ? "no authority that is known here has signed its certificate; see --tls-pin"
        : said;
  }

  static String text(Duration duration) {
    return duration.toMillis() < 10_000
        ? duration.toMillis() + " ms"
        : duration.toSeconds() < 600 ? duration.toSeconds() + " s" : duration.toMinutes() + " min";
  }

  @Override
  public void close() {
    stream.close();
  }
}
