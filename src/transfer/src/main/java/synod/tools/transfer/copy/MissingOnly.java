package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.tools.console.shell.RawText;

/**
 * Makes an export that overwrites nothing. It builds each key under a temporary name, and {@code
 * RENAMENX} then gives the whole key its own name, unless that is in use.
 */
public final class MissingOnly {
  private final String temporary = "synod:restoring:" + UUID.randomUUID();
  private final Predicate<DatabaseKey> isWanted;

  public MissingOnly(Predicate<DatabaseKey> isWanted) {
    this.isWanted = isWanted;
  }

  boolean wants(int database, String name) {
    return isWanted.test(new DatabaseKey(database, Bytes.of(RawText.toBytes(name))));
  }

  /** The same command for the temporary key. */
  List<String> redirect(List<String> command) {
    if (command.get(0).equals("SELECT")) {
      return command;
    }
    List<String> redirected = new ArrayList<>(command);
    redirected.set(command.get(0).equals("XGROUP") ? 2 : 1, temporary);
    return redirected;
  }

  /** The commands that follow the last one of a key. An expired key has deleted itself. */
  List<List<String>> end(String name, boolean hasExpired) {
    List<String> delete = List.of("DEL", temporary);
    return hasExpired ? List.of(delete) : List.of(List.of("RENAMENX", temporary, name), delete);
  }
}
