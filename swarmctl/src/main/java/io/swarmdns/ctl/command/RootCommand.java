package io.swarmdns.ctl.command;

import picocli.CommandLine.Model.CommandSpec;

/// The program that a command is one of, and what was said to it before the command or behind it.
public interface RootCommand {
  static RootCommand of(CommandSpec spec) {
    return (RootCommand) spec.root().userObject();
  }

  ProcessContext context();

  ConnectionOptions connection();

  OutputOptions output();
}
