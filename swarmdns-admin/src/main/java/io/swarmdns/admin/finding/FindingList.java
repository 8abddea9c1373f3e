package io.swarmdns.admin.finding;

import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.proto.ZoneFinding;
import io.swarmdns.proto.ZoneFinding.Severity;
import io.swarmdns.proto.ZoneFindings;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.RecordTypes;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Collects the findings about one zone, up to a limit for each severity. Thread-safe.
public final class FindingList {
  public static final String DANGLING = FindingCode.DANGLING_TARGET.toString();
  public static final String LAME = "lame-delegation";
  public static final String MAIL_POLICY = FindingCode.MAIL_POLICY.toString();

  private final ZoneId zone;
  private final int eachMax;
  private final Map<Severity, Set<CheckFinding>> found = new EnumMap<>(Severity.class);
  private boolean hasMore;

  public FindingList(ZoneId zone, int eachMax) {
    this.zone = zone;
    this.eachMax = eachMax;
  }

  /// Describes the findings of one kind about one RRset. Not thread-safe.
  public final class Subject {
    private final ZoneFinding.Builder message;
    private Optional<DomainName> target = Optional.empty();
    private Optional<DomainName> end = Optional.empty();
    private Optional<String> ofZoneFile = Optional.empty();

    private Subject(ZoneFinding.Builder message) {
      this.message = message;
    }

    /// Narrows the findings to one record.
    public Subject ofRecord(String rdata) {
      message.setData(rdata);
      return this;
    }

    /// See [CheckFinding#target] and [CheckFinding#end].
    Subject ofChain(DomainName first, DomainName last) {
      target = Optional.of(first);
      end = Optional.of(last);
      return this;
    }

    /// See [CheckFinding#ofZoneFile].
    Subject ofZoneFile(String warning) {
      ofZoneFile = Optional.of(warning);
      return this;
    }

    public void error(String text, String advice) {
      add(Severity.ERROR, text, advice);
    }

    public void warning(String text, String advice) {
      add(Severity.WARNING, text, advice);
    }

    public void unknown(String text) {
      add(Severity.UNKNOWN, text, "");
    }

    public void add(Severity severity, String text, String advice) {
      var finding = message.clone().setSeverity(severity).setMessage(text).setAdvice(advice);
      FindingList.this.add(new CheckFinding(finding.build(), target, end, ofZoneFile));
    }
  }

  ZoneId zone() {
    return zone;
  }

  /// Starts a finding that a change can also report as a warning.
  Subject about(FindingCode code, DomainName owner, int type) {
    return about(code.toString(), owner, type);
  }

  /// @param type 0 for the whole name
  public Subject about(String code, DomainName owner, int type) {
    return new Subject(
        ZoneFinding.newBuilder()
            .setZone(zone.toString())
            .setCode(code)
            .setOwner(owner.toString())
            .setType(type == 0 ? "" : RecordTypes.name(type)));
  }

  private synchronized void add(CheckFinding finding) {
    var same = found.computeIfAbsent(finding.message().getSeverity(), _ -> new LinkedHashSet<>());
    if (same.size() < eachMax) {
      same.add(finding);
    } else {
      markIncomplete();
    }
  }

  synchronized void markIncomplete() {
    hasMore = true;
  }

  synchronized boolean hasMore() {
    return hasMore;
  }

  /// Returns the errors first.
  synchronized List<CheckFinding> all() {
    return found.values().stream().flatMap(Set::stream).toList();
  }

  public ZoneFindings.Builder toMessage() {
    var messages = all().stream().map(CheckFinding::message).distinct().toList();
    return ZoneFindings.newBuilder().setMore(hasMore()).addAllFindings(messages);
  }
}
