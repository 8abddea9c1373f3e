package io.swarmdns.ctl.command;

import io.swarmdns.system.text.TextFiles;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// A copy of standard input in a temporary file, so that a retry can send the input again.
public record StandardInput(Path file) implements AutoCloseable {
  public static final String ARGUMENT = "-";
  public static final String NAME = "standard input";

  public static StandardInput read() throws IOException {
    var kept = new StandardInput(Files.createTempFile("swarmctl", ".zone"));
    // Files.copy would replace the file, and with it the permissions that keep other users out.
    try (InputStream in = new FileInputStream(FileDescriptor.in);
        var out = Files.newOutputStream(kept.file)) {
      in.transferTo(out);
      return kept;
    } catch (IOException e) {
      kept.close();
      throw e;
    }
  }

  /// Reads the text file that an argument names, which may be standard input.
  public static String text(String argument) throws IOException {
    return argument.equals(ARGUMENT)
        ? TextFiles.read(System.in, NAME)
        : TextFiles.read(Path.of(argument));
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(file);
  }
}
