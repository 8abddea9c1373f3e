package io.swarmdns.transport.probe;

import io.swarmdns.zone.steer.TargetCheck;
import io.swarmdns.zone.text.Prefix;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The current addresses of a target. A host name is resolved again for each probe, but in the
/// background: a slow resolver delays no probe after the first, and after a resolver failure the
/// last addresses stay in use.
final class TargetAddresses {
  private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

  private final TargetCheck target;
  private final HostResolver resolver;
  private final Executor lookups;
  private final Optional<InetAddress> literal;
  private volatile @Nullable List<InetAddress> known;
  private CompletableFuture<List<InetAddress>> lookup =
      CompletableFuture.completedFuture(List.of());

  TargetAddresses(TargetCheck target, HostResolver resolver, Executor lookups) {
    this.target = target;
    this.resolver = resolver;
    this.lookups = lookups;
    literal = literal(target.host());
  }

  /// Returns the address that the text denotes, or empty for a host name.
  static Optional<InetAddress> literal(String text) {
    if (!ADDRESS.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(Prefix.address(text));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  boolean isHostName() {
    return literal.isEmpty();
  }

  /// Returns the addresses. The future fails if the name has never been resolved and the resolvers
  /// fail again. Must always be called from the same thread.
  CompletableFuture<List<InetAddress>> get() {
    if (literal.isPresent()) {
      return CompletableFuture.completedFuture(List.of(literal.get()));
    }
    if (lookup.isDone()) {
      lookup = CompletableFuture.supplyAsync(this::resolve, lookups);
    }
    var addresses = known;
    return addresses == null ? lookup : CompletableFuture.completedFuture(addresses);
  }

  private List<InetAddress> resolve() {
    try {
      var addresses = resolver.resolve(target);
      known = addresses;
      return addresses;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
