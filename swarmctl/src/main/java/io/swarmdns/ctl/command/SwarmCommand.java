package io.swarmdns.ctl.command;

import io.swarmdns.ctl.connect.ClientDefaults;
import io.swarmdns.ctl.outcome.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// A command that asks the swarm.
public abstract class SwarmCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public final Integer call() throws Exception {
    var main = RootCommand.of(spec);
    var context = main.context();
    var defaults = ClientDefaults.read(context.environment(), context.home());
    var format = main.output().format(defaults);
    checkArguments();
    try (var cluster = main.connection().connect(context, defaults)) {
      return run(new CommandSession(cluster, context, format)).number();
    }
  }

  /// Refuses arguments that do not go together, before anything is connected.
  protected void checkArguments() {}

  protected abstract ExitCode run(CommandSession session) throws Exception;
}
