package synod.tools.console.keys;

import synod.tools.console.shell.ConsoleCommand;

/** Receives something that may fail. */
public interface Sink<T> {
  void accept(T next) throws ConsoleCommand.Failed;
}
