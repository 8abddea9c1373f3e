package io.swarmdns.admin.rpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.peer.channel.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Limits the memory that the replies to reading requests occupy, in HTTP and gRPC together.
/// Thread-safe.
///
/// The size of a reply is unknown in advance. A request therefore first waits for a fixed minimum,
/// or for its estimated [WorkingMemory] if that is larger. Its [Reservation] then grows with the
/// messages that it holds. Growth never waits, so requests that hold memory cannot deadlock: a
/// request that does not fit is rejected.
///
/// A credential may hold half of the budget. New requests of clients stop earlier, at a quarter for
/// a credential and at three quarters for the node. The remainder lets running requests grow, and
/// admits the calls of other nodes, whose requests would otherwise wait for each other. A request
/// with a large estimate may cross the limit of a quarter, so that it can run at all.
public final class ReplyBudget {
  private static final int HEAP_DIVISOR = 3;
  private static final long MINIMUM_BYTES = 2 << 20;

  /// Approximates the heap that a message and its encoded copy need per serialized byte.
  private static final int HEAP_BYTES_PER_BYTE = 2;

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  static final int WAITING_PER_CREDENTIAL_MAX = 512;

  private final long totalBytes;
  private final long minimumBytes;
  private final Limits hardLimits;
  private final Limits clientLimits;
  private final Duration timeout;

  // These fields, and those of all reservations, are guarded by `this`.
  private final Map<Caller, Long> bytesByCredential = new HashMap<>();
  private final List<Waiter> waiters = new ArrayList<>();
  private long usedBytes;

  private record Limits(long credentialBytes, long nodeBytes) {}

  private record Waiter(
      Reservation reservation, long bytes, Limits limits, CountDownLatch admitted) {}

  /// @param timeout the longest wait of a client's request
  ReplyBudget(long totalBytes, Duration timeout) {
    this.totalBytes = totalBytes;
    this.timeout = timeout;
    // A credential may run 4 to 24 requests, or 48 forwarded ones, and so cannot fill a call pool.
    minimumBytes = Math.clamp(MINIMUM_BYTES, totalBytes / 96, totalBytes / 16);
    hardLimits = new Limits(totalBytes / 2, totalBytes);
    clientLimits = new Limits(totalBytes / 4, totalBytes / 4 * 3);
  }

  static ReplyBudget ofHeap() {
    return new ReplyBudget(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR, TIMEOUT);
  }

  /// Returns an empty reservation. Never waits.
  public Reservation open(Caller credential) {
    return new Reservation(credential);
  }

  synchronized long usedBytes() {
    return usedBytes;
  }

  synchronized int waiting() {
    return waiters.size();
  }

  private long bytesOf(Caller credential) {
    return bytesByCredential.getOrDefault(credential, 0L);
  }

  private boolean fits(Caller credential, long moreBytes, Limits limits) {
    return bytesOf(credential) + moreBytes <= limits.credentialBytes
        && usedBytes + moreBytes <= limits.nodeBytes;
  }

  /// Only the minimum of a request must fit below the limit of its credential. The rest of its
  /// estimate may reach the hard limit.
  private Limits widened(Limits limits, long bytes) {
    long credentialBytes = limits.credentialBytes + bytes - minimumBytes;
    return new Limits(Math.min(credentialBytes, hardLimits.credentialBytes), limits.nodeBytes);
  }

  /// Admits the waiting requests that fit. The credential with the least memory comes first, and
  /// its requests are admitted in the order of their arrival.
  private void admitWaiters() {
    while (!waiters.isEmpty()) {
      var next =
          waiters.stream()
              .filter(waiter -> fits(waiter.reservation.credential, waiter.bytes, waiter.limits))
              .min(Comparator.comparingLong(waiter -> bytesOf(waiter.reservation.credential)))
              .orElse(null);
      if (next == null) {
        return;
      }
      waiters.remove(next);
      next.reservation.floorBytes = next.bytes;
      next.reservation.setHeld(Math.max(next.bytes, next.reservation.heldBytes));
      next.admitted.countDown();
    }
  }

  private StatusRuntimeException busy(Caller credential, long moreBytes, Limits limits) {
    var reason =
        bytesOf(credential) + moreBytes > limits.credentialBytes
            ? "the requests with this credential use their whole share of this node's memory for"
                + " replies; retry later, with fewer concurrent requests or smaller pages"
            : "this node's memory for replies is in use; retry later, or use another node";
    return Status.RESOURCE_EXHAUSTED.withDescription(reason).asRuntimeException();
  }

  private StatusRuntimeException tooLarge() {
    return Status.RESOURCE_EXHAUSTED
        .withDescription(
            "the reply needs more than the %d MiB of memory that one credential may use on this node; request less data, or raise -Xmx in the node's SWARMDNS_JAVA_OPTS"
                .formatted(totalBytes / 2 >> 20))
        .asRuntimeException();
  }

