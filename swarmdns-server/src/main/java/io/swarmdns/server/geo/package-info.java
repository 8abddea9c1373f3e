/// Loads the geolocation database for steering policies, and reloads it when the file changes.
/// Start reading at [GeoDatabase].
@NullMarked
package io.swarmdns.server.geo;

import org.jspecify.annotations.NullMarked;
