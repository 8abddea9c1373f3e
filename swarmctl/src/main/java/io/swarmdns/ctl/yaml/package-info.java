/// Reads settings files, and converts protobuf messages to and from YAML. Start reading at
/// [YamlKeys].
@NullMarked
package io.swarmdns.ctl.yaml;

import org.jspecify.annotations.NullMarked;
