/// Findings: the errors and warnings about a request or about zone data, and their codes.
@NullMarked
package io.swarmdns.authority.finding;

import org.jspecify.annotations.NullMarked;
