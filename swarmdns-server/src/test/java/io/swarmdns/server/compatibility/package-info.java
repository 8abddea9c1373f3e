/// Checks that the libraries and the protobuf schema stay compatible with their releases.
@NullMarked
package io.swarmdns.server.compatibility;

import org.jspecify.annotations.NullMarked;
