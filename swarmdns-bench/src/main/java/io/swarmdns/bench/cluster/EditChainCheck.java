package io.swarmdns.bench.cluster;

import com.google.protobuf.ByteString;
import io.grpc.StatusException;
import io.swarmdns.proto.HistoryEntry;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The result of comparing the edits that were acknowledged to an [EditChainWriter] with a node's
/// copy of the zone.
///
/// @param lost the number of acknowledged edits whose record is missing from the zone
/// @param doubled the number of duplicate request IDs in the zone's history
public record EditChainCheck(int lost, int doubled) {
  /// Checks a node's copy of the zone after the writer has finished.
  ///
  /// @throws IOException if the zone or its history cannot be read from the node
  public static EditChainCheck at(BenchNode node, EditChainWriter writer)
      throws IOException, InterruptedException {
    int lost = missingSteps(owners(node, writer.origin()), writer.steps());
    try {
      return new EditChainCheck(lost, doubled(node, writer));
    } catch (StatusException e) {
      throw new IOException(
          "cannot read the history of zone " + writer.origin() + " from node " + node.name(), e);
    }
  }

  /// Returns whether the node's copy of the zone contains the records of an [EditChainWriter]'s
  /// edits (steps) 1 to `steps`, without gaps.
  public static boolean isChain(BenchNode node, String origin, int steps)
      throws IOException, InterruptedException {
    return missingSteps(owners(node, origin), steps) == 0;
  }

  /// Returns how many of an [EditChainWriter]'s edits (steps) the node's copy of the zone contains.
  public static int stepsAt(BenchNode node, String origin)
      throws IOException, InterruptedException {
    return (int)
        owners(node, origin).stream()
            .filter(owner -> owner.matches(EditChainWriter.CHAIN + "-[0-9]+"))
            .count();
  }

  private static int doubled(BenchNode node, EditChainWriter writer) throws StatusException {
    Set<ByteString> seen = new HashSet<>();
    int doubled = 0;
    for (HistoryEntry entry : node.admin().history(writer.origin())) {
      if (!seen.add(entry.getRequestId())) {
        doubled++;
      }
    }
    return doubled;
  }

  private static int missingSteps(Set<String> owners, int steps) {
    return (int)
        IntStream.rangeClosed(1, steps)
            .filter(step -> !owners.contains(EditChainWriter.owner(step)))
            .count();
  }

  /// Returns the first label of each owner name in the zone. Works whether the exported names are
  /// relative or absolute.
  static Set<String> owners(BenchNode node, String origin)
      throws IOException, InterruptedException {
    try {
      return node.admin()
          .text(origin)
          .lines()
          .filter(line -> !line.isEmpty() && !Character.isWhitespace(line.charAt(0)))
          .map(line -> line.split("[. \t]", 2)[0])
          .collect(Collectors.toSet());
    } catch (StatusException e) {
      throw new IOException("cannot export zone " + origin + " from node " + node.name(), e);
    }
  }

  EditChainCheck plus(EditChainCheck other) {
    return new EditChainCheck(lost + other.lost, doubled + other.doubled);
  }
}
