package synod.commands.legacy;

import synod.commands.Dialect;
import synod.commands.Reply;

/** A script gets each version as a number, even if that rounds it. */
class DialectOfLevel13 extends Dialect {
  @Override
  public Reply withExactVersions(Reply reply) {
    return reply;
  }
}
