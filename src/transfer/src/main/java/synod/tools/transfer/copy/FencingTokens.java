package synod.tools.transfer.copy;

import java.util.OptionalLong;
import synod.store.tables.StoredValue;
import synod.store.tables.VersionCounter;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.ErrorSentences;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/**
 * Keeps the versions and fencing tokens of the store above those of a source that is a Synod too. A
 * new cluster would begin with lower ones, which the resources would refuse.
 */
final class FencingTokens {
  /**
   * The tokens of 32,768 slots at an old level. The store stays so far ahead, because the source
   * may give a lock between a look at its tokens and the copy of that key.
   */
  private static final long LEAD = StoredValue.version(1 << 15, 0);

  private final ImportSource source;
  private final CommandSender store;
  private final Screen screen;
  private final boolean isSynod;

  /** All new tokens of the store are known to be greater. */
  private long fence;

  private boolean hasRaised;

  FencingTokens(ImportSource source, CommandSender store, Screen screen)
      throws ConsoleCommand.Failed {
    this.source = source;
    this.store = store;
    this.screen = screen;
    this.isSynod = source.isSynod();
  }

  /** Raises the tokens of the store if those of the source come near. */
  void follow() throws ConsoleCommand.Failed {
    if (!isSynod) {
      return;
    }
    // A linearizable read brings a replica that is behind up to date.
    source.callSure("DBSIZE");
    long given =
        bound(source)
            .orElseThrow(() ->
                new ConsoleCommand.Failed(
                    source.name()
                        + " does not tell its fencing tokens, so they cannot be carried"
                        + " forward: its user needs +info, and its version must be 0.4.0 or"
                        + " later"));
    if (fence < given + LEAD) {
      fence = bound(store).orElse(0);
    }
    if (fence < given + LEAD) {
      raise(given + 2 * LEAD);
      if (!hasRaised && isAheadOfClock(given)) {
        screen.print(
            "warning: the fencing tokens of "
                + source.name()
                + " are ahead of the clock: make a new backup after the import, since earlier"
                + " ones do not know them (docs/operate/backup.md#fencing-tokens)");
      }
      hasRaised = true;
    }
  }

  /** If so, a key that the store has already may have a lower token than at the source. */
  boolean hasRaised() {
    return hasRaised;
  }

  private static boolean isAheadOfClock(long token) {
    return token > VersionCounter.ofClock(System.currentTimeMillis());
  }

  private void raise(long token) throws ConsoleCommand.Failed {
    RespReply reply = store.callOne("SYNOD", "FENCE", Long.toString(token));
    if (reply instanceof RespReply.Failure failure) {
      throw new ConsoleCommand.Failed(
          "fencing tokens would fall below those of " + source.name() + ": " + cause(failure));
    }
    fence = token;
  }

  private static String cause(RespReply.Failure failure) {
    return ErrorSentences.deniesCommand(failure)
        ? "the user of Synod needs +synod|fence"
        : failure.message();
  }

  /** Empty if {@code INFO} is refused. */
  private static OptionalLong bound(CommandSender synod) throws ConsoleCommand.Failed {
    String value =
        ImportSource.fieldsOfInfo(synod.callOne("INFO", "replication")).get("fencing_token_bound");
    return value == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(value));
  }
}
