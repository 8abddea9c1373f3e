package io.swarmdns.authority.dnssec.hsm;

/// A key that a device has made.
///
/// @param name its label there
/// @param shown the public half, as a DNSKEY record has it
public record DeviceKey(String name, byte[] shown) {}
