package synod.store.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import synod.acl.User;
import synod.base.Bytes;
import synod.base.Rules;
import synod.commands.Arguments;
import synod.store.log.Command.CallLimits;
import synod.store.tables.Hash64;

/**
 * Hashes of commands. A session knows by them whether a command is a repeat. They leave out the
 * {@link CallLimits}: these are those of the replica that was asked and of the user's rights at
 * that time, so a repeat may have others. Only the database stays: the same arguments in another
 * database are another command.
 */
public final class Fingerprint {
  /** In the place of the real ones. */
  private static final CallLimits NO_LIMITS = new CallLimits(0, 0, false);

  private static final CommandId NO_ID = new CommandId(0, 1, 0);

  private Fingerprint() {}

  /** The hash that a log with these rules has for a command. */
  public static long of(Command command, Rules rules) {
    if (!rules.repeatsIgnoreLimits()) {
      return ofAll(command);
    }
    if (command instanceof Command.Call call) {
      // A client may write the name in another case when it repeats a command.
      List<Bytes> arguments = new ArrayList<>(call.arguments());
      arguments.set(0, Arguments.lowerCase(arguments.get(0)));
      return ofAll(new Command.Call(arguments, NO_LIMITS.in(call.limits().database())));
    }
    return ofAll(withoutLimits(command).orElseGet(() -> ScriptGrant.removeFrom(command)));
  }

  /**
   * The share of one command in {@link #ofTransaction}. The shares are added, so a connection need
   * not keep the commands that it has refused to queue.
   */
  public static long ofQueued(int place, List<Bytes> words) {
    long hash = Hash64.mix(Hash64.mix(place, words.size()), Arguments.lowerCase(words.get(0)));
    for (Bytes word : words.subList(1, words.size())) {
      hash = Hash64.mix(hash, word);
    }
    return hash;
  }

  /**
   * The hash of a transaction as its client has sent it, with the commands that the server answers
   * itself. It leaves out the watched keys, which do not survive a connection. It is never 0.
   */
  public static long ofTransaction(int database, long shares) {
    return Hash64.mix(shares, database) | 1;
  }

  /**
   * The hashes under which a log without {@link #ofTransaction} may have saved this transaction.
   * They include the limits, of which the pressure and the id of the user default often differ
   * between two attempts.
   */
  public static LongStream ofOlderCopies(Command.Transaction all) {
    CallLimits limits = all.limits();
    Bytes user = limits.user();
    List<Bytes> users =
        Caller.hash(user) == Caller.hash(Bytes.EMPTY)
            ? List.of(Bytes.EMPTY, user.size() == 0 ? Bytes.utf8(User.DEFAULT) : user)
            : List.of(user);
    LongStream applied =
        Stream.of(Command.SpacePressure.values())
            .flatMap(pressure ->
                users.stream()
                    .map(id ->
                        new CallLimits(
                            limits.maxKeyBytes(),
                            limits.maxValueBytes(),
                            pressure,
                            id,
                            limits.database(),
                            limits.databases())))
            .mapToLong(other -> ofAll(new Command.Transaction(all.watched(), all.calls(), other)));
    return LongStream.concat(LongStream.of(ofRefused(all)), applied);
  }

  /**
   * The hash that a replica sends with a refusal, unless it has {@link #ofTransaction}. It leaves
   * out the limits and watched versions of a transaction, so every repeat can find it.
   */
  static long ofRefused(Command command) {
    return command instanceof Command.Transaction all
        ? ofAll(
            new Command.Transaction(List.of(), all.calls(), NO_LIMITS.in(all.limits().database())))
        : of(command, Rules.NEWEST);
  }

  /** Hashes the command and all its fields. */
  public static long ofAll(Command command) {
    return Hash64.mix(0, CommandCodec.encode(NO_ID, command));
  }

  /** Returns the command without its {@link CallLimits}; empty if it has none. */
  public static Optional<Command> withoutLimits(Command command) {
    if (command instanceof Command.Call call) {
      return Optional.of(
          new Command.Call(call.arguments(), NO_LIMITS.in(call.limits().database())));
    }
    return command instanceof Command.OldCall old && old.encoded().hasLimits()
        ? Optional.of(new Command.OldCall(old.encoded().withoutLimits()))
        : Optional.empty();
  }

  /** Whether {@link #withoutLimits} has a result. */
  public static boolean hasLimits(Command command) {
    return command instanceof Command.Call || withoutLimits(command).isPresent();
  }
}
