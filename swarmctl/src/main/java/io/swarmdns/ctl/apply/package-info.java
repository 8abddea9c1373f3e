/// `swarmctl apply`, `diff` and `export`: the whole cluster as a directory of zone files and
/// settings files. Start reading at [ApplyCommand].
@NullMarked
package io.swarmdns.ctl.apply;

import org.jspecify.annotations.NullMarked;
