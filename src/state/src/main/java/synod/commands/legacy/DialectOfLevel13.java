package synod.commands.legacy;

import synod.base.Bytes;
import synod.commands.Reply;

/**
 * A script gets each version as a number, even if that rounds it. A scan visits all names, whatever
 * its pattern is.
 */
class DialectOfLevel13 extends DialectOfLevel14 {
  @Override
  public Reply withExactVersions(Reply reply) {
    return reply;
  }

  @Override
  public Bytes soughtPrefix(Bytes pattern) {
    return Bytes.EMPTY;
  }
}
