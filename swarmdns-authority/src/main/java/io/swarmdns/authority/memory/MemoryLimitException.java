package io.swarmdns.authority.memory;

import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.MemoryReport;
import io.swarmdns.proto.Refused;

/// Thrown when an operation does not fit into a node's memory limit. The message is shown to
/// operators.
public final class MemoryLimitException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  MemoryLimitException(String node, MemoryReport memory, long neededBytes) {
    super(
        "not enough memory on "
            + node
            + ": at least "
            + Math.ceilDiv(neededBytes, 1 << 20)
            + " MiB are needed, including working memory, but only "
            + Math.max(0, memory.getFreeBytes() >> 20)
            + " MiB of the memory limit of "
            + (memory.getLimitBytes() >> 20)
            + " MiB are available; raise the memory limit, or delete zones");
  }

  public Refused refused(String zone) {
    return ZoneMessages.refused(Refused.Kind.HEAP_FULL, zone, String.valueOf(getMessage()), "");
  }
}
