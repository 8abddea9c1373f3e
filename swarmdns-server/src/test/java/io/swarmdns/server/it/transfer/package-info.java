@NullMarked
package io.swarmdns.server.it.transfer;

import org.jspecify.annotations.NullMarked;
