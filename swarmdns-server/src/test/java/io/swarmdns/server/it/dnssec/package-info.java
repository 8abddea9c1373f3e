@NullMarked
package io.swarmdns.server.it.dnssec;

import org.jspecify.annotations.NullMarked;
