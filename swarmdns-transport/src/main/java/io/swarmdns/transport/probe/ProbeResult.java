package io.swarmdns.transport.probe;

/// The result of one probe. A reason never contains text that the target sent.
sealed interface ProbeResult {
  ProbeResult PASSED = new Passed();

  record Passed() implements ProbeResult {}

  /// @param location the Location header of a redirect, or empty
  record Failed(String reason, String location) implements ProbeResult {
    Failed(String reason) {
      this(reason, "");
    }
  }

  /// The address guard forbids the probe.
  record Refused(String reason) implements ProbeResult {}

  /// A problem of this node prevented the probe.
  record Inconclusive(String reason) implements ProbeResult {}
}
