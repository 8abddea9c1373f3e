package io.swarmdns.zone.answer;

import io.swarmdns.zone.limit.Network;
import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.text.AddressBits;
import io.swarmdns.zone.usage.QueryTail;
import io.swarmdns.zone.usage.TrafficSink;
import io.swarmdns.zone.usage.UsageKeys;
import io.swarmdns.zone.usage.UsageTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// Sets up a [Responder] with zones and sends queries to it. Not thread-safe.
final class ResponderFixture implements AutoCloseable {
  private static final UsageTable USAGE = new UsageTable(1 << 18, 0);

  /// The client address 192.0.2.53, as the low 64 bits of an IPv4-mapped IPv6 address.
  static final long CLIENT = 0x0000_ffff_c000_0235L;

  private static final NameHash HASH = new NameHash(42);
  private static final int SLOTS = 64;
  private static final int QUERY_SLOT_BYTES = 1024;
  private static final int ANSWER_SLOT_BYTES = 65_535;
  private static final int ANSWER_STRIDE = ANSWER_SLOT_BYTES + Memory.SLACK_BYTES + 1;

  /// A memory copy may write past its end, by less than one word.
  private static final int WORD_BYTES = 8;

  private static final byte UNTOUCHED = 0x5a;

  private final Arena arena = Arena.ofShared();
  private final long queries = arena.allocate(SLOTS * (QUERY_SLOT_BYTES + 64L), 64).address();
  private final long answers = arena.allocate((long) SLOTS * ANSWER_STRIDE, 64).address();
  final QueryCounters counters = new QueryCounters();
  final Responder responder;
  final ZoneStore store;

  /// The source and destination addresses of the next queries.
  AddressBits client = new AddressBits(0, CLIENT);

  AddressBits local = new AddressBits(0, 0);

  ResponderFixture(ResponderSettings settings, String origin, String zone) {
    store = store(new Epochs(), origin, zone);
    responder =
        new Responder(new ServedZones(store), settings, counters, QueryTap.NONE, recordingSink());
  }

  /// Creates a fixture that answers from `served`, which may contain zones outside `store`.
  ResponderFixture(ResponderSettings settings, ZoneStore store, ServedZones served) {
    this.store = store;
    responder = new Responder(served, settings, counters, QueryTap.NONE, recordingSink());
  }

  /// Statistics are on by default, so the tests of the engine record them too.
  private static TrafficSink recordingSink() {
    var sink = new TrafficSink(new UsageKeys(1));
    sink.usage = USAGE;
    sink.tails = List.of(new QueryTail(Optional.empty(), new Network(0, 0, 0)));
    return sink;
  }

  /// Creates a store that contains one zone.
  static ZoneStore store(Epochs epochs, String origin, String zone) {
    var store = new ZoneStore(HASH, ZoneValidator.NONE, epochs);
    store.commit(List.of(new ZoneChange.Replace(AnswerFixture.build(origin, zone))));
    return store;
  }

  static byte[] query(String name, int type) {
    return wire(message(name, type));
  }

  static Message message(String name, int type) {
    try {
      var query = Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
      query.getHeader().setID(7);
      return query;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static byte[] withOpt(Message query, OPTRecord opt) {
    query.addRecord(opt, Section.ADDITIONAL);
    return wire(query);
  }

  private static byte[] wire(Message message) {
    return message.toWire();
  }

  /// Sends the messages as one batch and returns the responses. An element is empty if its message
  /// was not answered.
  List<Optional<byte[]>> send(Batch.Transport transport, List<byte[]> messages) {
    return send(transport, messages, ANSWER_SLOT_BYTES, (byte) 0);
  }

  /// Sends the messages as one batch and returns the responses. Fails if the responder writes past
  /// the end of a response buffer.
  ///
  /// @param room the size of each response buffer, 512 to 65535 bytes
  /// @param behind the byte that fills the memory after each query
  List<Optional<byte[]>> send(
      Batch.Transport transport, List<byte[]> messages, int room, byte behind) {
    return send(new Batch(transport, SLOTS), messages, room, behind);
  }

  /// Sends the messages in a batch that the caller has configured, for example for relaying, and
  /// returns the responses.
  List<Optional<byte[]>> send(Batch batch, List<byte[]> messages) {
    return send(batch, messages, ANSWER_SLOT_BYTES, (byte) 0);
  }

  private List<Optional<byte[]>> send(Batch batch, List<byte[]> messages, int room, byte behind) {
    for (int i = 0; i < messages.size(); i++) {
      byte[] message = messages.get(i);
      long query = queries + i * (QUERY_SLOT_BYTES + 64L);
      long answer = answers + (long) i * ANSWER_STRIDE;
      Memory.copyFromArray(message, 0, query, message.length);
      Memory.view(query + message.length, Memory.SLACK_BYTES).fill(behind);
      guard(answer, room).fill(UNTOUCHED);
      int slot = batch.add(query, message.length, answer, room, client.high(), client.low(), 5353);
      batch.localAddress(slot, local.high(), local.low());
    }
    responder.answer(batch);
    List<Optional<byte[]>> replies = new ArrayList<>();
    for (int slot = 0; slot < batch.size(); slot++) {
      byte[] bytes = new byte[batch.answerLength(slot)];
      Memory.copyToArray(batch.answerAddress(slot), bytes, 0, bytes.length);
      replies.add(bytes.length == 0 ? Optional.empty() : Optional.of(bytes));
      checkUntouched(guard(batch.answerAddress(slot), room));
    }
    return replies;
  }

  private static MemorySegment guard(long answer, int room) {
    return Memory.view(answer + room + WORD_BYTES, Memory.SLACK_BYTES - WORD_BYTES);
  }

  private static void checkUntouched(MemorySegment guard) {
    for (long at = 0; at < guard.byteSize(); at++) {
      if (guard.get(ValueLayout.JAVA_BYTE, at) != UNTOUCHED) {
        throw new AssertionError(
            "memory was overwritten "
                + (at + WORD_BYTES)
                + " bytes past the end of a response buffer");
      }
    }
  }

  Optional<Message> send(byte[] message) {
    return send(Batch.Transport.UDP, List.of(message)).getFirst().map(ResponderFixture::parse);
  }

  static Message parse(byte[] bytes) {
    try {
      return new Message(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    responder.close();
    arena.close();
  }
}
