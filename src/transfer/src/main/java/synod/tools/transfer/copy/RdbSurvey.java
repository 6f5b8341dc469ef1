package synod.tools.transfer.copy;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import synod.commands.dump.RdbError;
import synod.commands.dump.RdbItem;
import synod.commands.dump.RdbReader;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;

/**
 * What an RDB has, after it was read to its end without a write to the store.
 *
 * @param databases of the store that would get keys
 */
public record RdbSurvey(KeyNames names, SortedSet<Integer> databases) {
  /**
   * Fails unless all of the input can be read.
   *
   * @param targets the number in the store for a database of the RDB; -1 if it is not read
   */
  public static RdbSurvey of(
      InputStream in, CommandSender store, IntUnaryOperator targets, RdbLoader.Progress progress)
      throws ConsoleCommand.Failed, IOException {
    RdbSurvey survey = new RdbSurvey(new KeyNames(), new TreeSet<>());
    try {
      RdbReader reader = new RdbReader(RdbLoader.source(in), RdbLoader.maxValueBytes(store));
      long keys = 0;
      for (RdbItem item = reader.next(); !(item instanceof RdbItem.End); item = reader.next()) {
        if (item instanceof RdbItem.Key key) {
          survey.add(targets.applyAsInt(key.database()), key);
          progress.at(++keys, reader.offset());
        }
      }
      return survey;
    } catch (RdbError e) {
      throw new ConsoleCommand.Failed(
          "the copy that the source has sent " + e.getMessage() + ". Nothing was replaced");
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void add(int database, RdbItem.Key key) {
    if (database >= 0) {
      names.add(database, RawText.fromBytes(key.name().array()));
      databases.add(database);
    }
  }
}
