/// The problems that a cluster reports. Start reading with [Problem] and [ProblemKind].
@NullMarked
package io.swarmdns.authority.problem;

import org.jspecify.annotations.NullMarked;
