package io.swarmdns.bench.change;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.text.TextSource;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures deleting all names below an empty non-terminal from a zone store. Each deletion must
/// determine whether the non-terminal still exists, without scanning the names deleted earlier.
@Command(
    name = "deletion",
    description = "Measures the time to delete a name, with few and with many deleted siblings.",
    footer = "%nExample:%n  scripts/bench deletion --names 10000")
public final class DeletionBench extends BenchCommand {
  private static final ZoneId ZONE = ZoneId.ofOrigin("deletion.test.");
  private static final int FEW_DIVISOR = 10;

  /// The highest accepted ratio of the deletion time per name with many names to the time with few
  /// names. Quadratic behaviour would give a ratio of [#FEW_DIVISOR].
  private static final double GROWTH_MAX = 4;

  private enum Order {
    ASCENDING,
    DESCENDING,
    SHUFFLED,
    ONE_COMMIT
  }

  @Option(names = "--names", description = "number of names to delete; default: ${DEFAULT-VALUE}")
  int names = 30_000;

  @Override
  public Integer call() {
    IdleMachineCheck.warnIfBusy();
    boolean linear = true;
    for (var order : Order.values()) {
      var _ = microsPerName(order, names); // warms up the JIT compiler
      double few = microsPerName(order, Math.max(1, names / FEW_DIVISOR));
      double many = microsPerName(order, names);
      System.out.printf(
          "RESULT deletion case=%s names=%d us_per_name=%.1f growth=%.2f%n",
          order.name().toLowerCase(Locale.ROOT), names, many, many / few);
      linear &= many / few < GROWTH_MAX;
    }
    return linear ? 0 : 1;
  }

  private static double microsPerName(Order order, int count) {
    var owners =
        IntStream.range(0, count).mapToObj(i -> "n%07d.x.%s".formatted(i, ZONE.origin())).toList();
    var edits = new ArrayList<RRsetEdit>();
    owners.forEach(owner -> edits.add(RRsetEdit.delete(DomainName.parse(owner), RrType.A)));
    List<List<RRsetEdit>> commits =
        switch (order) {
          case ASCENDING -> oneByOne(edits);
          case DESCENDING -> oneByOne(edits.reversed());
          case SHUFFLED -> {
            Collections.shuffle(edits, new Random(1));
            yield oneByOne(edits);
          }
          case ONE_COMMIT -> List.of(edits);
        };
    var store = storeWith(owners);
    long startNanos = System.nanoTime();
    commits.forEach(commit -> commit(store, new ZoneChange.Edit(ZONE, commit)));
    return (System.nanoTime() - startNanos) / 1e3 / count;
  }

  private static List<List<RRsetEdit>> oneByOne(List<RRsetEdit> edits) {
    return edits.stream().map(List::of).toList();
  }

  private static ZoneStore storeWith(List<String> owners) {
    var text =
        new StringBuilder("$TTL 300\n@ SOA ns.test. host.test. 1 4h 1h 2w 5m\n@ NS ns.test.\n");
    owners.forEach(owner -> text.append(owner).append(" A 192.0.2.1\n"));
    var store = new ZoneStore(NameHash.random(), ZoneValidator.NONE);
    var loaded =
        new ZoneTextLoader(store.hasher(), InstantSource.system())
            .load(TextSource.of("deletion", text.toString()), ZONE, _ -> {});
    commit(store, new ZoneChange.Replace(loaded.version().orElseThrow()));
    return store;
  }

  private static void commit(ZoneStore store, ZoneChange change) {
    if (store.commit(List.of(change)) instanceof Commit.Refused refused) {
      throw new IllegalStateException("the store rejected a change: " + refused.errors());
    }
  }
}
