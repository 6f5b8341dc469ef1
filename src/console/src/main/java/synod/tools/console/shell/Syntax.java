package synod.tools.console.shell;

import java.util.List;
import synod.tools.console.shell.Options.WrongUse;

/**
 * The arguments of a command, declared by the synopsis that its help shows. Parsing, requests for
 * help, hints for typos and completion all follow from it (rule 38).
 *
 * <pre>
 *   FILE             a placeholder: any word that does not look like an option
 *   KEY, VALUE,      user data: any word, so "put k --help" stores "--help"
 *   PREFIX
 *   on|off           one of these keywords, in any case
 *   --yes            a flag. Options may stand anywhere in the line
 *   --to FILE        an option with a value; also --to=FILE
 *   [A]  (A B)...    optional; repeated, only at the end of the operands
 *   A B | C          alternatives
 * </pre>
 *
 * <p>Synod has its own parser because class-data archives cannot hold the classes of picocli, which
 * are compiled for Java 5. Loading them would delay each command.
 */
public final class Syntax {
  private final String usage;
  private final Synopsis synopsis;

  /**
   * Declares the arguments of a command.
   *
   * @param usage the line that an error shows
   */
  public Syntax(String usage, String parameters) {
    this.usage = usage;
    this.synopsis = new Synopsis(parameters);
  }

  /** Parses the words after the name of the command, and ignores none of them. */
  public Options parse(List<String> arguments) throws WrongUse {
    LineParser parser = new LineParser(usage, synopsis);
    parser.read(arguments);
    return parser.finish();
  }

  public boolean accepts(List<String> arguments) {
    try {
      parse(arguments);
      return true;
    } catch (WrongUse refused) {
      return false;
    }
  }

  /** Whether the line has {@code --help} or {@code -h}, and not as a part of a valid command. */
  public boolean asksForHelp(List<String> arguments) {
    return (arguments.contains("--help") || arguments.contains("-h")) && !accepts(arguments);
  }

  /** The keywords, placeholders and options that may follow these arguments. */
  public List<String> next(List<String> arguments) {
    LineParser parser = new LineParser(usage, synopsis);
    try {
      parser.read(arguments);
      return parser.next();
    } catch (WrongUse refused) {
      return List.of();
    }
  }
}
