package io.swarmdns.server.admin;

import java.util.Optional;
import java.util.function.LongSupplier;

/// What only the daemon knows of itself.
///
/// @param page where browsers find it; empty: it has none
/// @param queries that it has had
public record NodeFacts(Optional<String> page, LongSupplier queries) {}
