package io.swarmdns.zone.answer;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.select.Steering;
import io.swarmdns.zone.sign.EditSigner;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SignatureTimes;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.sign.ZoneKey;
import io.swarmdns.zone.steer.ClientMatch;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.SteeringRule;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.TestDerivations;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.text.Prefix;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A responder in region `fra` for one zone, in which tests steer names and set the health of
/// targets.
final class SteeringFixture implements AutoCloseable {
  static final DomainName ORIGIN = DomainName.parse("example.test.");
  static final HealthCheck CHECK = HealthCheck.of(HealthCheck.Protocol.TCP, 443);
  static final int TTL = 30;

  private static final String ZONE =
      """
      @ SOA ns hostmaster 1 3600 600 86400 300
      @ NS ns
      @ MX 10 www
      ns A 192.0.2.53
      alias CNAME www
      static A 192.0.2.80
      """;

  final Steering steering = new Steering("fra", Runnable::run);
  final ZoneStore store = ResponderFixture.store(new Epochs(), ORIGIN.toString(), ZONE);
  final ServedZones served = new ServedZones(store, steering);
  final ResponderFixture responder = new ResponderFixture(ResponderSettings.DEFAULT, store, served);

  /// Returns a checked pool.
  ///
  /// @param targets each a host, optionally followed by `=` and a weight
  static Pool pool(String name, Pool.Mode mode, int minimum, String... targets) {
    var parsed =
        Stream.of(targets)
            .map(text -> (text.contains("=") ? text : text + "=1").split("=", 2))
            .map(parts -> new Target(parts[0], Integer.parseInt(parts[1]), Target.State.AUTO))
            .toList();
    return new Pool(name, parsed, Optional.of(CHECK), minimum, mode);
  }

  static Pool pool(String name, String... targets) {
    return pool(name, Pool.Mode.ALL, 1, targets);
  }

  static ClientMatch networks(String... networks) {
    return new ClientMatch.Networks(Stream.of(networks).map(Prefix::parse).toList());
  }

  /// Returns a plan that sends the matching clients to one pool, and all others to another.
  static SteeringPlan split(ClientMatch match, Pool matching, Pool others) {
    var rules =
        List.of(
            new SteeringRule(match, List.of(matching.name())),
            new SteeringRule(ClientMatch.EVERYONE, List.of(others.name())));
    return new SteeringPlan("split", rules, List.of(matching, others));
  }

  /// Returns a plan with one rule, which names the pools in order.
  static SteeringPlan failover(Pool... pools) {
    var names = Stream.of(pools).map(Pool::name).toList();
    return new SteeringPlan(
        "failover", List.of(new SteeringRule(ClientMatch.EVERYONE, names)), List.of(pools));
  }

  static DomainName name(String relative) {
    return DomainName.parse(relative + "." + ORIGIN);
  }

  void commit(ZoneChange change) {
    var result = store.commit(List.of(change));
    assertInstanceOf(Commit.Done.class, result, result.toString());
  }

  /// Steers a name as the leader would.
  ///
  /// @param down the targets that the leader considers down
  void steer(String relative, SteeringPlan plan, String... down) {
    var owner = name(relative);
    byte[] policy = {1, 'p'};
    var source = new EditOperation.SetRRset(owner, RrType.STEER, TTL, List.of(policy));
    commit(new ZoneChange.Update(ZoneId.of(ORIGIN), List.of(source)));
    var downIds = Stream.of(down).map(SteeringFixture::id).toList();
    Derivation derivation;
    try (var zone = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      var stored = SourceRecord.at(zone.get(), owner).orElseThrow();
      derivation = TestDerivations.steered(stored, TTL, List.of(plan), id -> !downIds.contains(id));
    }
    commit(new ZoneChange.Update(ZoneId.of(ORIGIN), List.of(derivation.operation())));
  }

  private static long id(String host) {
    return CHECK.id(new Target(host));
  }

  /// Replaces this node's verdicts.
  void verdicts(Map<String, Boolean> upByHost) {
    var byId = new HashMap<Long, Boolean>();
    upByHost.forEach((host, isUp) -> byId.put(id(host), isUp));
    steering.health().replace(byId);
  }

  /// Signs the zone and all later edits with a new key, and returns that key.
  DNSKEYRecord sign(SigningPlan.Denial denial) throws Exception {
    var generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    var pair = generator.generateKeyPair();
    var dnskey =
        new DNSKEYRecord(
            Name.fromConstantString(ORIGIN.toString()),
            DClass.IN,
            600,
            KeyData.ZONE_KEY | KeyData.ENTRY_POINT,
            DNSKEYRecord.Protocol.DNSSEC,
            DNSSEC.Algorithm.ECDSAP256SHA256,
            pair.getPublic());
    var key = new ZoneKey(dnskey.rdataToWireCanonical(), data -> sign(pair.getPrivate(), data));
    var plan =
        new SigningPlan(
            Map.of(RrType.DNSKEY, new RRsetData(600, List.of(key.data()))),
            List.of(key),
            List.of(key),
            denial,
            SignatureTimes.at(Instant.now(), Duration.ofDays(7), 0));
    store.signBy(_ -> Optional.of(new EditSigner(plan, store.hasher())));
    commit(new ZoneChange.Sign(ZoneId.of(ORIGIN), List.of(), /* isAnew= */ true));
    return dnskey;
  }

  private static byte[] sign(PrivateKey key, byte[] data) {
    try {
      var signature = Signature.getInstance("SHA256withECDSAinP1363Format");
      signature.initSign(key);
      signature.update(data);
      return signature.sign();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Returns a query with the DO bit.
  ///
  /// @param subnet a network such as `192.0.2.0/24`, or empty for a query without ECS
  static byte[] query(String relative, int type, String subnet) {
    var options = new ArrayList<EDNSOption>();
    if (!subnet.isEmpty()) {
      String[] parts = subnet.split("/", 2);
      options.add(
          new ClientSubnetOption(Integer.parseInt(parts[1]), InetAddress.ofLiteral(parts[0])));
    }
    return ResponderFixture.withOpt(
        ResponderFixture.message(relative + "." + ORIGIN, type),
        new OPTRecord(1232, 0, 0, ExtendedFlags.DO, options));
  }

  Message send(String relative, int type, String subnet) {
    return responder.send(query(relative, type, subnet)).orElseThrow();
  }

  /// Returns the data of the answer's records without signatures, sorted and separated by spaces.
  static String answer(Message response) {
    String[] data =
        response.getSection(Section.ANSWER).stream()
            .filter(record -> record.getType() != Type.RRSIG)
            .map(Record::rdataToString)
            .toArray(String[]::new);
    Arrays.sort(data);
    return String.join(" ", data);
  }

  static int scope(Message response) {
    var option = response.getOPT().getOptions(EDNSOption.Code.CLIENT_SUBNET).getFirst();
    return ((ClientSubnetOption) option).getScopePrefixLength();
  }

  @Override
  public void close() {
    responder.close();
  }
}
