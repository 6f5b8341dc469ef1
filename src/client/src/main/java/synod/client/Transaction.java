package synod.client;

import java.util.ArrayList;
import java.util.List;
import synod.client.core.Request;

/**
 * Commands for {@link SynodClient#call(Transaction)}. Like a {@link StringBuilder}, it is not
 * thread-safe.
 */
public final class Transaction {
  /** Each command follows the number of its words. */
  private final List<byte[]> commands = new ArrayList<>();

  /** Creates an empty transaction. */
  public Transaction() {}

  /**
   * Appends a command, and returns this transaction.
   *
   * @param arguments strings, numbers and byte arrays
   * @throws IllegalArgumentException for an argument of any other type
   */
  public Transaction add(String command, Object... arguments) {
    for (Object word : arguments) {
      if (!(word instanceof CharSequence || word instanceof Number || word instanceof byte[])) {
        String type = word == null ? "null" : word.getClass().getTypeName();
        throw new IllegalArgumentException(
            "an argument of " + command + " must be a text, a number or a byte[], not " + type);
      }
    }
    commands.addAll(Request.words(1 + arguments.length, command));
    commands.addAll(Request.words(arguments));
    return this;
  }

  boolean isEmpty() {
    return commands.isEmpty();
  }

  List<byte[]> words() {
    return after("SYNOD", "CALL");
  }

  /** These words, and then the commands. */
  List<byte[]> after(Object... head) {
    List<byte[]> words = Request.words(head);
    words.addAll(commands);
    return words;
  }
}
