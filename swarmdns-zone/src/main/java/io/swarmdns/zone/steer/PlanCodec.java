package io.swarmdns.zone.steer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swarmdns.zone.text.Prefix;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Converts a [SteeringPlan] to and from its stored form, which docs/formats/zone-stream.md
/// describes. Enumerations are stored by position, so new constants must be added at the end.
public final class PlanCodec {
  /// The size limit for an encoded plan, which must fit into the RDATA of one record.
  static final int BYTES_MAX = 60_000;

  private static final int VERSION = 1;
  private static final int VERSION_WITH_DETAILS = 2;
  private static final int VERSION_REFERENCE = 3;

  /// A smaller plan costs less than the notes that would share it.
  private static final int INLINE_BYTES_MAX = 512;

  private static final int DEPTH_MAX = 100;

  private PlanCodec() {}

  public static byte[] encode(SteeringPlan plan) {
    return encode(plan.name(), plan.rules(), plan.pools());
  }

  static byte[] encode(String name, List<SteeringRule> rules, List<Pool> pools) {
    boolean hasDetails = pools.stream().anyMatch(pool -> !pool.details().equals(PoolDetails.NONE));
    var out = new Writer();
    out.number(hasDetails ? VERSION_WITH_DETAILS : VERSION);
    out.text(name);
    out.bytes.writeBytes(RuleList.of(rules).encoded);
    out.list(pools, hasDetails ? out::detailedPool : out::pool);
    return out.bytes.toByteArray();
  }

  /// Like [#encode], but a large plan only refers to its [PlanParts].
  ///
  /// @param parts receives the parts, and must hold them while the result is in use
  public static byte[] encodeShared(SteeringPlan plan, Consumer<byte[]> parts) {
    var rules = RuleList.of(plan.rules());
    var pools = new Writer();
    pools.list(plan.pools(), pools::detailedPool);
    if (rules.encoded.length + pools.bytes.size() <= INLINE_BYTES_MAX) {
      return encode(plan);
    }
    var out = new Writer();
    out.number(VERSION_REFERENCE);
    for (byte[] part : List.of(rules.part(), PlanParts.of(pools.bytes.toByteArray()))) {
      parts.accept(part);
      out.bytes.write(part, 0, PlanParts.ID_BYTES);
    }
    out.text(plan.name());
    return out.bytes.toByteArray();
  }

  /// Returns the IDs of the parts that a stored plan refers to.
  public static List<ByteBuffer> references(byte[] plan) {
    return plan.length > 2 * PlanParts.ID_BYTES && plan[0] == VERSION_REFERENCE
        ? List.of(
            ByteBuffer.wrap(plan).slice(1, PlanParts.ID_BYTES),
            ByteBuffer.wrap(plan).slice(1 + PlanParts.ID_BYTES, PlanParts.ID_BYTES))
        : List.of();
  }

  static byte[] encodeRules(List<SteeringRule> rules) {
    var out = new Writer();
    out.list(rules, out::rule);
    return out.bytes.toByteArray();
  }

  static RuleList decodeRules(byte[] bytes) {
    var in = new Reader(ByteBuffer.wrap(bytes));
    return RuleList.of(in.list(in::rule));
  }

  /// @throws IllegalArgumentException if the bytes are not a valid plan
  public static SteeringPlan decode(byte[] bytes) {
    try {
      return new Reader(ByteBuffer.wrap(bytes)).plan();
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("the stored steering plan is malformed", e);
    }
  }

  static long id(TargetCheck check) {
    var out = new Writer();
    out.check(check.check());
    out.text(check.host());
    if (check.followsRedirects() || !check.zone().isEmpty()) {
      out.number(check.followsRedirects() ? 1 : 0);
      out.text(check.zone());
    }
    return hash(out.bytes.toByteArray());
  }

  /// Returns the first 64 bits of the SHA-256 hash of the bytes.
  public static long hash(byte[] bytes) {
    return ByteBuffer.wrap(sha256(bytes)).getLong();
  }

