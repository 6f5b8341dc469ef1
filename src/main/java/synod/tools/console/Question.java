package synod.tools.console;

/** Asks the user before something is lost. */
@FunctionalInterface
interface Question {
  /** Says yes to everything that a script has confirmed with this word. */
  String YES = "--yes";

  /** Where nobody can answer. */
  Question NOBODY =
      question -> {
        throw new Command.Failed(
            "this needs a yes: " + question + "? '" + YES + "' behind it says so in a script");
      };

  /** Returns whether the user agrees. */
  boolean ask(String question) throws Command.Failed;

  /**
   * Stops a deletion that would go beyond the keys to which the user has agreed. More may have been
   * created since they were counted.
   */
  static void checkAgreed(long agreed, long deleted, long next) throws Command.Failed {
    if (deleted + next > agreed) {
      throw new Command.Failed(
          "deleted "
              + KeyReader.counted(deleted)
              + "; there are more than "
              + agreed
              + " now: run it again");
    }
  }
}
