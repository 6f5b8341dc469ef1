package synod.commands.legacy;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import synod.base.Bytes;
import synod.base.Prices;
import synod.commands.CommandLimits;
import synod.commands.Database;
import synod.commands.Glob;
import synod.commands.Reals;
import synod.commands.Refusal;
import synod.commands.Reply;

/** Limits are constants, not settings, and some numbers have other digits than in Redis. */
class DialectOfLevel7 extends DialectOfLevel8 {
  private static final int MAX_ENTRY_BYTES = 4 << 20;
  private static final int MAX_NAME_BYTES = 1024;

  /** Decimal digits stand for the 64 bits of a long double. */
  private static final MathContext LONG_DOUBLE = new MathContext(19, RoundingMode.HALF_EVEN);

  /** Like {@code %g} of C. */
  @Override
  public String text(double number) {
    if (!Double.isFinite(number) || (number == Math.rint(number) && Math.abs(number) < 1e17)) {
      return super.text(number);
    }
    BigDecimal shortest = Reals.shortest(number);
    boolean isPlain = Reals.exponent(shortest) >= -5 && Reals.exponent(shortest) < Reals.DIGITS;
    return isPlain ? shortest.toPlainString() : Reals.scientific(shortest, "%02d");
  }

  @Override
  public Bytes sum(BigDecimal number, BigDecimal amount, Database database) {
    return Reals.plain(number.add(amount, LONG_DOUBLE));
  }

  @Override
  protected Glob glob(Bytes pattern, Database database) {
    return new Glob(pattern, Glob.MAX, Integer.MAX_VALUE);
  }

  @Override
  public long maxEntryBytes(CommandLimits limits, Prices prices) {
    return MAX_ENTRY_BYTES;
  }

  @Override
  public int maxNameBytes(Database database) {
    return MAX_NAME_BYTES;
  }

  @Override
  public Reply.Failure reply(Refusal refusal) {
    return new Reply.Failure(refusal.problem() + refusal.place());
  }
}
