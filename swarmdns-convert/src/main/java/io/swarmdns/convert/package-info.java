/// Reads the files that users import, for `swarmctl` and the HTTP API alike: zone files, providers'
/// exports, tables and hosts files. Start reading at [ZoneConverter].
@NullMarked
package io.swarmdns.convert;

import org.jspecify.annotations.NullMarked;
