package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.Problem.Severity;
import io.swarmdns.zone.text.RdataRules;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Collects findings, up to a limit for each severity.
final class Findings {
  /// The limit on stored errors, and separately on stored warnings.
  static final int EACH_MAX = 100;

  private final List<Finding> list = new ArrayList<>();
  private int errors;
  private int warnings;

  private final Predicate<DomainName> allowsErrors;
  private final int eachMax;

  Findings() {
    this(_ -> false);
  }

  /// @param allowsErrors the names at which errors are only warnings, unless the zone cannot be
  ///   served with them
  Findings(Predicate<DomainName> allowsErrors) {
    this(allowsErrors, EACH_MAX);
  }

  Findings(Predicate<DomainName> allowsErrors, int eachMax) {
    this.allowsErrors = allowsErrors;
    this.eachMax = eachMax;
  }

  void error(DomainName owner, int type, int record, String message, String advice) {
    error(owner, type, record, message, advice, type == RrType.CNAME || type == RrType.DNAME);
  }

  /// @param isServable whether the zone can be served despite the error
  void error(
      DomainName owner, int type, int record, String message, String advice, boolean isServable) {
    if (isServable && allowsErrors.test(owner)) {
      var servers = type == 0 ? RdataRules.BIND : RdataRules.BIND_AND_KNOT;
      warning(owner, type, null, record, message + servers, advice);
    } else if (errors++ < eachMax) {
      list.add(new Finding(Severity.ERROR, owner, type, null, record, message, advice));
    }
  }

  void warning(DomainName owner, int type, String message, String advice) {
    warning(owner, type, null, 1, message, advice);
  }

  /// @param data the RDATA of the affected record, or null for any record of the type
  /// @param record the position of the affected record among the matching ones, starting at 1
  void warning(
      DomainName owner,
      int type,
      @Nullable ByteBuffer data,
      int record,
      String message,
      String advice) {
    if (warnings++ < eachMax) {
      list.add(new Finding(Severity.WARNING, owner, type, data, record, message, advice));
    }
  }

  /// Returns whether both the error limit and the warning limit have been reached.
  boolean full() {
    return errors >= eachMax && warnings >= eachMax;
  }

  boolean hasOmitted() {
    return errors > eachMax || warnings > eachMax;
  }

  List<Finding> list() {
    return List.copyOf(list);
  }
}
