package io.swarmdns.transport.probe;

/// The result of one probe. A reason never contains text that the target sent.
sealed interface ProbeResult {
  ProbeResult PASSED = new Passed();

  record Passed() implements ProbeResult {}

  record Failed(String reason) implements ProbeResult {}

  /// The address guard forbids the probe.
  record Refused(String reason) implements ProbeResult {}

  /// A problem of this node prevented the probe.
  record Inconclusive(String reason) implements ProbeResult {}
}
