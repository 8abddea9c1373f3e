/// The HTTP routes that are specific to SwarmDNS: changesets, history, cluster status, events,
/// sign-in, the web page and dyndns2. Start reading at [AdminRoutes].
@NullMarked
package io.swarmdns.admin.http.api;

import org.jspecify.annotations.NullMarked;
