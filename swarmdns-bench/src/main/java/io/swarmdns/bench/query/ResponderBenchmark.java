package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchPaths;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.check.ZoneFileLoader;
import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.limit.RateLimits;
import io.swarmdns.zone.limit.RatePolicy;
import io.swarmdns.zone.limit.RateTable;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.text.ZoneFileReader;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// Measures the time and allocation per query of the [Responder], in batches of 32 and without
/// network I/O. Like the server's event loops, each benchmark thread has its own responder, and all
/// threads answer from the same zone.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 3, time = 2)
@Fork(1)
public class ResponderBenchmark {
  private static final int BATCH = 32;
  private static final int QUERIES = 200_000 / BATCH * BATCH;
  private static final int ANSWER_BYTES = 4096;
  private static final int HEAD_BYTES = 4;
  private static final long CLIENT = 0x0000_ffff_7f00_0001L;
  private static final int RATE_TABLE_BYTES = 16 << 20;

  /// The state that all benchmark threads share. In the server, the event loops share the same
  /// state.
  @State(Scope.Benchmark)
  public static class Shared {
    @Param({"135k", "2100k"})
    String zone = "";

    @Param({
      "POSITIVE",
      "REFERRAL",
      "NXDOMAIN",
      "NODATA",
      "MIXED",
      "SIGNED",
      "SIGNED_NSEC",
      "COOKIES"
    })
    QueryMix mix = QueryMix.MIXED;

    /// Whether rate limiting is enabled. All queries come from one client, so all threads update
    /// the same counters.
    @Param("false")
    boolean limited;

    private final ZoneStore store = new ZoneStore(NameHash.random(), ZoneValidator.NONE);
    private ResponderSettings settings = ResponderSettings.DEFAULT;
    private byte[] queries = {};

    /// Loads the zone and the queries.
    @Setup
    public void prepare() throws IOException, InterruptedException {
      var home = BenchPaths.of(Path.of("").toAbsolutePath());
      var benchZone = BenchZone.named(zone);
      Path file = benchZone.file(home.data(), mix.signing());
      var reader = new ZoneFileReader(file.toAbsolutePath().resolveSibling("."));
      var loader = new ZoneFileLoader(reader, store.hasher(), InstantSource.system());
      var loaded = loader.load(file, DomainName.parse(benchZone.origin()), _ -> {});
      store.commit(List.of(new ZoneChange.Replace(loaded.version().orElseThrow())));
      queries = Files.readAllBytes(mix.file(benchZone, home.data()));
      if (limited) {
        settings = limited(settings);
      }
    }

    private static ResponderSettings limited(ResponderSettings like) {
      int most = RateLimits.RATE_MAX;
      var limits = new RateLimits(most, most, most, most, most, 0, 24, 56, List.of());
      return new ResponderSettings(
          like.udpAnswerMaxBytes(),
          like.nsid(),
          like.version(),
          like.identity(),
          like.anyInFull(),
          like.keepaliveTenths(),
          like.cookies(),
          new RateLimiting(
              limits,
              new RatePolicy(0, 0, RatePolicy.Mode.ENFORCE),
              new RateTable(RATE_TABLE_BYTES)));
    }
  }

  private final Batch[] batches = new Batch[QUERIES / BATCH];
  private int next;

  @SuppressWarnings("NullAway.Init") // set by prepare()
  private Responder responder;

  /// Creates this thread's responder and query batches.
  @Setup
  public void prepare(Shared shared) {
    responder = new Responder(shared.store, shared.settings);
    load(shared.queries);
    next = ThreadLocalRandom.current().nextInt(batches.length);
  }

  private void load(byte[] file) {
    var queries = ByteBuffer.wrap(file);
    long answers =
        Arena.global().allocate(BATCH * (ANSWER_BYTES + Memory.SLACK_BYTES), 64).address();
    long messages =
        Arena.global().allocate(queries.remaining() + (long) Memory.SLACK_BYTES, 64).address();
    for (int i = 0; i < QUERIES; i++) {
      if (i % BATCH == 0) {
        batches[i / BATCH] = new Batch(Batch.Transport.UDP, BATCH);
      }
      int length = queries.getShort();
      queries.position(queries.position() + HEAD_BYTES - Short.BYTES);
      Memory.copyFromArray(file, queries.position(), messages, length);
      long answer = answers + i % BATCH * (long) (ANSWER_BYTES + Memory.SLACK_BYTES);
      batches[i / BATCH].add(messages, length, answer, ANSWER_BYTES, 0, CLIENT, 5353);
      messages += length;
      queries.position(queries.position() + length);
    }
  }

  @Benchmark
  @OperationsPerInvocation(BATCH)
  public void answer() {
    responder.answer(batches[next]);
    next = next + 1 == batches.length ? 0 : next + 1;
  }
}
