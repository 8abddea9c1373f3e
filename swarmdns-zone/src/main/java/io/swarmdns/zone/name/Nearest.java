package io.swarmdns.zone.name;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/// Finds the closest match for a misspelled word, for "did you mean" suggestions.
public final class Nearest {
  private static final int COMPARED_MAX = 64;

  private Nearest() {}

  /// Returns the candidate with the smallest edit distance to `written`, or empty if no candidate
  /// is close enough to be a plausible correction.
  public static Optional<String> to(String written, Collection<String> candidates) {
    if (written.length() > COMPARED_MAX) {
      return Optional.empty();
    }
    return candidates.stream()
        .filter(candidate -> distance(written, candidate) <= 1 + written.length() / 3)
        .min(
            Comparator.<String>comparingInt(candidate -> distance(written, candidate))
                // The first letter is rarely the mistyped one.
                .thenComparing(candidate -> !candidate.regionMatches(0, written, 0, 1)));
  }

  /// Computes the Levenshtein distance, keeping only one row of the matrix in memory.
  static int distance(String a, String b) {
    int[] row = new int[b.length() + 1];
    for (int j = 0; j < row.length; j++) {
      row[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j < row.length; j++) {
        int replaced = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[b.length()];
  }
}
