package io.swarmdns.bench.faults;

import java.io.IOException;
import java.util.SplittableRandom;

/// Something that befalls one node of a swarm and is over when it returns; a node that was ended
/// starts again.
@FunctionalInterface
interface NodeDisruption {
  /// Does it.
  ///
  /// @return what was done, for people
  String inject(SoakNode node, SplittableRandom random) throws IOException, InterruptedException;
}
