/// Integration tests: whole nodes and clusters, with real clients and peers.
@NullMarked
package io.swarmdns.server.it;

import org.jspecify.annotations.NullMarked;
