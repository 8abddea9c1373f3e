package io.swarmdns.system;

/// Formats a count with the matching form of its noun, such as "1 zone" or "2,000 zones".
public final class Plural {
  private Plural() {}

  /// @param noun a singular noun that forms its plural with "s"
  public static String of(long count, String noun) {
    return of(count, noun, noun + "s");
  }

  /// Use this form for an irregular plural, or to include a verb: "zone has", "zones have".
  public static String of(long count, String singular, String plural) {
    // A formatter would take a twentieth of the time of a preview with thousands of new zones.
    String number = count < 1_000 ? Long.toString(count) : "%,d".formatted(count);
    return number + " " + (count == 1 ? singular : plural);
  }
}
