/// The HTTP server for `/ready`, `/serving` and `/metrics`. Start reading at [StatusServer].
@NullMarked
package io.swarmdns.server.status;

import org.jspecify.annotations.NullMarked;
