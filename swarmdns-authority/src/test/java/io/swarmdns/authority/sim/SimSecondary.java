package io.swarmdns.authority.sim;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.xfrout.XfrRequest;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A simulated secondary server for the cluster's zones. It transfers a zone from a random node
/// after a NOTIFY message, and has no refresh timer.
final class SimSecondary implements ExternalServer {
  private static final int SECOND = 1_000_000;
  private static final int PAUSE_MICROS_MAX = 8 * SECOND;

  /// For this long after the last fault, a node may lag so far that NOTIFY is sent without waiting
  /// for it.
  private static final int LAGGING_MICROS_MAX = 10 * SECOND;

  private static final int[] MESSAGE_BYTES = {700, 16_000};
  private static final int DATAGRAM_BYTES = 512;

  private final String name;
  private final ServerAddress address;
  private final ClusterSimulation cluster;
  private final EventQueue queue;
  private final RandomGenerator random;
  private final Trace trace;
  private final Map<DomainName, ModelZone> copies = new TreeMap<>();
  private boolean isUp = true;
  private boolean faultsStopped;
  private long faultsStoppedMicros;

  SimSecondary(
      String name,
      ServerAddress address,
      ClusterSimulation cluster,
      EventQueue queue,
      RandomGenerator random,
      Trace trace) {
    this.name = name;
    this.address = address;
    this.cluster = cluster;
    this.queue = queue;
    this.random = random;
    this.trace = trace;
  }

  ServerAddress address() {
    return address;
  }

  @Override
  public boolean isUp() {
    return isUp;
  }

  @Override
  public boolean faultsStopped() {
    return faultsStopped;
  }

  void start() {
    queue.after(
        random.nextInt(12 * SECOND),
        () -> {
          if (!faultsStopped) {
            isUp = !isUp;
            start();
          }
        });
  }

  void stopFaults() {
    faultsStopped = true;
    faultsStoppedMicros = queue.nowMicros();
    isUp = true;
  }

  void forget(DomainName origin) {
    copies.remove(origin);
  }

