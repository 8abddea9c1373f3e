package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Problem.Severity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Collects the errors and warnings of one zone. A limited number of each is stored, and the rest
/// are only counted.
///
/// Not thread-safe: each zone load has its own instance.
public final class Problems {
  /// The default limit on stored errors, and separately on stored warnings.
  public static final int EACH_DEFAULT = 100;

  private final int eachMax;
  private final List<Problem> list = new ArrayList<>();
  private final Set<DomainName> namesWithAllowedErrors = new HashSet<>();
  private final Set<DomainName> publicOnlyNames = new HashSet<>();
  private final Set<Position> failedIncludes = new HashSet<>();
  private final ExportComments comments = new ExportComments();
  private boolean isPrivate;
  private int errors;
  private int warnings;

  private record Position(String file, int line) {}

  public Problems() {
    this(EACH_DEFAULT);
  }

  /// @param eachMax the limit on stored errors, and separately on stored warnings; at least 1
  public Problems(int eachMax) {
    if (eachMax < 1) {
      throw new IllegalArgumentException(
          "the limit on stored problems must be at least 1, not " + eachMax);
    }
    this.eachMax = eachMax;
  }

  /// Adds an error, which causes the zone to be rejected.
  public void error(String file, int line, String message, String advice) {
    add(new Problem(Severity.ERROR, file, line, message, advice));
  }

  /// Adds a warning, which does not prevent the zone from being served.
  public void warning(String file, int line, String message, String advice) {
    add(new Problem(Severity.WARNING, file, line, message, advice));
  }

  public void add(Problem problem) {
    int earlier = problem.severity() == Severity.ERROR ? errors++ : warnings++;
    if (earlier < eachMax) {
      list.add(problem);
    }
  }

  /// Warns that the records of an RRset have different TTLs (RFC 2181 §5.2).
  public void warnOfDifferentTtl(
      String file, int line, String owner, String type, int ttlSeconds, int earlierSeconds) {
    var message =
        "TTL "
            + ttlSeconds
            + " differs from TTL "
            + earlierSeconds
            + " of the previous "
            + type
            + " record; the smallest TTL is used for the whole RRset";
    var advice = "give all records with the same name and type the same TTL";
    add(new Problem(Severity.WARNING, file, line, message, advice).at(owner, type));
  }

  /// Returns whether the zone must be rejected because it has at least one error.
  public boolean refuse() {
    return errors > 0;
  }

  /// Returns whether the error limit has been reached, so the caller can stop checking.
  public boolean full() {
    return errors >= eachMax;
  }

  /// Returns the total number of errors, including those that were not stored.
  public int errors() {
    return errors;
  }

  /// Returns the total number of warnings, including those that were not stored.
  public int warnings() {
    return warnings;
  }

  /// Returns the stored problems in the order in which they were found.
  public List<Problem> list() {
    return List.copyOf(list);
  }

  void allowErrorsAt(DomainName name) {
    namesWithAllowedErrors.add(name);
  }

  /// Returns the names in `$ALLOW-ERRORS` directives ([ZoneTextWriter#allowErrors]).
  public Set<DomainName> namesWithAllowedErrors() {
    return Set.copyOf(namesWithAllowedErrors);
  }

  void addPublicOnly(DomainName name) {
    publicOnlyNames.add(name);
  }

  /// Returns the names in `$PUBLIC-ONLY` directives ([ZoneTextWriter#publicOnly]).
  public Set<DomainName> publicOnlyNames() {
    return Set.copyOf(publicOnlyNames);
  }

  void addFailedInclude(String file, int line) {
    failedIncludes.add(new Position(file, line));
  }

  /// Returns whether a problem concerns an `$INCLUDE` directive whose file cannot be read.
  public boolean isFailedInclude(Problem problem) {
    return failedIncludes.contains(new Position(problem.file(), problem.line()));
  }

  /// Returns the view and the overlay that the comments of an export describe.
  public ExportComments comments() {
    return comments;
  }

  void markPrivate() {
    isPrivate = true;
  }

  /// Returns whether the text has the `$PRIVATE` directive ([ZoneTextWriter#privateZone]).
  public boolean isPrivate() {
    return isPrivate;
  }
}
