@NullMarked
package io.swarmdns.server.it.api;

import org.jspecify.annotations.NullMarked;
