package synod.tools.console.keys;

import java.util.List;
import synod.tools.console.shell.ConsoleCommand;

/** Keys that are counted for a question to the user, and then looked for again to be deleted. */
public interface FoundKeys {
  void scan(Sink<List<String>> pages) throws ConsoleCommand.Failed;

  default long count() throws ConsoleCommand.Failed {
    long[] count = {0};
    scan(names -> count[0] += names.size());
    return count[0];
  }

  /** Returns how many it has deleted. Stops before they are more than the user has agreed to. */
  default long delete(Sink<List<String>> deletion, long agreed) throws ConsoleCommand.Failed {
    long[] deleted = {0};
    scan(names -> {
      if (deleted[0] + names.size() > agreed) {
        String done = "deleted " + KeyText.counted(deleted[0]);
        throw new ConsoleCommand.Failed(
            done + "; there are more than " + agreed + " now: run it again");
      }
      deletion.accept(names);
      deleted[0] += names.size();
    });
    return deleted[0];
  }
}
