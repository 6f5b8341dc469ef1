package synod.tools.transfer.values;

import java.util.ArrayList;
import java.util.List;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Compares a value that arrives in pieces with the key of its name in the store. Its times are
 * those of the store.
 */
public final class ValueComparison {
  private static final int QUESTIONS_AT_ONCE = 200;

  /** Times this close are equal. */
  static final long SAME_MS = 1000;

  private final CommandSender store;
  private final ValueDigest digest = new ValueDigest();

  /** Ask the store for the times of fields, which no digest could compare within a tolerance. */
  private final List<List<String>> questions = new ArrayList<>();

  private final List<Long> expected = new ArrayList<>();
  private boolean areTimesClose = true;

  public ValueComparison(CommandSender store) {
    this.store = store;
  }

  /** {@code piece}: a command that would write a part of the value to the key in the store. */
  public void add(List<String> piece) throws ConsoleCommand.Failed {
    digest.add(piece);
    if (piece.get(0).equals(HashPieces.EXPIRE)) {
      List<String> question = new ArrayList<>(piece);
      question.set(0, "HPEXPIRETIME");
      expected.add(Long.valueOf(question.remove(2)));
      questions.add(question);
    }
    if (questions.size() == QUESTIONS_AT_ONCE) {
      ask();
    }
  }

  /** Whether the store has the pieces, with this {@linkplain ExpiryTimes#read expiry}. */
  public boolean isSame(KeyReader.Entry key, long expiry) throws ConsoleCommand.Failed {
    KeyReader reader = new KeyReader(store);
    List<KeyReader.Entry> found = reader.describe(List.of(key.name()));
    if (found.isEmpty() || !found.get(0).type().equals(key.type())) {
      return false;
    }
    long stored = ExpiryTimes.ofStore().read(store.callOne("PEXPIRETIME", key.name())).orElse(0);
    return isClose(expiry, stored) && hasElementsOf(reader, found.get(0)) && hasTimesOfFields();
  }

  boolean hasElementsOf(KeyReader ofStore, KeyReader.Entry copy) throws ConsoleCommand.Failed {
    return digest.finish().equals(ValueDigest.of(ofStore, copy));
  }

  boolean hasTimesOfFields() throws ConsoleCommand.Failed {
    ask();
    return areTimesClose;
  }

  private void ask() throws ConsoleCommand.Failed {
    List<RespReply> replies = store.call(questions);
    for (int i = 0; i < replies.size(); i++) {
      areTimesClose &= !replies.get(i).isError();
      for (RespReply time : replies.get(i).items()) {
        areTimesClose &= isClose(expected.get(i), time.number());
      }
    }
    questions.clear();
    expected.clear();
  }

  static boolean isClose(long time, long other) {
    return Math.abs(time - other) < SAME_MS;
  }
}
