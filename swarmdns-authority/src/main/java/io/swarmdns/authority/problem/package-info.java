/// The kinds of problems that a cluster reports. Start reading with [ProblemKind].
@NullMarked
package io.swarmdns.authority.problem;

import org.jspecify.annotations.NullMarked;
