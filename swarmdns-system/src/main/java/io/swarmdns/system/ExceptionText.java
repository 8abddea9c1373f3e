package io.swarmdns.system;

import java.io.EOFException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.MalformedInputException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;

/// Describes an exception for an operator. The text omits Java class names, unless the exception
/// indicates a bug. For the JDK's file and network exceptions, whose messages often lack a reason,
/// the text adds one, such as "permission denied".
public final class ExceptionText {
  private ExceptionText() {}

  public static String of(Throwable failure) {
    var cause = failure.getCause();
    var message = failure.getMessage();
    if (failure instanceof ConnectException
        && message == null
        && cause instanceof ClosedChannelException) {
      // The JDK's HTTP client reports a refused connection in this way.
      return withoutMessage(failure);
    }
    // If an exception only wraps another one, its message is empty or contains the class name of
    // the cause, so describe the cause instead.
    if (cause != null && (message == null || message.equals(cause.toString()))) {
      return of(cause);
    }
    return switch (failure) {
      case FileSystemException e when e.getReason() == null && e.getFile() != null ->
          e.getFile() + ": " + reason(e);
      case UnknownHostException _ when message != null && !message.contains(" ") ->
          message + ": unknown host";
      case MalformedInputException _ -> "the text has bytes that are invalid in its encoding";
      case NullPointerException _, IndexOutOfBoundsException _, ClassCastException _ ->
          unexpected(failure);
      default -> message != null ? message : withoutMessage(failure);
    };
  }

  /// Describes an exception that indicates a bug. Includes the class name and the top stack frame,
  /// which a bug report needs.
  public static String unexpected(Throwable failure) {
    var trace = failure.getStackTrace();
    return "unexpected failure: " + failure + (trace.length == 0 ? "" : ", at " + trace[0]);
  }

  private static String reason(FileSystemException failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "no such file or directory";
      case AccessDeniedException _ -> "permission denied";
      case NotDirectoryException _ -> "not a directory";
      case FileAlreadyExistsException _ -> "already exists";
      case DirectoryNotEmptyException _ -> "directory not empty";
      case FileSystemLoopException _ -> "symbolic links form a loop";
      default -> "file system error";
    };
  }

  private static String withoutMessage(Throwable failure) {
    return switch (failure) {
      case EOFException _ -> "unexpected end of input";
      case ConnectException _ -> "connection refused";
      case PortUnreachableException _ -> "port unreachable";
      case TimeoutException _, SocketTimeoutException _ -> "timed out";
      case InterruptedException _, InterruptedIOException _, ClosedByInterruptException _ ->
          "interrupted";
      case CancellationException _ -> "cancelled";
      case ClosedChannelException _ -> "the file or connection was closed";
      case UnresolvedAddressException _ -> "unknown host";
      default -> unexpected(failure);
    };
  }
}
