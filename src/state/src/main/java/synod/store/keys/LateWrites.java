package synod.store.keys;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.SessionId;
import synod.store.tables.Table;

/**
 * Postpones the writes that reach the log during {@code CLIENT PAUSE}. Their replica sends them
 * again after the pause.
 *
 * <p>The rest of a pipeline may arrive when the pause is over, and must not overtake a postponed
 * write. So the log postpones all later writes of that gateway too, up to its {@link
 * Command.OfClients.Resume}. One setting lists the sessions of such gateways, with 8 bytes each.
 */
final class LateWrites {
  private static final Bytes SESSIONS = Bytes.utf8("client-pause-postponed");
  private static final Bytes POSTPONED = AnswerCodec.encode(Answer.Postponed.BY_PAUSE);

  private LateWrites() {}

  /** Returns the answer for a command that follows a postponed write of its gateway. */
  static Optional<Bytes> skip(long session, Command command, Keyspace keys) {
    return keys.tables().size(Table.SETTINGS) > 0
            && keys.tables()
                .get(Table.SETTINGS, SESSIONS)
                .filter(record -> sessions(record).anyMatch(each -> each == session))
                .isPresent()
            && isOfPipeline(command)
        ? Optional.of(POSTPONED)
        : Optional.empty();
  }

  /** Returns the answer for a command that has failed and was undone, if a pause forbids it. */
  static Optional<Bytes> postpone(long session, Command command, Keyspace keys) {
    if (!(keys.rules().postponesPausedWrites()
        && isOfPipeline(command)
        && keys.rights().isSubjectToPause()
        && ClientOrders.isEnforced(keys))) {
      return Optional.empty();
    }
    write(LongStream.concat(ofOtherReplicas(session, keys), LongStream.of(session)), keys);
    return Optional.of(POSTPONED);
  }

  static void resume(long session, Keyspace keys) {
    write(ofOtherReplicas(session, keys), keys);
  }

  /** {@code WATCH} and the attempt of a blocking command overlap no write of their connection. */
  private static boolean isOfPipeline(Command command) {
    if (command instanceof Command.Call call) {
      Arguments words = new Arguments(call.arguments());
      return call.limits().areOfClient()
          && !words.is(0, "watch")
          && !(words.size() > 1 && words.is(0, "synod") && words.is(1, "take"));
    }
    return command instanceof Command.Transaction all && all.limits().areOfClient();
  }

  private static LongStream sessions(Bytes record) {
    return IntStream.range(0, record.size() / Long.BYTES)
        .mapToLong(i -> ByteReader.longAt(record, i * Long.BYTES));
  }

  private static LongStream ofOtherReplicas(long session, Keyspace keys) {
    return sessions(keys.settings().get(SESSIONS).orElse(Bytes.EMPTY))
        .filter(each -> !SessionId.areOfOneReplica(each, session));
  }

  private static void write(LongStream sessions, Keyspace keys) {
    long[] all = sessions.toArray();
    if (all.length > 0) {
      ByteWriter record = new ByteWriter(all.length * Long.BYTES);
      LongStream.of(all).forEach(record::putLong);
      keys.settings().put(SESSIONS, record.done());
    } else if (keys.settings().get(SESSIONS).isPresent()) {
      keys.settings().delete(SESSIONS);
    }
  }
}
