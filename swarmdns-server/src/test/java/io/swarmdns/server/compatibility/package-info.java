/// Checks that the protobuf schema stays compatible with its releases.
@NullMarked
package io.swarmdns.server.compatibility;

import org.jspecify.annotations.NullMarked;
