package io.swarmdns.cluster.status;

/// Something that is wrong at this node.
///
/// @param kind the same for as long as it is the same trouble, whatever its numbers are
/// @param advice what to do
public record Trouble(String kind, String what, String advice) {
  public String text() {
    return what + ". " + advice;
  }
}
