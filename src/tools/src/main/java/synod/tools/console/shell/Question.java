package synod.tools.console.shell;

/** Asks the user before something is lost. */
@FunctionalInterface
public interface Question {
  /** Says yes to everything that a script has confirmed with this word. */
  String YES = "--yes";

  /** Where nobody can answer. */
  Question NOBODY =
      question -> {
        throw new ConsoleCommand.Failed(
            "this needs a yes: " + question + "? '" + YES + "' after it says so in a script");
      };

  /** Returns whether the user agrees. */
  boolean ask(String question) throws ConsoleCommand.Failed;
}
