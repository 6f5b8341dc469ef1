package synod.commands;

import java.math.BigDecimal;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Prices;

/**
 * The conventions that many commands share: numbers, patterns, expiries, sizes and refusals. Each
 * older level has a subclass in {@code legacy}.
 */
public class Dialect {
  public static final Dialect PRESENT = new Dialect();

  protected Dialect() {}

  /** A number as a string that may get into the state. */
  public String text(double number) {
    return Reals.text(number);
  }

  /** The steps for {@link #text}. */
  public int costOfText(double number) {
    return Reals.costOf(number);
  }

  /** The result of {@code INCRBYFLOAT}. The present command pays for it. */
  public Bytes sum(BigDecimal number, BigDecimal amount, Database database) {
    database.addWork(LongDouble.costOf(number) + LongDouble.costOf(amount));
    return Reals.plain(LongDouble.add(number, amount));
  }

  /** The pattern of a command, with the bounds of its work. */
  protected Glob glob(Bytes pattern, Database database) {
    long most = database.prices().steps().matchedPerStep() * database.limits().maxSteps();
    return new Glob(pattern, most, Glob.LONG_TEXT);
  }

  /** A scan with this pattern visits only the names that begin with the result. */
  public Bytes soughtPrefix(Bytes pattern) {
    return Glob.literalStart(pattern);
  }

  /** The latest time of day is still an expiry, even if the log is ahead of the wall clocks. */
  protected Expiry expiry(long at, long timeOfDay) {
    return new Expiry(Math.min(at, Lifetime.NEVER - 1), timeOfDay);
  }

  /** An entry of a stream must fit into a reply. */
  public long maxEntryBytes(CommandLimits limits, Prices prices) {
    return limits.maxReply() - prices.heap().replyItem();
  }

  /** The longest name of a group or consumer. */
  public int maxNameBytes(Database database) {
    return database.maxKeyBytes();
  }

  /** The reply to a {@code SYNOD} command, as a script gets it. */
  public Reply withExactVersions(Reply reply) {
    return Versions.exact(reply);
  }

  /**
   * Refuses an argument that a double has made of the actual version. One that is far from it is an
   * ordinary mismatch: the versions of old levels look like rounded ones.
   */
  public void requireUnrounded(long given, long actual) {
    if (given != actual && isRoundingOf(given, actual)) {
      throw Versions.rounded();
    }
  }

  protected boolean isRoundingOf(long given, long actual) {
    return Versions.mayBeRounded(given) && Math.abs(given - actual) < Versions.gapAfter(given);
  }

  /** The reply within a slot. */
  public Reply.Failure reply(Refusal refusal) {
    return new Reply.Failure(refusal.sentence(), Optional.of(refusal));
  }

  /** Whether an error is the {@link #reply} for a refusal. */
  public boolean isReply(Reply.Failure error, Refusal refusal) {
    return error.refusal().filter(refusal::equals).isPresent();
  }
}
