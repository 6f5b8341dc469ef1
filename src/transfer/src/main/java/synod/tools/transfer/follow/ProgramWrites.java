package synod.tools.transfer.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.follow.CommandStream.Received;
import synod.tools.transfer.follow.Translator.Effect;
import synod.tools.transfer.values.ExpiryTimes;

/**
 * Tells the writes of programs from what an idle source sends by itself. A source reports an expiry
 * as a deletion. The store still has the key then, and its time shows which of the two it is.
 */
final class ProgramWrites {
  private static final List<String> DELETIONS = List.of("DEL", "UNLINK", "HDEL");

  /** The clocks may differ so much. A key that ends within this time needs no deletion. */
  private static final long SOON_MS = 1000;

  private static final long NO_EXPIRY = -1;

  private ProgramWrites() {}

  /** A command of the source, and what it means for the store. */
  record Change(Received command, Effect effect) {}

  private record Question(Received deletion, List<String> request) {}

  /** The last of these that is certainly a program's write, without a question to the store. */
  static Optional<Received> lastBesideDeletions(List<Change> changes) {
    return changes.stream()
        .filter(change -> !change.effect().equals(Translator.NOTHING))
        .map(Change::command)
        .filter(Received::isCertainlyOfAProgram)
        .reduce((earlier, later) -> later);
  }

  /** Any of these that is a program's write. The store must not have applied them yet. */
  static Optional<Received> any(List<Change> changes, Target target) throws ConsoleCommand.Failed {
    Optional<Received> certain = lastBesideDeletions(changes);
    return certain.isPresent() ? certain : deletionBeforeItsTime(changes, target);
  }

  private static Optional<Received> deletionBeforeItsTime(List<Change> changes, Target target)
      throws ConsoleCommand.Failed {
    Map<Integer, List<Question>> byDatabase = new TreeMap<>();
    for (Change change : changes) {
      if (DELETIONS.contains(change.command().name())) {
        for (Write write : change.effect().writes()) {
          List<Question> questions =
              byDatabase.computeIfAbsent(write.database(), any -> new ArrayList<>());
          requests(write)
              .forEach(request -> questions.add(new Question(change.command(), request)));
        }
      }
    }
    for (Map.Entry<Integer, List<Question>> each : byDatabase.entrySet()) {
      Optional<Received> early = firstEarly(each.getValue(), target.in(each.getKey()));
      if (early.isPresent()) {
        return early;
      }
    }
    return Optional.empty();
  }

  private static Optional<Received> firstEarly(List<Question> questions, CommandSender store)
      throws ConsoleCommand.Failed {
    long soon = (long) ExpiryTimes.timeOfDay(store) + SOON_MS;
    List<RespReply> replies = store.call(questions.stream().map(Question::request).toList());
    for (int i = 0; i < questions.size(); i++) {
      RespReply reply = replies.get(i);
      List<RespReply> times = reply instanceof RespReply.Items all ? all.items() : List.of(reply);
      if (times.stream().anyMatch(time -> time.number() == NO_EXPIRY || time.number() > soon)) {
        return Optional.of(questions.get(i).deletion());
      }
    }
    return Optional.empty();
  }

  /** The requests for the times of all that a deletion names. */
  private static List<List<String>> requests(Write deletion) {
    List<String> names = deletion.arguments().subList(1, deletion.arguments().size());
    if (!deletion.name().equals("HDEL")) {
      return names.stream().map(key -> List.of("PEXPIRETIME", key)).toList();
    }
    var head = Stream.of("HPEXPIRETIME", names.get(0), "FIELDS", String.valueOf(names.size() - 1));
    return List.of(Stream.concat(head, names.stream().skip(1)).toList());
  }
}
