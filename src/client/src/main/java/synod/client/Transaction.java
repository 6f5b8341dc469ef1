package synod.client;

import java.util.List;
import synod.client.core.Request;

/**
 * Commands for {@link SynodClient#call(Transaction)}. Like a {@link StringBuilder}, it is not
 * thread-safe.
 */
public final class Transaction {
  private final List<byte[]> words = Request.words("SYNOD", "CALL");
  private boolean isEmpty = true;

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
    words.addAll(Request.words(1 + arguments.length, command));
    words.addAll(Request.words(arguments));
    isEmpty = false;
    return this;
  }

  boolean isEmpty() {
    return isEmpty;
  }

  List<byte[]> words() {
    return List.copyOf(words);
  }
}
