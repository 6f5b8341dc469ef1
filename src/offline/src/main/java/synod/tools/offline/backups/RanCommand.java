package synod.tools.offline.backups;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import synod.acl.UserId;
import synod.base.Bytes;
import synod.base.UserText;
import synod.commands.Arguments;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.store.keys.CallTrace.Call;
import synod.store.log.Command;
import synod.tools.offline.backups.Match.Cause;
import synod.tools.offline.backups.Match.Effect;

/**
 * A command of the log that has run.
 *
 * @param version of its changes
 * @param calls in the order of their ends, so a script comes after its calls
 */
record RanCommand(Command command, long version, List<Call> calls) {
  private static final List<String> OF_DATABASES = List.of("flushall", "flushdb", "swapdb");

  /** Later arguments are mostly values, which may be long or secret. */
  private static final int SHOWN_ARGUMENTS = 1;

  private static final int SHOWN_BYTES = 60;

  boolean changesUser() {
    return command instanceof Command.ChangeUser;
  }

  /** The call that has the name in the query, or else the one that explains the effect best. */
  Optional<Cause> cause(SearchQuery query, Effect effect) {
    if (command instanceof Command.ChangeUser change) {
      String name = change.after().isPresent() ? SearchQuery.SET_USER : SearchQuery.DELETE_USER;
      String call = name.toUpperCase(Locale.ROOT) + " " + shown(change.name());
      return Optional.of(new Cause(call, 0, List.of(), Optional.empty()))
          .filter(cause -> query.isNamed(name));
    }
    List<Call> candidates =
        query.command().isEmpty()
            ? calls
            : calls.stream().filter(call -> isWanted(call, query, effect)).toList();
    return last(candidates, call -> isWrite(call) && explains(call, effect))
        .or(() -> last(candidates, call -> true))
        .map(call -> new Cause(shown(call), call.database(), within(call), user()));
  }

  /** {@code FLUSHALL} runs in one database, and changes all. */
  private static boolean isWanted(Call call, SearchQuery query, Effect effect) {
    return query.isNamed(call.arguments().name())
        && (effect.keys() > 0 || query.keys().hasDatabase(call.database()));
  }

  private static Optional<Call> last(List<Call> calls, Predicate<Call> condition) {
    return calls.stream().filter(condition).reduce((earlier, later) -> later);
  }

  private static boolean explains(Call call, Effect effect) {
    return OF_DATABASES.contains(call.arguments().name())
        || effect
            .example()
            .filter(key -> call.arguments().from(1).contains(key.name()))
            .isPresent();
  }

  private static boolean isWrite(Call call) {
    return usage(call).kind().isWrite() && !isScript(call);
  }

  private static boolean isScript(Call call) {
    return usage(call).has(Trait.RUNS_SCRIPT);
  }

  private static Usage usage(Call call) {
    return RedisCommands.find(call.arguments()).orElseThrow().usage();
  }

  /** A call that the client has not sent itself comes from the next script that ends. */
  private List<String> within(Call call) {
    List<String> outer = new ArrayList<>();
    boolean isSent = sent().anyMatch(arguments -> arguments.equals(call.arguments().all()));
    if (!isSent) {
      calls.subList(calls.indexOf(call), calls.size()).stream()
          .filter(RanCommand::isScript)
          .findFirst()
          .ifPresent(script -> outer.add(shown(script)));
    }
    if (command instanceof Command.Transaction) {
      outer.add("MULTI");
    }
    return outer;
  }

  private Stream<List<Bytes>> sent() {
    if (command instanceof Command.Transaction transaction) {
      return transaction.calls().stream();
    }
    return command instanceof Command.Call call ? Stream.of(call.arguments()) : Stream.empty();
  }

  private Optional<Bytes> user() {
    Bytes name = Bytes.EMPTY;
    if (command instanceof Command.Call call) {
      name = call.limits().user();
    } else if (command instanceof Command.Transaction transaction) {
      name = transaction.limits().user();
    }
    return name.size() == 0 ? Optional.empty() : Optional.of(UserId.name(name));
  }

  private static String shown(Call call) {
    Arguments arguments = call.arguments();
    String name = usage(call).name();
    List<Bytes> rest = arguments.from(name.contains(" ") ? 2 : 1);
    int count = OF_DATABASES.contains(name) || name.startsWith("rename") ? 2 : SHOWN_ARGUMENTS;
    StringBuilder text = new StringBuilder(name.toUpperCase(Locale.ROOT));
    rest.stream().limit(count).forEach(argument -> text.append(' ').append(shown(argument)));
    return rest.size() > count ? text + " ..." : text.toString();
  }

  private static String shown(Bytes argument) {
    return argument.size() <= SHOWN_BYTES
        ? UserText.show(argument)
        : UserText.show(UserText.start(argument, SHOWN_BYTES)) + "...";
  }
}
