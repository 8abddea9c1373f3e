/// Integration tests that run complete nodes and clusters with real clients and peer servers. The
/// tests are in one subpackage per subject, and this package has the classes that several subjects
/// share. Start reading with `TestCluster` and `TestNode`.
@NullMarked
package io.swarmdns.server.it;

import org.jspecify.annotations.NullMarked;
