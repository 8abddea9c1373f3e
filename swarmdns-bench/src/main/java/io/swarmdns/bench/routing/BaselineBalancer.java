package io.swarmdns.bench.routing;

import io.swarmdns.routing.pheromone.RelayFailure;
import io.swarmdns.routing.pheromone.RetryBudget;
import io.swarmdns.routing.pheromone.RouterConstants;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/// The base class of the load balancers that the SwarmDNS router is compared with. This class
/// counts the outstanding queries per server. It also applies the SwarmDNS router's retry budget
/// and its rule for ejecting failing servers, because the published algorithms specify neither.
///
/// A server is ejected, and so receives no queries, for 250 ms after three consecutive failures,
/// not counting overload responses. The ejection time doubles with each consecutive ejection, up to
/// 8 s. At most a third of the servers are ejected at once.
abstract class BaselineBalancer implements Balancer {
  private static final RouterConstants OURS = RouterConstants.STANDARD;
  private static final int DOUBLINGS_MAX = 5;

  final RandomGenerator random;
  final int servers;

  /// The number of this forwarder's unanswered queries at each server.
  final int[] outstanding;

  private final RetryBudget retries = new RetryBudget(OURS.retryShare(), OURS.retriesSavedMax());
  private final int[] usable;
  private final int[] failuresInARow;
  private final int[] ejections;
  private final long[] ejectedUntilNanos;

  BaselineBalancer(int servers, RandomGenerator random) {
    this.servers = servers;
    this.random = random;
    outstanding = new int[servers];
    usable = new int[servers];
    failuresInARow = new int[servers];
    ejections = new int[servers];
    ejectedUntilNanos = new long[servers];
  }

  /// Picks one of the first `count` servers in the array, or returns [#WAIT].
  abstract int pick(int[] from, int count, long nowNanos);

  @Override
  public final int choose(int[] candidates, int excluded, long nowNanos) {
    int count = 0;
    for (int server : candidates) {
      if (server != excluded && nowNanos >= ejectedUntilNanos[server]) {
        usable[count++] = server;
      }
    }
    if (count == 0) {
      count = allBut(candidates, excluded);
    }
    return count == 0 ? NO_SERVER : pick(usable, count, nowNanos);
  }

  private int allBut(int[] candidates, int excluded) {
    int count = 0;
    for (int server : candidates) {
      if (server != excluded) {
        usable[count++] = server;
      }
    }
    return count;
  }

  /// Returns a random index below `count` that differs from `one`, or 0 if `count` is 1.
  final int another(int one, int count) {
    return count == 1 ? 0 : (one + 1 + random.nextInt(count - 1)) % count;
  }

  @Override
  public void sent(int server, long nowNanos) {
    outstanding[server]++;
    retries.deposit();
  }

  @Override
  public void answered(int server, long nowNanos, long roundTripNanos, SimulatedLoadReport report) {
    outstanding[server]--;
    failuresInARow[server] = 0;
    ejections[server] = 0;
  }

  @Override
  public void failed(int server, long nowNanos, long roundTripNanos, RelayFailure reason) {
    outstanding[server]--;
    if (reason == RelayFailure.OVERLOAD || ++failuresInARow[server] < OURS.failuresToEject()) {
      return;
    }
    long ejected = Arrays.stream(ejectedUntilNanos).filter(until -> until > nowNanos).count();
    if (ejected < Math.max(1, (int) (servers * OURS.ejectedShareMax()))
        && ejectedUntilNanos[server] <= nowNanos) {
      int doublings = Math.min(ejections[server]++, DOUBLINGS_MAX);
      ejectedUntilNanos[server] = nowNanos + (OURS.ejectionNanos() << doublings);
      failuresInARow[server] = OURS.failuresToEject() - 1;
    }
  }

  @Override
  public final boolean mayRetry() {
    return retries.tryWithdraw();
  }

  /// Chooses a server at random.
  static final class RandomChoice extends BaselineBalancer {
    RandomChoice(int servers, RandomGenerator random) {
      super(servers, random);
    }

    @Override
    int pick(int[] from, int count, long nowNanos) {
      return from[random.nextInt(count)];
    }
  }

  /// Chooses the servers in turn. Each forwarder starts at a random server.
  static final class RoundRobin extends BaselineBalancer {
    private int turn;

    RoundRobin(int servers, RandomGenerator random) {
      super(servers, random);
      turn = random.nextInt(servers);
    }

    @Override
    int pick(int[] from, int count, long nowNanos) {
      return from[turn++ % count];
    }
  }

  /// Picks two random servers and chooses the one with fewer outstanding queries from this
  /// forwarder (Mitzenmacher, The Power of Two Choices in Randomized Load Balancing, 2001). Envoy
  /// and gRPC call this policy "least request".
  static final class LeastRequest extends BaselineBalancer {
    LeastRequest(int servers, RandomGenerator random) {
      super(servers, random);
    }

    @Override
    int pick(int[] from, int count, long nowNanos) {
      int one = random.nextInt(count);
      int other = another(one, count);
      return outstanding[from[one]] <= outstanding[from[other]] ? from[one] : from[other];
    }
  }
}
