package io.swarmdns.convert;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Maps the lines of a converted zone file to the user's files and lines. As an interceptor, this
/// class translates the line numbers in a node's responses.
public final class SourceLines implements ClientInterceptor {
  private final String mainFile;

  /// The source file for each run of converted lines, keyed by the run's first line.
  private final NavigableMap<Integer, String> files = new TreeMap<>();

  private int[] lines = new int[16];
  private int count;
  private List<TextProblem> reported = List.of();

  SourceLines(String mainFile) {
    this.mainFile = mainFile;
    files.put(0, mainFile);
  }

  /// Records the source of the next converted line.
  void add(String file, int line) {
    if (count == lines.length) {
      lines = Arrays.copyOf(lines, 2 * count);
    }
    lines[count++] = line;
    if (!files.lastEntry().getValue().equals(file)) {
      files.put(count, file);
    }
  }

  boolean isEmpty() {
    return count == 0;
  }

  /// Sets the warnings that the conversion has reported, so that they are not reported again.
  void omit(List<TextProblem> warnings) {
    reported = List.copyOf(warnings);
  }

  /// Sets the location of a problem. The line field always refers to the main file, so a location
  /// in an included file becomes part of the message.
  static TextProblem locate(TextProblem problem, String mainFile, String file, int line) {
    var located = problem.toBuilder().setLine(line);
    if (!file.equals(mainFile)) {
      located.clearLine().setMessage(file + ":" + line + ": " + problem.getMessage());
    }
    return located.build();
  }

  private List<TextProblem> translate(List<TextProblem> problems) {
    return problems.stream()
        .map(this::translate)
        .filter(each -> !reported.contains(each.toBuilder().clearZone().build()))
        .toList();
  }

  private TextProblem translate(TextProblem problem) {
    int line = problem.getLine();
    return line < 1 || line > count
        ? problem.toBuilder().clearLine().build()
        : locate(problem, mainFile, files.floorEntry(line).getValue(), lines[line - 1]);
  }

  private Refused translate(Refused refused) {
    var problems = refused.getProblemsList().stream().map(this::translate).toList();
    return refused.toBuilder().clearProblems().addAllProblems(problems).build();
  }

  private PlanPiece translate(PlanPiece piece) {
    var result = piece.toBuilder();
    if (piece.hasRefused()) {
      result.setRefused(translate(piece.getRefused()));
    } else if (piece.hasSummary()) {
      var summary = piece.getSummary();
      result
          .getSummaryBuilder()
          .clearWarnings()
          .addAllWarnings(translate(summary.getWarningsList()))
          .clearDiagnostics()
          .addAllDiagnostics(translate(summary.getDiagnosticsList()));
    }
    return result.build();
  }

  private EditProgress translate(EditProgress progress) {
    var result = progress.toBuilder();
    if (progress.hasRefused()) {
      result.setRefused(translate(progress.getRefused()));
    } else if (progress.hasImporting()) {
      var importing = progress.getImporting();
      result
          .getImportingBuilder()
          .clearWarnings()
          .addAllWarnings(translate(importing.getWarningsList()))
          .clearDiagnostics()
          .addAllDiagnostics(translate(importing.getDiagnosticsList()));
    }
    return result.build();
  }

  public BatchResult translate(BatchResult batch) {
    var result = batch.toBuilder().clearPlan().clearProgress();
    batch.getPlanList().forEach(piece -> result.addPlan(translate(piece)));
    batch.getProgressList().forEach(progress -> result.addProgress(translate(progress)));
    return result.build();
  }

  @SuppressWarnings("unchecked") // Each response keeps its type.
  private <R> R translateResponse(R response) {
    return (R)
        switch (response) {
          case PlanPiece piece -> translate(piece);
          case EditProgress progress -> translate(progress);
          default -> response;
        };
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<R> listener, Metadata headers) {
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onMessage(R response) {
                super.onMessage(translateResponse(response));
              }
            },
            headers);
      }
    };
  }
}
