package io.swarmdns.zone.steer;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rules of a plan, with their stored form. Thousands of names can share rules with thousands
/// of networks, so the list is encoded and hashed only once. Immutable.
public final class RuleList extends AbstractList<SteeringRule> {
  private final List<SteeringRule> rules;
  private final int hash;
  final byte[] encoded;
  private byte @Nullable [] part;

  private RuleList(List<SteeringRule> rules) {
    this.rules = List.copyOf(rules);
    encoded = PlanCodec.encodeRules(rules);
    hash = rules.hashCode();
  }

  public static RuleList of(List<SteeringRule> rules) {
    return rules instanceof RuleList list ? list : new RuleList(rules);
  }

  synchronized byte[] part() {
    if (part == null) {
      part = PlanParts.of(encoded);
    }
    return part;
  }

  @Override
  public SteeringRule get(int index) {
    return rules.get(index);
  }

  @Override
  public int size() {
    return rules.size();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof RuleList list
        ? Arrays.equals(encoded, list.encoded)
        : super.equals(other);
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
