/// A file system and an S3 store in which any call can fail.
@NullMarked
package io.swarmdns.testkit.fault;

import org.jspecify.annotations.NullMarked;
