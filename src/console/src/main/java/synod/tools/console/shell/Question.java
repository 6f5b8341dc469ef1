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
            "this needs a yes, since it would " + question + ". Add " + YES + " to confirm");
      };

  /** Returns whether the user agrees. */
  boolean ask(String question) throws ConsoleCommand.Failed;
}
