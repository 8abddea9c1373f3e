package io.swarmdns.ctl.backup;

import io.swarmdns.ctl.command.ProcessContext;
import io.swarmdns.ctl.outcome.CommandFailure;

/// The passphrase of an identity that opens backups.
final class BackupPassphrase {
  private static final String VARIABLE = "SWARMDNS_PASSPHRASE";
  private static final int LENGTH_MIN = 8;

  private BackupPassphrase() {}

  /// One that is there already.
  static char[] readExisting(ProcessContext context) {
    String given = context.environment().get(VARIABLE);
    return (given == null ? prompt(context, "passphrase: ") : given).toCharArray();
  }

  /// A new one, typed twice.
  static char[] readNew(ProcessContext context) {
    String chosen = context.environment().get(VARIABLE);
    if (chosen == null) {
      chosen = prompt(context, "passphrase for the identity: ");
      if (!chosen.equals(prompt(context, "once more: "))) {
        throw CommandFailure.usage("these were two passphrases");
      }
    }
    if (chosen.length() < LENGTH_MIN) {
      throw CommandFailure.usage("a passphrase has " + LENGTH_MIN + " characters at least");
    }
    return chosen.toCharArray();
  }

  private static String prompt(ProcessContext context, String question) {
    if (!context.terminal().isInteractive()) {
      throw CommandFailure.usage("there is no terminal to ask on: set " + VARIABLE);
    }
    return context.terminal().promptSecret(question);
  }
}
