package io.swarmdns.server.admin;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.door.ZonePlaces;
import io.swarmdns.gossip.channel.CallFailure;
import io.swarmdns.gossip.channel.Caller;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Nearest;
import java.util.Optional;

/// What is told to those who ask for a zone that is not there: mostly they have mistyped its name.
final class MissingZone {
  private static final String LIST = "see swarmctl zone list";

  private MissingZone() {}

  static StatusRuntimeException failure(ZonePlaces places, DomainName origin) {
    return CallFailure.of(
        Status.NOT_FOUND, "no zone " + origin + " here; " + similar(places, origin).orElse(LIST));
  }

  /// The refusal of an edit, with the name that was meant where the zone is not there.
  static Refused advised(ZonePlaces places, Refused refused) {
    if (refused.getKind() != Refused.Kind.NO_SUCH_ZONE || refused.getProblemsCount() == 0) {
      return refused;
    }
    var advice = similar(places, Arguments.origin(refused.getOrigin()));
    var problem = refused.getProblems(0).toBuilder().setAdvice(advice.orElse(LIST));
    return refused.toBuilder().setProblems(0, problem).build();
  }

  private static Optional<String> similar(ZonePlaces places, DomainName origin) {
    if (Caller.current() instanceof Caller.KeyHolder) {
      return Optional.empty(); // that name may be another customer's
    }
    var typed = origin.toString();
    var names =
        places
            .names()
            .map(DomainName::toString)
            .filter(name -> Math.abs(name.length() - typed.length()) <= 2)
            .toList();
    return Nearest.to(typed, names).map(name -> "did you mean " + name + "?");
  }
}
