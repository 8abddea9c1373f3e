@NullMarked
package io.swarmdns.server.cli;

import org.jspecify.annotations.NullMarked;
