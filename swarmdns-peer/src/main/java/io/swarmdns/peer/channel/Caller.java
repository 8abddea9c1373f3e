package io.swarmdns.peer.channel;

import io.grpc.Context;
import io.swarmdns.peer.identity.CertifiedSubject;
import java.util.Optional;

/// The authenticated identity of a gRPC caller. A service obtains it from [#current] while handling
/// a call.
public sealed interface Caller {
  /// A node or an administrator that presented a certificate.
  record Certified(CertifiedSubject subject) implements Caller {}

  /// A local user with permission to open the node's Unix socket, that is, the node's operator.
  record LocalOwner() implements Caller {}

  /// An HTTP client that presented a valid API key.
  record KeyHolder(String name) implements Caller {}

  /// A caller without a certificate. Only the enrolment service accepts such callers.
  record Anonymous() implements Caller {}

  Context.Key<Caller> KEY = Context.key("swarmdns-caller");

  /// Returns the caller of the current gRPC call, or [Anonymous] outside a call.
  static Caller current() {
    Caller caller = KEY.get();
    return caller == null ? new Anonymous() : caller;
  }

  /// Returns the certificate subject of the current caller, or empty if the caller is not a node.
  static Optional<CertifiedSubject> currentNode() {
    return current() instanceof Certified(CertifiedSubject subject)
            && subject.kind() == CertifiedSubject.Kind.NODE
        ? Optional.of(subject)
        : Optional.empty();
  }
}
