package synod.tools.console;

import java.util.List;
import java.util.function.BooleanSupplier;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.Screen;

/** All that the console knows of import and export. The launcher brings the two together. */
public interface Transfers {
  /** Makes the transfers of one console. */
  interface Factory {
    Transfers of(ClusterClient client, Screen screen, Launcher launcher, Question question);
  }

  List<ConsoleCommand> commands();

  /** Lets the user of a terminal finish an import that follows its source. */
  void finishOnEnter(BooleanSupplier wasPressed);

  /**
   * Prints the unfinished imports, for {@code status}.
   *
   * @return whether one of them holds a database, which then refuses the writes of programs
   */
  boolean printUnfinished(Address replica);
}
