/// Readers of the text that users write, shared by nodes and `swarmctl`: files, YAML, durations,
/// times and addresses. Start reading at [TextFiles].
@NullMarked
package io.swarmdns.system.text;

import org.jspecify.annotations.NullMarked;