  static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the Java runtime does not provide SHA-256", e);
    }
  }

  private static final class Writer {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    /// Writes seven bits per byte, lowest bits first (LEB128).
    void number(int value) {
      int rest = value;
      for (; rest >= 0x80; rest >>>= 7) {
        bytes.write(rest | 0x80);
      }
      bytes.write(rest);
    }

    @SuppressWarnings("EnumOrdinal") // The positions are part of the format.
    void constant(Enum<?> value) {
      number(value.ordinal());
    }

    void text(String value) {
      byte[] encoded = value.getBytes(UTF_8);
      number(encoded.length);
      bytes.writeBytes(encoded);
    }

    <T> void list(List<T> values, Consumer<T> element) {
      number(values.size());
      values.forEach(element);
    }

    void rule(SteeringRule rule) {
      match(rule.match(), 0);
      list(rule.pools(), this::text);
    }

    void match(ClientMatch match, int depth) {
      checkDepth(depth);
      Consumer<ClientMatch> nested = operand -> match(operand, depth + 1);
      switch (match) {
        case ClientMatch.Everyone _ -> number(0);
        case ClientMatch.Networks(var networks) -> tagged(1, networks, it -> text(it.toString()));
        case ClientMatch.Continents(var codes) -> tagged(2, codes, this::text);
        case ClientMatch.Countries(var codes) -> tagged(3, codes, this::text);
        case ClientMatch.Subdivisions(var codes) -> tagged(4, codes, this::text);
        case ClientMatch.NodeRegions(var regions) -> tagged(5, regions, this::text);
        case ClientMatch.And(var operands) -> tagged(6, operands, nested);
        case ClientMatch.Or(var operands) -> tagged(7, operands, nested);
        case ClientMatch.Not(var operand) -> {
          number(8);
          nested.accept(operand);
        }
      }
    }

    private <T> void tagged(int tag, List<T> values, Consumer<T> element) {
      number(tag);
      list(values, element);
    }

    void pool(Pool pool) {
      text(pool.name());
      list(pool.targets(), this::target);
      list(pool.check().stream().toList(), this::check);
      number(pool.minimum());
      constant(pool.mode());
    }

    void detailedPool(Pool pool) {
      pool(pool);
      var details = pool.details();
      text(details.zone());
      list(details.options().stream().sorted().toList(), this::constant);
      map(details.checkedHosts(), this::text);
      map(details.addresses(), addresses -> list(addresses, this::text));
    }

    private <T> void map(Map<String, T> values, Consumer<T> value) {
      number(values.size());
      new TreeMap<>(values)
          .forEach((key, each) -> {
            text(key);
            value.accept(each);
          });
    }

    void target(Target target) {
      text(target.host());
      number(target.weight());
      constant(target.state());
    }

    void check(HealthCheck check) {
      constant(check.protocol());
      number(check.port());
      text(check.host());
      text(check.serverName());
      text(check.path());
      list(check.statuses(), this::number);
      text(check.text());
      text(check.userAgent());
      number(check.queryType());
      constant(check.certificate());
      number((int) check.timing().interval().toMillis());
      number((int) check.timing().timeout().toMillis());
      number(check.timing().rise());
      number(check.timing().fall());
      constant(check.reach());
    }
  }

  private static void checkDepth(int depth) {
    if (depth > DEPTH_MAX) {
      throw new IllegalArgumentException(
          "a condition of a steering rule is nested more than " + DEPTH_MAX + " levels deep");
    }
  }

  private record Reader(ByteBuffer in) {
    SteeringPlan plan() {
      var plan =
          switch (number()) {
            case VERSION -> new SteeringPlan(text(), list(this::rule), list(this::pool));
            case VERSION_WITH_DETAILS ->
                new SteeringPlan(text(), list(this::rule), list(this::detailedPool));
            case VERSION_REFERENCE -> referencedPlan();
            default ->
                throw new IllegalArgumentException(
                    "the stored steering plan has an unknown version");
          };
      if (in.hasRemaining()) {
        throw new IllegalArgumentException("the stored steering plan is followed by other data");
      }
      return plan;
    }

    SteeringPlan referencedPlan() {
      var rules = PlanParts.rules(partId());
      var pools = new Reader(ByteBuffer.wrap(PlanParts.content(PlanParts.get(partId()))));
      return new SteeringPlan(text(), rules, pools.list(pools::detailedPool));
    }

    ByteBuffer partId() {
      byte[] id = new byte[PlanParts.ID_BYTES];
      in.get(id);
      return ByteBuffer.wrap(id);
    }

    int number() {
      int value = 0;
      for (int shift = 0; shift < 28; shift += 7) {
        byte next = in.get();
        value |= (next & 0x7f) << shift;
        if (next >= 0) {
          return value;
        }
      }
      throw new IllegalArgumentException("the stored steering plan has an oversized number");
    }

    <T> T constant(T[] constants) {
      return constants[number()];
    }

    String text() {
      int length = number();
      var text = UTF_8.decode(in.slice(in.position(), length)).toString();
      in.position(in.position() + length);
      return text;
    }

    <T> List<T> list(Supplier<T> element) {
      var values = new ArrayList<T>();
      for (int left = number(); left > 0; left--) {
        values.add(element.get());
      }
      return values;
    }

    SteeringRule rule() {
      return new SteeringRule(match(0), list(this::text));
    }

    ClientMatch match(int depth) {
      checkDepth(depth);
      return switch (number()) {
        case 0 -> ClientMatch.EVERYONE;
        case 1 -> new ClientMatch.Networks(list(() -> Prefix.parse(text())));
        case 2 -> new ClientMatch.Continents(list(this::text));
        case 3 -> new ClientMatch.Countries(list(this::text));
        case 4 -> new ClientMatch.Subdivisions(list(this::text));
        case 5 -> new ClientMatch.NodeRegions(list(this::text));
        case 6 -> new ClientMatch.And(list(() -> match(depth + 1)));
        case 7 -> new ClientMatch.Or(list(() -> match(depth + 1)));
        case 8 -> new ClientMatch.Not(match(depth + 1));
        default ->
            throw new IllegalArgumentException("the stored steering plan has an unknown condition");
      };
    }

    Pool pool() {
      return new Pool(
          text(),
          list(() -> new Target(text(), number(), constant(Target.State.values()))),
          list(this::check).stream().findFirst(),
          number(),
          constant(Pool.Mode.values()));
    }

    Pool detailedPool() {
      return pool()
          .with(
              new PoolDetails(
                  text(),
                  Set.copyOf(list(() -> constant(PoolDetails.Option.values()))),
                  map(this::text),
                  map(() -> list(this::text))));
    }

    <T> Map<String, T> map(Supplier<T> value) {
      var values = new TreeMap<String, T>();
      for (int left = number(); left > 0; left--) {
        values.put(text(), value.get());
      }
      return values;
    }

    HealthCheck check() {
      return new HealthCheck(
          constant(HealthCheck.Protocol.values()),
          number(),
          text(),
          text(),
          text(),
          list(this::number),
          text(),
          text(),
          number(),
          constant(HealthCheck.Certificate.values()),
          new HealthCheck.Timing(
              Duration.ofMillis(number()), Duration.ofMillis(number()), number(), number()),
          constant(HealthCheck.Reach.values()));
    }
  }
}
