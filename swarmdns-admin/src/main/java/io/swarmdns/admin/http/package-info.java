/// The base of the HTTP APIs: routes, API keys, rate limits, JSON, and the channel to the admin
/// service.
@NullMarked
package io.swarmdns.admin.http;

import org.jspecify.annotations.NullMarked;
