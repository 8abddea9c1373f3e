/// Version 1 of PowerDNS' HTTP API.
@NullMarked
package io.swarmdns.admin.http.pdns;

import org.jspecify.annotations.NullMarked;
