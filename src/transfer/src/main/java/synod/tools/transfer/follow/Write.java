package synod.tools.transfer.follow;

import java.util.List;

/** A command for a database of the store. The arguments are raw text. */
record Write(int database, List<String> arguments) {
  static Write of(int database, String... arguments) {
    return new Write(database, List.of(arguments));
  }

  String name() {
    return arguments.get(0);
  }
}
