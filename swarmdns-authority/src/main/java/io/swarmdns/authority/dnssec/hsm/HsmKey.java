package io.swarmdns.authority.dnssec.hsm;

/// A key that a device has made.
///
/// @param name its label there
/// @param publicKey the public half, as a DNSKEY record has it
public record HsmKey(String name, byte[] publicKey) {}
