package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TargetServer;
import io.swarmdns.authority.tsig.TsigSession;
import io.swarmdns.authority.tsig.TsigSession.Received;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.testkit.peer.FreePort;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.Flags;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Master;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// A primary server on the loopback interface that sends scripted, possibly invalid responses over
/// TCP. It does not listen on UDP.
final class ScriptedPrimary implements AutoCloseable {
  private final ServerSocket listening;

  /// Handles a connection after its request has been read.
  @FunctionalInterface
  interface Script {
    void run(Answer answer) throws Exception;
  }

  /// @param key the TSIG key that the server accepts; empty if it does not use TSIG
  ScriptedPrimary(Optional<TsigSharedKey> key, Script script) throws IOException {
    listening = new ServerSocket(FreePort.choose(), 10, InetAddress.getLoopbackAddress());
    Thread.ofVirtual()
        .start(() -> {
          while (!listening.isClosed()) {
            try (var socket = listening.accept()) {
              script.run(new Answer(socket, key));
            } catch (Exception e) {
              // The client has disconnected, or the test has finished.
            }
          }
        });
  }

  TargetServer as(Optional<TsigSharedKey> key) {
    return new TargetServer(
        new ServerAddress(listening.getInetAddress(), listening.getLocalPort()), key);
  }

  /// The response to one request.
  static final class Answer {
    final Message question;
    private final OutputStream out;
    private final Optional<TsigSession> tsig;

    Answer(Socket socket, Optional<TsigSharedKey> key) throws IOException {
      var in = new DataInputStream(socket.getInputStream());
      byte[] query = new byte[in.readUnsignedShort()];
      in.readFully(query);
      question = new Message(query);
      out = socket.getOutputStream();
      long now = System.currentTimeMillis() / 1_000;
      tsig =
          TsigSession.verifyRequest(query, _ -> key, now) instanceof Received.Signed signed
              ? Optional.of(signed.session())
              : Optional.empty();
    }

    /// Builds a response from records in zone file format, with absolute names and explicit TTLs.
    Message message(String... records) throws IOException {
      var message = new Message(question.getHeader().getID());
      message.getHeader().setFlag(Flags.QR);
      message.getHeader().setFlag(Flags.AA);
      for (var text : records) {
        message.addRecord(record(text), Section.ANSWER);
      }
      return message;
    }

    /// Sends a message with these records. The message is signed if the request had a valid TSIG
    /// record.
    void send(String... records) throws IOException {
      send(message(records).toWire(Message.MAXLENGTH));
    }

    /// Sends a message with these records, and with the EXPIRE option if the request has the
    /// option.
    void sendWithExpire(int seconds, String... records) throws IOException {
      var message = message(records);
      var opt = question.getOPT();
      if (opt != null && !opt.getOptions(EDNSOption.Code.EDNS_EXPIRE).isEmpty()) {
        var other = new GenericEDNSOption(EDNSOption.Code.NSID, new byte[5]);
        var expire =
            new GenericEDNSOption(
                EDNSOption.Code.EDNS_EXPIRE, ByteBuffer.allocate(4).putInt(seconds).array());
        message.addRecord(new OPTRecord(1232, 0, 0, 0, other, expire), Section.ADDITIONAL);
      }
      send(message.toWire(Message.MAXLENGTH));
    }

    void sendError(int rcode) throws IOException {
      var message = message();
      message.getHeader().setRcode(rcode);
      send(message.toWire(Message.MAXLENGTH));
    }

    void send(byte[] plain) throws IOException {
      send(plain, _ -> {});
    }

    /// @param harm modifies the message after it has been signed
    void send(byte[] plain, Consumer<byte[]> harm) throws IOException {
      long now = System.currentTimeMillis() / 1_000;
      byte[] message = tsig.map(signing -> signing.sign(plain, now)).orElse(plain);
      harm.accept(message);
      sendRaw(message);
    }

    /// Sends a message without signing it.
    void sendRaw(byte[] message) throws IOException {
      out.write(
          ByteBuffer.allocate(2 + message.length)
              .putShort((short) message.length)
              .put(message)
              .array());
    }

    void sendByte(int b) throws IOException {
      out.write(b);
    }
  }

  private static Record record(String text) throws IOException {
    try (var master =
        new Master(new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII)), Name.root)) {
      return master.nextRecord();
    }
  }

  @Override
  public void close() throws IOException {
    listening.close();
  }
}
