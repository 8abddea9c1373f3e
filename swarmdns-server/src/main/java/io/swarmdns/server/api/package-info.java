/// What all of the HTTP API shares: routes, keys, limits, JSON, and the way to the admin service.
@NullMarked
package io.swarmdns.server.api;

import org.jspecify.annotations.NullMarked;
