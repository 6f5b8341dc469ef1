package synod.store.keys;

import java.util.ArrayList;
import java.util.List;
import synod.commands.Arguments;

/**
 * The calls that a command of the log has run, with those of its scripts and its transaction. A
 * call that has failed or was undone is not among them. Only the tool that searches backups records
 * a trace, so it counts as neither work nor memory of the slot.
 */
public final class CallTrace {
  private final List<Call> calls = new ArrayList<>();

  /** A call, and the database that was selected when it ended. */
  public record Call(Arguments arguments, int database) {}

  /** Returns the calls in the order in which they have ended, and forgets them. */
  public List<Call> take() {
    List<Call> taken = List.copyOf(calls);
    calls.clear();
    return taken;
  }

  void add(Call call) {
    calls.add(call);
  }

  int size() {
    return calls.size();
  }

  void keepFirst(int count) {
    calls.subList(count, calls.size()).clear();
  }
}
