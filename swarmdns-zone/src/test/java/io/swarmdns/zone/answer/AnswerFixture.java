package io.swarmdns.zone.answer;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.message.Query;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.select.Steering;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneFinder;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.usage.TrafficSink;
import io.swarmdns.zone.usage.UsageKeys;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Master;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Builds a zone from zone file text, answers queries with [ZoneAnswer] and parses the responses
/// with dnsjava.
final class AnswerFixture {
  private static final NameHash HASH = new NameHash(42);

  private final ZoneVersion zone;
  private final MessageWriter writer = new MessageWriter();
  private final ServedZones served = new ServedZones(new ZoneStore(HASH, ZoneValidator.NONE));
  private final ZoneAnswer answer =
      new ZoneAnswer(
          HASH,
          writer,
          new SteeredAnswer(new Steering(), writer),
          new ZoneFinder(served),
          new TrafficRecorder(new TrafficSink(new UsageKeys(0)), served));
  private final QueryState pending = new QueryState(new Query(HASH));
  private final long buffer = Arena.global().allocate(65_535 + 2 * 64, 64).address();

  AnswerFixture(String origin, String text) {
    zone = build(origin, text);
  }

  /// @param zone the text of a [ZoneId]
  static ZoneVersion build(String zone, String text) {
    var id = ZoneId.parse(zone);
    try (var builder = new ZoneBuilder(id, HASH);
        var master =
            new Master(
                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
                Name.fromString(id.origin().toString()),
                3600)) {
      for (Record r = master.nextRecord(); r != null; r = master.nextRecord()) {
        byte[] owner = r.getName().toWire();
        byte[] rdata = r.rdataToWireCanonical();
        builder.record(
            owner, owner.length, r.getType(), (int) r.getTTL(), rdata, 0, rdata.length, 1);
      }
      return builder.build();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the response, or an empty result if the response does not fit into `limit` bytes.
  Optional<Message> query(String question, int type, boolean dnssec, int limit) {
    try {
      var query =
          ResponderFixture.withOpt(
              ResponderFixture.message(question, type),
              new OPTRecord(512, 0, 0, dnssec ? ExtendedFlags.DO : 0));
      Memory.copyFromArray(query, 0, buffer, query.length);
      if (pending.query.parse(buffer, query.length) != Query.Verdict.WELL_FORMED) {
        throw new IllegalArgumentException(question);
      }
      var name = pending.query.name();
      writer.begin(buffer, name.length(), limit);
      pending.apexLabel = name.labelCount() - zone.originLabels();
      if (!answer.write(zone, pending, false)) {
        return Optional.empty();
      }
      Memory.putShort(buffer + 2, (answer.isAuthoritative() ? 0x8400 : 0x8000) | answer.rcode());
      Memory.putShort(buffer + 6, answer.answerCount());
      Memory.putShort(buffer + 8, answer.authorityCount());
      Memory.putShort(buffer + 10, answer.additionalCount());
      byte[] wire = new byte[writer.position()];
      Memory.copyToArray(buffer, wire, 0, wire.length);
      return Optional.of(new Message(wire));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Summarizes the response in one line: the RCODE, the AA flag, and the records of each section
  /// without TTL and class.
  String query(String question, int type) {
    return summary(query(question, type, false, 65_535).orElseThrow());
  }

  static String summary(Message message) {
    var text = new StringBuilder();
    text.append(org.xbill.DNS.Rcode.string(message.getRcode()));
    text.append(message.getHeader().getFlag(org.xbill.DNS.Flags.AA) ? " aa" : "");
    for (int section = Section.ANSWER; section <= Section.ADDITIONAL; section++) {
      text.append(" |");
      for (var record : message.getSection(section)) {
        text.append(' ').append(record.getName()).append(' ');
        text.append(Type.string(record.getType()));
        if (record.getType() != Type.SOA && record.getType() != Type.RRSIG) {
          text.append(' ').append(record.rdataToString()).append(';');
        } else {
          text.append(';');
        }
      }
    }
    return text.toString();
  }
}
