/// What PowerDNS has not: changesets, history, the swarm, events, signing in, the page, dyndns2.
@NullMarked
package io.swarmdns.server.api.own;

import org.jspecify.annotations.NullMarked;
