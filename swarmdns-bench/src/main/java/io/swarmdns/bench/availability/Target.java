package io.swarmdns.bench.availability;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/// The nodes and placement groups of one fault. The victim holds both groups.
///
/// @param entry the node that receives the updates
/// @param victim the node that is lost
/// @param held a group that the entry node holds
/// @param forwarded a group that the entry node does not hold
record Target(String entry, String victim, Group held, Group forwarded) {
  /// A node's role in a group that it holds.
  enum Role {
    LEADER,
    FOLLOWER;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// A placement group at the time of the fault.
  record Group(int number, List<String> holders, String leader) {
    Role roleOf(String holder) {
      return holder.equals(leader) ? Role.LEADER : Role.FOLLOWER;
    }
  }

  /// Selects a random target whose victim has the role in both groups. If the current leaders do
  /// not allow that, the victim has the role in one group.
  static Target choose(List<Group> groups, Role role, Random random) {
    List<Target> all = all(groups);
    for (int matches = 2; matches > 0; matches--) {
      int wanted = matches;
      var suitable = all.stream().filter(target -> target.groupsWith(role) == wanted).toList();
      if (!suitable.isEmpty()) {
        return suitable.get(random.nextInt(suitable.size()));
      }
    }
    throw new IllegalStateException("no " + role + " holds two groups that differ: " + groups);
  }

  private static List<Target> all(List<Group> groups) {
    var targets = new ArrayList<Target>();
    for (Group held : groups) {
      for (Group forwarded : groups) {
        var entries = new ArrayList<>(held.holders());
        entries.removeAll(forwarded.holders());
        var victims = new ArrayList<>(held.holders());
        victims.retainAll(forwarded.holders());
        for (String entry : entries) {
          victims.forEach(victim -> targets.add(new Target(entry, victim, held, forwarded)));
        }
      }
    }
    return targets;
  }

  private int groupsWith(Role role) {
    return (held.roleOf(victim) == role ? 1 : 0) + (forwarded.roleOf(victim) == role ? 1 : 0);
  }
}
