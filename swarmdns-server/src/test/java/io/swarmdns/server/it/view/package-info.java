@NullMarked
package io.swarmdns.server.it.view;

import org.jspecify.annotations.NullMarked;
