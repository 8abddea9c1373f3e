/// Automatic PTR records, which follow the A and AAAA records of forward zones. Start with
/// [PtrJob].
@NullMarked
package io.swarmdns.authority.ptr;

import org.jspecify.annotations.NullMarked;
