/// Private keys in a hardware security module (PKCS #11).
@NullMarked
package io.swarmdns.authority.dnssec.hsm;

import org.jspecify.annotations.NullMarked;
