package synod.commands.legacy;

import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.Glob;

/** Patterns have no bound, and the text of a number is free. */
final class DialectOfLevel1 extends DialectOfLevel7 {
  @Override
  public int costOfText(double number) {
    return 0;
  }

  @Override
  protected Glob glob(Bytes pattern, Database database) {
    return new Glob(pattern, Long.MAX_VALUE, Integer.MAX_VALUE);
  }
}
