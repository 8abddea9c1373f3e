package io.swarmdns.authority.problem;

import io.swarmdns.proto.ClusterProblem.Severity;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A condition that needs an operator's attention. [ProblemMessages] converts problems to and from
/// the messages of gossip and of the admin API.
///
/// @param kind empty if the table lacks the code, for example because a newer node has sent it
/// @param code the code in the list of problems and in the metrics
/// @param subject a type and a name, such as `group 3`; empty if the zone, the nodes or the cluster
///   are the subject
/// @param message the condition, without the remedy
/// @param nodes the nodes that report the problem about themselves
/// @param sinceMillis the start time; 0 if it is unknown
public record Problem(
    Optional<ProblemKind> kind,
    String code,
    String subject,
    String message,
    Remedy remedy,
    List<String> nodes,
    Optional<ZoneId> zone,
    Mentions mentions,
    long sinceMillis) {
  public static final Comparator<Problem> MOST_SEVERE_FIRST =
      Comparator.comparing(Problem::severity).reversed();

  /// The names in the texts. They are not sent to other nodes.
  ///
  /// @param zones every zone that the texts mention; empty if they are not known
  /// @param owner the name of the affected records; can be empty
  public record Mentions(List<ZoneId> zones, String owner) {
    static final Mentions UNKNOWN = new Mentions(List.of(), "");
  }

  public Problem {
    nodes = List.copyOf(nodes);
  }

  /// Creates a problem with the general remedy of its kind.
  public Problem(ProblemKind kind, String message) {
    this(kind, message, kind.remedy());
  }

  /// @param remedy a remedy that needs no [ShellCommand]
  public Problem(ProblemKind kind, String message, String remedy) {
    this(kind, message, Remedy.of(remedy));
  }

  public Problem(ProblemKind kind, String message, Remedy remedy) {
    this(
        Optional.of(kind),
        kind.code(),
        "",
        message,
        remedy,
        List.of(),
        Optional.empty(),
        Mentions.UNKNOWN,
        0);
  }

  /// Returns a warning that has no kind, because it never appears in the cluster's status.
  public static Problem unlisted(String code, String message, Remedy remedy) {
    return new Problem(
        Optional.empty(),
        code,
        "",
        message,
        remedy,
        List.of(),
        Optional.empty(),
        Mentions.UNKNOWN,
        0);
  }

  public static Problem of(TaskFailure failure) {
    return new Problem(
            ProblemKind.TASK_FAILING,
            "the task '%s' does not succeed: %s".formatted(failure.task(), failure.cause()))
        .about("task " + failure.task());
  }

  public Problem about(String newSubject) {
    return new Problem(kind, code, newSubject, message, remedy, nodes, zone, mentions, sinceMillis);
  }

  public Problem inZone(ZoneId id) {
    return new Problem(
        kind, code, subject, message, remedy, nodes, Optional.of(id), mentions, sinceMillis);
  }

  /// Like [#inZone], for a problem whose texts mention no other zones than these.
  public Problem inZones(ZoneId id, ZoneId... others) {
    var all = Stream.concat(Stream.of(id), Stream.of(others)).distinct().toList();
    return new Problem(
        kind,
        code,
        subject,
        message,
        remedy,
        nodes,
        Optional.of(id),
        new Mentions(all, ""),
        sinceMillis);
  }

  public Problem at(DomainName owner) {
    var names = new Mentions(mentions.zones(), owner.toString());
    return new Problem(kind, code, subject, message, remedy, nodes, zone, names, sinceMillis);
  }

  public Problem reportedBy(String node) {
    return new Problem(
        kind, code, subject, message, remedy, List.of(node), zone, mentions, sinceMillis);
  }

  public Problem since(long millis) {
    return new Problem(kind, code, subject, message, remedy, nodes, zone, mentions, millis);
  }

  public Problem withMessage(String newMessage) {
    return new Problem(
        kind, code, subject, newMessage, remedy, nodes, zone, Mentions.UNKNOWN, sinceMillis);
  }

  public boolean is(ProblemKind wanted) {
    return kind.equals(Optional.of(wanted));
  }

  public Severity severity() {
    return kind.map(ProblemKind::severity).orElse(Severity.WARNING);
  }

  /// Returns the subject, or else the zone, the nodes or the cluster.
  String effectiveSubject() {
    if (!subject.isEmpty()) {
      return subject;
    }
    if (zone.isPresent()) {
      return "zone " + zone.get();
    }
    return nodes.isEmpty() ? "cluster" : "node " + String.join(", ", nodes);
  }

  /// Returns the message and the remedy, for logs and for the warnings of replies.
  public String text() {
    return message + remedy.ending();
  }
}
