package io.swarmdns.authority.dnssec.hsm;

import java.nio.file.Path;

/// Where a node finds the keys that are in a device.
///
/// @param library the device's, for PKCS #11
/// @param token the label of the part of the device that has the keys
/// @param pinFile read whenever the node logs in
public record HsmOptions(Path library, String token, Path pinFile) {}
