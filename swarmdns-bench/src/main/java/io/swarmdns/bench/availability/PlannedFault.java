package io.swarmdns.bench.availability;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// The kind of a fault, and the role that its victim should have.
record PlannedFault(LossKind kind, Target.Role role) {
  /// Returns faults in random order, with each combination of kind and role equally often.
  static List<PlannedFault> schedule(int count, Random random) {
    var faults = new ArrayList<PlannedFault>();
    for (int i = 0; i < count; i++) {
      var kind = i % 2 == 0 ? LossKind.FROZEN : LossKind.KILLED;
      var role = i % 4 < 2 ? Target.Role.LEADER : Target.Role.FOLLOWER;
      faults.add(new PlannedFault(kind, role));
    }
    Collections.shuffle(faults, random);
    return faults;
  }
}
