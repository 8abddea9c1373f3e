/// Work on many zones at once.
@NullMarked
package io.swarmdns.ctl.bulk;

import org.jspecify.annotations.NullMarked;
