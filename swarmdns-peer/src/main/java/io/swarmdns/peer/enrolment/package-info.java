/// Issues the identity of a new node, which joins with a token or bootstraps a cluster together
/// with other machines. Start reading at [EnrolmentService] and [BootstrapDecision].
@NullMarked
package io.swarmdns.peer.enrolment;

import org.jspecify.annotations.NullMarked;