  @Override
  public List<byte[]> answer(byte[] query, boolean isDatagram) {
    Message request;
    try {
      request = new Message(query);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    var origin = origin(request.getQuestion());
    var answer = new Message(request.getHeader().getID());
    answer.getHeader().setFlag(Flags.QR);
    answer.getHeader().setFlag(Flags.AA);
    answer.getHeader().setOpcode(request.getHeader().getOpcode());
    answer.addRecord(request.getQuestion(), Section.QUESTION);
    var copy = copies.get(origin);
    if (request.getHeader().getOpcode() == Opcode.NOTIFY) {
      int serial = (int) ((SOARecord) request.getSection(Section.ANSWER).getFirst()).getSerial();
      trace.add(name, "receives NOTIFY for", origin, serial);
      if (faultsStopped && queue.nowMicros() > faultsStoppedMicros + LAGGING_MICROS_MAX) {
        cluster.requireSerial(origin, serial);
      }
      fetchSoon(origin, serial, SECOND / 2);
    } else if (copy == null) {
      answer.getHeader().setRcode(Rcode.REFUSED);
    } else {
      answer.addRecord(soa(origin, copy.serial()), Section.ANSWER);
    }
    return List.of(answer.toWire(DATAGRAM_BYTES));
  }

  private static DomainName origin(Record question) {
    byte[] wire = question.getName().toWireCanonical();
    return DomainName.ofWire(wire, 0, wire.length);
  }

  private static Record soa(DomainName origin, int serial) {
    long unsigned = serial & 0xffffffffL;
    var zone = ModelRecords.name(origin);
    return new SOARecord(zone, DClass.IN, 0, Name.root, Name.root, unsigned, 0, 0, 0, 0);
  }

  /// Retries the transfer with backoff until this server has the announced serial or the zone no
  /// longer exists.
  private void fetchSoon(DomainName origin, int serial, int pauseMicros) {
    queue.after(
        1 + random.nextInt(pauseMicros),
        () -> {
          if (isUp) {
            fetch(origin);
          }
          var copy = copies.get(origin);
          if (cluster.zones().containsKey(origin)
              && (copy == null || SerialArithmetic.isAbove(serial, copy.serial()))) {
            fetchSoon(origin, serial, Math.min(PAUSE_MICROS_MAX, 2 * pauseMicros));
          }
        });
  }

  /// Transfers the zone from one random node.
  private void fetch(DomainName origin) {
    var machine = cluster.anyUp();
    var node = machine == null || !cluster.isMember(machine) ? null : machine.node();
    if (node == null || !node.isRunning() || !node.isReady()) {
      return;
    }
    var held = node.store().lease(ZoneId.of(origin));
    if (held.isEmpty()) {
      return;
    }
    try (var lease = held.get()) {
      if (!cluster.isOutdated(origin, node)) {
        transferFrom(node, lease);
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void transferFrom(SimNode node, Lease<ZoneVersion> zone) throws InterruptedException {
    var origin = zone.get().origin();
    var copy = copies.get(origin);
    boolean byDatagram = copy != null && random.nextInt(4) == 0;
    var records = requestTransfer(node, zone.get(), copy, byDatagram);
    if (records.isEmpty() || records.size() == 1 && byDatagram) {
      records = requestTransfer(node, zone.get(), copy, false);
    }
    if (records.isEmpty()) {
      return; // The transfer was aborted.
    }
    int serial = (int) ((SOARecord) records.getFirst()).getSerial();
    if (copy != null && !SerialArithmetic.isAbove(serial, copy.serial())) {
      return;
    }
    var next = new ReceivedZone(copy).after(records);
    var there = ModelZone.read(zone.get());
    trace.add(name, "takes", origin, serial, node.name(), records.size());
    if (!next.isSame(there)) {
      throw new InvariantViolation(
          "%s built %s from its copy %s and the transfer %s, but %s has %s"
              .formatted(name, next, copy, records, node.name(), there));
    }
    copies.put(origin, next);
  }

  /// Requests a transfer and returns its records; empty if the connection breaks.
  private List<Record> requestTransfer(
      SimNode node, ZoneVersion zone, @Nullable ModelZone copy, boolean byDatagram)
      throws InterruptedException {
    var type = copy == null ? Type.AXFR : Type.IXFR;
    var query =
        Message.newQuery(Record.newRecord(ModelRecords.name(zone.origin()), type, DClass.IN));
    if (copy != null) {
      query.addRecord(soa(zone.origin(), copy.serial()), Section.AUTHORITY);
    }
    var serial = copy == null ? OptionalInt.empty() : OptionalInt.of(copy.serial());
    int bytesMax =
        byDatagram ? DATAGRAM_BYTES : MESSAGE_BYTES[random.nextInt(MESSAGE_BYTES.length)];
    int messagesMax =
        faultsStopped || random.nextInt(6) > 0 ? Integer.MAX_VALUE : random.nextInt(3);
    var messages = new ArrayList<byte[]>();
    var sent =
        node.transfers()
            .orElseThrow()
            .responder()
            .send(
                new XfrRequest(query.toWire(), zone.origin(), serial, byDatagram, bytesMax),
                zone,
                message -> messages.size() < messagesMax && messages.add(message));
    return sent.complete() ? records(messages) : List.of();
  }

  private static List<Record> records(List<byte[]> messages) {
    var records = new ArrayList<Record>();
    for (var message : messages) {
      try {
        records.addAll(new Message(message).getSection(Section.ANSWER));
      } catch (IOException e) {
        throw new InvariantViolation("cannot parse a transfer message: " + e);
      }
    }
    return records;
  }

  /// Describes a zone of which this server lacks the current version; empty if there is none.
  String missing() {
    for (var zone : cluster.zones().entrySet()) {
      var copy = copies.get(zone.getKey());
      if (copy == null || !zone.getValue().isSame(copy)) {
        return "%s has %s of %s, not %d"
            .formatted(
                name,
                copy == null ? "nothing" : "serial " + copy.serial(),
                zone.getKey(),
                zone.getValue().serial());
      }
    }
    return "";
  }
}
