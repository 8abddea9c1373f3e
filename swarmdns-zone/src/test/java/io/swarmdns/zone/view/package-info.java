@NullMarked
package io.swarmdns.zone.view;

import org.jspecify.annotations.NullMarked;