  /// The memory of one request. Its methods take the serialized size of messages, and throw a
  /// [StatusRuntimeException] with RESOURCE_EXHAUSTED if the memory is not available.
  public final class Reservation implements AutoCloseable {
    private final Caller credential;
    private long floorBytes;
    private long messageBytes;
    private long heldBytes;
    private int owners = 1;

    private Reservation(Caller credential) {
      this.credential = credential;
    }

    /// Waits for the minimum, on behalf of a client that is connected to this node.
    public void admit() throws InterruptedException {
      admit(0);
    }

    /// Like [#admit()], for a request with an estimate of its [WorkingMemory].
    void admit(long workingBytes) throws InterruptedException {
      admit(workingBytes, clientLimits, timeout);
    }

    /// Waits for the [WorkingMemory] of a further step, unless the minimum covers that step.
    public void admitStep(long workingBytes) throws InterruptedException {
      if (workingBytes > minimumBytes) {
        admit(workingBytes);
      }
    }

    /// Like [#admit(long)], on behalf of another node. The wait ends before that node's timeout,
    /// which would report this node as unreachable.
    void admitForwarded(long workingBytes) throws InterruptedException {
      admit(workingBytes, hardLimits, timeout.dividedBy(2));
    }

    private void admit(long workingBytes, Limits limits, Duration wait)
        throws InterruptedException {
      // An estimate can be too high, so a request is rejected only if it exceeds the whole budget.
      if (workingBytes > totalBytes) {
        throw tooLarge();
      }
      // A request of the maximum size can start beside one small request of its credential, but
      // not beside another request of this size on the node.
      long bytes =
          Math.clamp(workingBytes, minimumBytes, hardLimits.credentialBytes - minimumBytes);
      var waiter = new Waiter(this, bytes, widened(limits, bytes), new CountDownLatch(1));
      synchronized (ReplyBudget.this) {
        requireOpen();
        if (floorBytes >= bytes) {
          return;
        }
        if (waiters.stream().filter(each -> each.reservation.credential.equals(credential)).count()
            >= WAITING_PER_CREDENTIAL_MAX) {
          throw busy(credential, bytes, waiter.limits);
        }
        waiters.add(waiter);
        // Requests that kept the memory of an earlier step would wait for each other.
        floorBytes = 0;
        resize(messageBytes);
        admitWaiters();
      }
      boolean isStillWaiting;
      try {
        var _ = waiter.admitted.await(wait.toNanos(), TimeUnit.NANOSECONDS);
      } finally {
        synchronized (ReplyBudget.this) {
          isStillWaiting = waiters.remove(waiter);
        }
      }
      synchronized (ReplyBudget.this) {
        requireOpen();
        if (isStillWaiting) {
          throw busy(credential, bytes, waiter.limits);
        }
      }
    }

    /// Accounts for further messages, or for fewer if the size is negative.
    public void add(long bytes) {
      synchronized (ReplyBudget.this) {
        resize(messageBytes + bytes);
      }
    }

    /// Sets the total size of the messages that the request holds. After a failure, the request
    /// must drop its messages: their memory goes to the other requests at once, so that not all of
    /// them fail together.
    public void resize(long bytes) {
      synchronized (ReplyBudget.this) {
        if (owners == 0) {
          return;
        }
        long wanted = Math.max(floorBytes, bytes * HEAP_BYTES_PER_BYTE);
        long more = wanted - heldBytes;
        if (more > 0 && !fits(credential, more, hardLimits)) {
          var failure =
              wanted > hardLimits.credentialBytes ? tooLarge() : busy(credential, more, hardLimits);
          resize(0);
          throw failure;
        }
        messageBytes = bytes;
        setHeld(wanted);
        if (more < 0) {
          admitWaiters();
        }
      }
    }

    /// Adds an owner, which must also close this reservation.
    Reservation retain() {
      synchronized (ReplyBudget.this) {
        requireOpen();
        owners++;
        return this;
      }
    }

    private void requireOpen() {
      if (owners == 0) {
        throw Status.CANCELLED.withDescription("the call has ended").asRuntimeException();
      }
    }

    private void setHeld(long bytes) {
      long more = bytes - heldBytes;
      heldBytes = bytes;
      usedBytes += more;
      bytesByCredential.merge(credential, more, Long::sum);
      bytesByCredential.remove(credential, 0L);
    }

    @Override
    public void close() {
      synchronized (ReplyBudget.this) {
        if (owners > 0 && --owners == 0) {
          waiters.removeIf(waiter -> waiter.reservation.equals(this));
          setHeld(0);
          admitWaiters();
        }
      }
    }
  }
}
