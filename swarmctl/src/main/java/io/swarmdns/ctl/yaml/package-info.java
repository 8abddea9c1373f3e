/// Converts protobuf messages to and from YAML. Start with [io.swarmdns.ctl.yaml.YamlKeys].
@NullMarked
package io.swarmdns.ctl.yaml;

import org.jspecify.annotations.NullMarked;
