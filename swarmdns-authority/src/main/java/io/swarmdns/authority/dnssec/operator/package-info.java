/// The DNSSEC steps that an operator takes, their checks, and the reports that request them. Start
/// reading with [SigningReport].
@NullMarked
package io.swarmdns.authority.dnssec.operator;

import org.jspecify.annotations.NullMarked;
