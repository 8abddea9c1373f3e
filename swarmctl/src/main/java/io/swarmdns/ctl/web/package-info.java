/// Keys for the HTTP API, and the link to the page.
@NullMarked
package io.swarmdns.ctl.web;

import org.jspecify.annotations.NullMarked;
