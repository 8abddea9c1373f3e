package io.swarmdns.convert;

import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import java.util.List;
import java.util.Optional;

/// The result of reading a file to import.
///
/// @param content the data to send to the cluster; incomplete if there are errors
public record Conversion<T>(T content, List<TextProblem> errors, List<TextProblem> warnings) {
  public <U> Conversion<U> with(U other) {
    return new Conversion<>(other, errors, warnings);
  }

  /// If there are errors, returns the rejection in the form that a node would send.
  public Optional<Refused> refusal(String origin) {
    var refused = Refused.newBuilder().setKind(Refused.Kind.INVALID).setOrigin(origin);
    return errors.isEmpty()
        ? Optional.empty()
        : Optional.of(refused.addAllProblems(errors).build());
  }
}
