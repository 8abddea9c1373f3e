/// Sends DNS messages to a dnstap collector. Start with [io.swarmdns.server.dnstap.Dnstap].
@NullMarked
package io.swarmdns.server.dnstap;

import org.jspecify.annotations.NullMarked;
