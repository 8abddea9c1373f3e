/// SwarmDNS' own HTTP routes: changesets, history, cluster status, events, sign-in, the web page
/// and dyndns2.
@NullMarked
package io.swarmdns.admin.http.own;

import org.jspecify.annotations.NullMarked;
