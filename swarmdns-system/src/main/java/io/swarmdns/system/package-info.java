/// Low-level utilities that the other modules share: calls to the C library, thread priorities,
/// timers that avoid needless wake-ups, and support for logs and messages. Start reading at
/// [SystemCall] for native calls and [SharedTimer] for periodic work.
@NullMarked
package io.swarmdns.system;

import org.jspecify.annotations.NullMarked;
