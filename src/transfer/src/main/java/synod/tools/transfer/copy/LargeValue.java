package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import synod.client.ErrorCode;
import synod.commands.RefusalCode;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.values.HashPieces;
import synod.tools.transfer.values.KeyReader;

/**
 * Gathers a value in the store under another name, so that nobody sees a part of it. Its commands
 * are applied once, however often they are sent. None is sent after an error.
 */
final class LargeValue implements ValueInParts {
  /** An unfinished value of an import that was interrupted expires after this time. */
  private static final String LIFETIME_MS = String.valueOf(TimeUnit.DAYS.toMillis(1));

  private final Destination to;
  private final CommandSender store;
  private final ImportTally tally;
  private final KeyReader.Entry key;
  private final boolean existed;
  private final String session;

  /** No other import has the same session, so none writes to this key. */
  private final String unfinished;

  private final ScriptBatch batch;
  private Optional<RespReply.Failure> failure = Optional.empty();
  private long count;
  private boolean hasFieldTimes;

  /** {@code exists}: the reply of the store to {@code EXISTS}. */
  LargeValue(Destination to, KeyReader.Entry key, RespReply exists) throws ConsoleCommand.Failed {
    this.to = to;
    this.store = to.store();
    this.tally = to.tally();
    this.existed = exists.number() > 0;
    this.key = key;
    this.session = store.callSure("SYNOD", "SESSION", "OPEN").display();
    this.unfinished = KeyCopier.UNFINISHED + session;
    this.batch = new ScriptBatch(unfinished, this::gather);
    if (SmallValues.refusesName(exists)) {
      failure = Optional.of(new RespReply.Failure(RefusalCode.LONG_KEY.error("", "").text()));
    }
    send("DEL", unfinished);
  }

  @Override
  public String unfinished() {
    return unfinished;
  }

  @Override
  public boolean isRefused() {
    return failure.isPresent();
  }

  /** Each entry of a stream and each time of a field needs a command, so these go in scripts. */
  @Override
  public void add(List<String> command) throws ConsoleCommand.Failed {
    if (command.get(0).equals(HashPieces.EXPIRE)) {
      hasFieldTimes = true;
      batch.accept(command);
    } else if (key.type().equals("stream")) {
      batch.accept(command);
    } else {
      batch.flush();
      gather(command);
    }
  }

  private void gather(List<String> command) throws ConsoleCommand.Failed {
    sendOnce(command);
    if (count == 1) {
      send("PEXPIRE", unfinished, LIFETIME_MS);
    }
  }

  // ---------------------------------------------------------------- the end

  @Override
  public void flush() throws ConsoleCommand.Failed {
    batch.flush();
  }

  /** Gives the value its name, or removes it. */
  @Override
  public boolean finish(OptionalLong expiry) throws ConsoleCommand.Failed {
    flush();
    if (count > 0 && expiry.isPresent() && name(expiry.getAsLong())) {
      store.callOne("SYNOD", "SESSION", "CLOSE", session);
      tally.addCopied();
      return true;
    }
    discard();
    if (failure.isPresent()) {
      refuse(failure.get());
    }
    return failure.isPresent();
  }

  /** Smaller keys may fit when this one is removed. */
  private void refuse(RespReply.Failure refusal) throws ConsoleCommand.Failed {
    if (refusal.equals(GuardedStore.KEPT)) {
      to.keep(key.name());
    } else if (refusal.is(ErrorCode.OOM)) {
      tally.refuse("large values beyond store.max-memory", key.name());
    } else if (refusal.is(ErrorCode.NOPERM)) {
      tally.refuse("large values, by way of synod:import:*: " + refusal.message(), key.name());
    } else {
      tally.refuse(refusal, key.name());
    }
  }

  @Override
  public void discard() throws ConsoleCommand.Failed {
    store.callOne("SYNOD", "SESSION", "CLOSE", session);
    store.callOne("DEL", unfinished);
  }

  private boolean name(long expiry) throws ConsoleCommand.Failed {
    if (expiry > 0) {
      send("PEXPIREAT", unfinished, String.valueOf(expiry));
    } else {
      send("PERSIST", unfinished);
    }
    rename();
    boolean isGone = failure.filter(error -> error.is(ErrorCode.NO_SUCH_KEY)).isPresent();
    if (isGone && (expiry > 0 || hasFieldTimes)) {
      failure = Optional.empty();
      return false;
    }
    return failure.isEmpty();
  }

  private void rename() throws ConsoleCommand.Failed {
    List<String> rename = List.of("RENAME", unfinished, key.name());
    if (to.guard().isEmpty()) {
      sendOnce(rename);
    } else if (failure.isEmpty()) {
      List<String> create = List.of("RENAMENX", unfinished, key.name());
      var change = new GuardedStore.Change(key.name(), existed, create, rename);
      if (to.write(List.of(change)).get(0) instanceof RespReply.Failure refusal
          && !hasItsName(refusal)) {
        failure = Optional.of(refusal);
      }
    }
  }

  /** Whether the error comes from the repeat of a write whose outcome was unknown. */
  private boolean hasItsName(RespReply.Failure refusal) throws ConsoleCommand.Failed {
    return (refusal.equals(GuardedStore.KEPT) || refusal.is(ErrorCode.NO_SUCH_KEY))
        && to.guard().orElseThrow().hasRepeated()
        && store.callOne("EXISTS", unfinished).number() == 0;
  }

  private void sendOnce(List<String> command) throws ConsoleCommand.Failed {
    String number = String.valueOf(++count);
    List<String> arguments =
        new ArrayList<>(List.of("SYNOD", "DO", session, number, "ACKED", number));
    arguments.addAll(command);
    send(arguments.toArray(String[]::new));
  }

  private void send(String... arguments) throws ConsoleCommand.Failed {
    if (failure.isEmpty() && store.callOne(arguments) instanceof RespReply.Failure refusal) {
      failure = Optional.of(refusal);
    }
  }
}
