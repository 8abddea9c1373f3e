/// Runs external programs for tests: DNS servers, S3-compatible stores, SoftHSM and OpenTofu. Start
/// with [Program] and [RunningServer].
@NullMarked
package io.swarmdns.testkit.peer;

import org.jspecify.annotations.NullMarked;
