package io.swarmdns.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.quic.QuicTokenHandler;
import io.swarmdns.transport.core.ClientPrefix;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.crypto.KeyGenerator;
import javax.crypto.Mac;

/// Creates and validates QUIC Retry tokens (RFC 9000 §8.1.2). A client must prove its source
/// address with a token before the server computes a signature or allocates memory for the
/// connection. A token consists of a timestamp, a MAC and the client's original connection ID.
/// Confined to one event loop.
final class QuicRetryTokens implements QuicTokenHandler {

  private static final int MAC_BYTES = 16;
  private static final int ID_AT = Long.BYTES + MAC_BYTES;
  private static final int ID_BYTES_MAX = 20;
  private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Mac mac;
  private final Predicate<ClientPrefix> admitsHandshake;

  /// @param admitsHandshake is called only for proven addresses, so that spoofed packets cannot use
  ///   up the limit of another network
  QuicRetryTokens(Predicate<ClientPrefix> admitsHandshake) {
    this.admitsHandshake = admitsHandshake;
    try {
      mac = Mac.getInstance("HmacSHA256");
      mac.init(KeyGenerator.getInstance("HmacSHA256").generateKey());
    } catch (GeneralSecurityException e) {
      throw new AssertionError("every Java runtime supports HMAC-SHA256", e);
    }
  }

  @Override
  public boolean writeToken(ByteBuf out, ByteBuf id, InetSocketAddress client) {
    long now = System.nanoTime();
    out.writeLong(now)
        .writeBytes(computeMac(now, id, client))
        .writeBytes(id, id.readerIndex(), id.readableBytes());
    return true;
  }

  @Override
  public int validateToken(ByteBuf token, InetSocketAddress client) {
    if (token.readableBytes() <= ID_AT) {
      return -1;
    }
    var rest = token.duplicate();
    long madeNanos = rest.readLong();
    byte[] shown = ByteBufUtil.getBytes(rest.readSlice(MAC_BYTES));
    return System.nanoTime() - madeNanos < VALID_NANOS
            && MessageDigest.isEqual(shown, computeMac(madeNanos, rest, client))
            && admitsHandshake.test(ClientPrefix.of(client.getAddress()))
        ? ID_AT
        : -1;
  }

  @Override
  public int maxTokenLength() {
    return ID_AT + ID_BYTES_MAX;
  }

  private byte[] computeMac(long madeNanos, ByteBuf id, InetSocketAddress client) {
    var address = ClientPrefix.of(client.getAddress());
    mac.update(
        ByteBuffer.allocate(3 * Long.BYTES)
            .putLong(madeNanos)
            .putLong(address.high())
            .putLong(address.low())
            .flip());
    return Arrays.copyOf(mac.doFinal(ByteBufUtil.getBytes(id)), MAC_BYTES);
  }
}
