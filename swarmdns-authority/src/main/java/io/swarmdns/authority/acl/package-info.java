/// Access control for AXFR, IXFR, NOTIFY, UPDATE and queries of private zones. A grant allows
/// requests and an exception forbids them. Start reading at [Acl].
@NullMarked
package io.swarmdns.authority.acl;

import org.jspecify.annotations.NullMarked;
