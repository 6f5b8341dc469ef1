package synod.tools.transfer.follow;

import synod.tools.console.shell.ConsoleCommand;

/** Ctrl-C, which the console turns into an interrupt of the thread. */
final class Interruption {
  private Interruption() {}

  static void check() throws ConsoleCommand.Failed {
    if (Thread.interrupted()) {
      throw new ConsoleCommand.Failed(
          "interrupted. The imported databases take no writes until the import ends. The same"
              + " command continues it, and '--follow --abandon' ends it");
    }
  }
}
