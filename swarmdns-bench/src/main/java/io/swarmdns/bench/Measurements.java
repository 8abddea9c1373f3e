package io.swarmdns.bench;

import java.util.ArrayList;
import java.util.List;

/// The values of one metric over several rounds.
public final class Measurements {
  private final List<Double> values = new ArrayList<>();

  public void add(double value) {
    values.add(value);
  }

  public int count() {
    return values.size();
  }

  public double median() {
    var sorted = values.stream().sorted().toList();
    int middle = sorted.size() / 2;
    return sorted.size() % 2 == 1
        ? sorted.get(middle)
        : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
  }

  public double min() {
    return values.stream().mapToDouble(value -> value).min().orElse(0);
  }

  public double max() {
    return values.stream().mapToDouble(value -> value).max().orElse(0);
  }
}
