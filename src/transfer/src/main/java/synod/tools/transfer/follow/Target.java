package synod.tools.transfer.follow;

import synod.tools.console.keys.CommandSender;
import synod.tools.console.shell.ConsoleCommand;

/**
 * The databases of the store into which an import writes.
 *
 * @param reader a connection apart from that of the fence
 */
record Target(DatabaseMapping scope, FencedStore fence, CommandSender reader, Consent consent) {
  ImportState state() {
    return fence.state();
  }

  /** An import holds a database from the moment at which the source uses it. */
  void take(int database) throws ConsoleCommand.Failed {
    consent.take(database, fence, reader);
  }

  /** For reads and writes in a database that is held. It shares the connection of the reader. */
  CommandSender in(int database) throws ConsoleCommand.Failed {
    CommandSender copy = new FencedCopy(fence, reader);
    copy.select(database);
    return copy;
  }
}
