package io.swarmdns.authority.problem;

import io.swarmdns.proto.NodeTrouble;
import io.swarmdns.system.TaskFailure;

/// A problem that this node reports about itself.
///
/// @param releasedCode see [ProblemKind#releasedCode]
/// @param subject a type and a name, such as `group 3`; empty if the node is the subject
/// @param advice the action that the operator should take
public record Problem(
    ProblemKind kind, String releasedCode, String subject, String description, String advice) {
  public Problem(ProblemKind kind, String description) {
    this(kind, description, kind.remedy());
  }

  public Problem(ProblemKind kind, String description, String advice) {
    this(kind, kind.releasedCode(), "", description, advice);
  }

  public static Problem of(TaskFailure failure) {
    return new Problem(
            ProblemKind.TASK_FAILING,
            "the task '%s' does not succeed: %s".formatted(failure.task(), failure.cause()))
        .about("task " + failure.task());
  }

  public Problem about(String newSubject) {
    return new Problem(kind, releasedCode, newSubject, description, advice);
  }

  public Problem withReleasedCode(String code) {
    return new Problem(kind, code, subject, description, advice);
  }

  public String text() {
    return description + ". " + advice;
  }

  public NodeTrouble toMessage(long sinceMillis) {
    return NodeTrouble.newBuilder()
        .setCode(releasedCode)
        .setSubject(subject)
        .setText(text())
        .setRemedyLength(advice.length())
        .setSinceMillis(sinceMillis)
        .build();
  }
}
