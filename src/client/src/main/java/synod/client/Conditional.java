package synod.client;

import java.util.ArrayList;
import java.util.List;
import synod.client.core.Request;

/**
 * A conditional transaction for {@link SynodClient#call(Conditional)}. If all conditions hold, the
 * commands of {@link #then} run, and else those of {@link #otherwise}. Each method appends one part
 * and returns this object. Like a {@link StringBuilder}, it is not thread-safe.
 *
 * <p>The commands may read and change keys, and publish. The store refuses scripts, and commands
 * that block, name a database or administer the store.
 */
public final class Conditional {
  private final List<byte[]> conditions = Request.words("SYNOD", "IF");
  private final Transaction then = new Transaction();
  private final Transaction otherwise = new Transaction();

  /**
   * The outcome of a conditional transaction.
   *
   * @param succeeded whether all conditions held
   * @param replies one for each command of the branch that ran. None is an error
   */
  public record Result(boolean succeeded, List<Reply> replies) {}

  /** Creates a transaction without conditions and commands. */
  public Conditional() {}

  /** The key, of any type, must have this version. Version 0 means that the key is missing. */
  public Conditional ifVersion(String key, long version) {
    return require("VERSION", key, version);
  }

  /** The key must exist, with any type. */
  public Conditional ifExists(String key) {
    return require("NOT", "VERSION", key, 0);
  }

  /** The key must hold this string. */
  public Conditional ifValue(String key, String value) {
    return require("VALUE", key, value);
  }

  /** The key must hold these bytes. */
  public Conditional ifValue(String key, byte[] value) {
    return require("VALUE", key, value);
  }

  /** The lock at this key must be held with this fencing token. */
  public Conditional ifToken(String lock, long token) {
    return require("TOKEN", lock, token);
  }

  /** The store must not have ended this grant of a lock or permit. */
  public Conditional ifHeld(HeldLock lock) {
    return ifToken(lock.name(), lock.token());
  }

  /**
   * The store must not have ended the grant that the calling thread has now.
   *
   * @throws LockLostException if the client knows that the lock was lost
   * @throws IllegalMonitorStateException if this thread has not taken the lock
   */
  public Conditional ifHeld(FencedLock lock) {
    return ifHeld(lock.grant());
  }

  private Conditional require(Object... comparison) {
    conditions.addAll(Request.words(comparison));
    return this;
  }

  /** Appends a command that runs if all conditions hold. See {@link Transaction#add}. */
  public Conditional then(String command, Object... arguments) {
    then.add(command, arguments);
    return this;
  }

  /** Appends a command that runs if a condition does not hold. See {@link Transaction#add}. */
  public Conditional otherwise(String command, Object... arguments) {
    otherwise.add(command, arguments);
    return this;
  }

  List<byte[]> words() {
    List<byte[]> words = new ArrayList<>(conditions);
    words.addAll(then.after("THEN"));
    words.addAll(otherwise.after("ELSE"));
    return words;
  }

  static Result result(Object reply) {
    List<Reply> parts = new Reply(reply).list();
    return new Result(parts.get(0).number() == 1, parts.get(1).list());
  }
}
