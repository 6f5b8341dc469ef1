package synod.commands.legacy;

import synod.commands.Dialect;
import synod.commands.Versions;

/** Only the nearest double counts as a rounded version. */
class DialectOfLevel14 extends Dialect {
  @Override
  protected boolean isRoundingOf(long given, long actual) {
    boolean isOfDouble = given >= Versions.FIRST_INEXACT && given % 2 == 0;
    return isOfDouble && Double.compare((double) given, (double) actual) == 0;
  }
}
