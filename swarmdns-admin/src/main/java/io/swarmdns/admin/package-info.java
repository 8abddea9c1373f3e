/// The gRPC admin service, whose contract is `admin.proto`. [AdminService] dispatches each call to
/// its handler.
@NullMarked
package io.swarmdns.admin;

import org.jspecify.annotations.NullMarked;
