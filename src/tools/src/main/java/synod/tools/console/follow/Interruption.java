package synod.tools.console.follow;

import synod.tools.console.shell.Command;

/** Ctrl-C, which the console turns into an interrupt of the thread. */
final class Interruption {
  private Interruption() {}

  static void check() throws Command.Failed {
    if (Thread.interrupted()) {
      throw new Command.Failed(
          "interrupted. The imported databases take no writes until the import ends. The same"
              + " command continues it, and '--follow --abandon' ends it");
    }
  }
}
