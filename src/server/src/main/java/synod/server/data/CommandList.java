package synod.server.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.table.ImportCommands;
import synod.commands.table.RedisCommands;
import synod.commands.table.Wait;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.CommandTable;
import synod.server.call.Request;
import synod.server.call.Transaction.OfServer;
import synod.store.log.Fingerprint;

/**
 * The commands of a numbered transaction. A retry may come on another connection, and to another
 * replica. So each is a command of the store, which the log applies once, or a command of the
 * server that may run again anywhere.
 *
 * <p>A {@link CommandError} from this class depends only on the request and the command table, so
 * every retry gets the same one.
 */
public final class CommandList {
  static final String SYNOPSIS = "count word... [count word...]...";

  private static final List<Trait> NEED_CONNECTION =
      List.of(
          Trait.OF_CONNECTION,
          Trait.LOGS_IN,
          Trait.SUBSCRIBES,
          Trait.NOT_QUEUED,
          Trait.PREPARES_TRANSACTION);

  private final List<Call> all = new ArrayList<>();
  private final List<List<Bytes>> ofStore = new ArrayList<>();
  private final List<OfServer> ofServer = new ArrayList<>();

  CommandList(Call request, List<List<Bytes>> commands, CommandTable table) {
    for (List<Bytes> words : commands) {
      Request inner = new Request(words, 0, Optional.empty());
      add(request.part(inner, table.find(words.get(0)), reply -> {}));
    }
  }

  /** Empty unless the request is a complete and valid {@code SYNOD DO ... SYNOD CALL}. */
  public static Optional<CommandList> find(Call request, CommandTable table) {
    if (!DoCommand.carriesCall(request) || request.request().refusal().isPresent()) {
      return Optional.empty();
    }
    try {
      return Optional.of(ofCall(request, table));
    } catch (CommandError mistake) {
      return Optional.empty();
    }
  }

  static CommandList ofCall(Call request, CommandTable table) {
    CommandList list = new CommandList(request, split(DoCommand.carried(request)), table);
    for (Call command : list.all) {
      Usage usage = usage(command);
      if (Wait.of(usage, command.arguments(), 0).isPresent()
          || (usage.kind() == Kind.EXCLUSIVE && usage.isIn(Category.BLOCKING))) {
        throw refusal(command, "it may block");
      }
    }
    return list;
  }

  static List<List<Bytes>> split(List<Bytes> words) {
    List<List<Bytes>> commands = new ArrayList<>();
    int at = 2;
    do {
      long count = at < words.size() ? Decimal.parse(words.get(at++)).orElse(0) : 0;
      if (count < 1 || count > words.size() - at) {
        throw CommandError.of("SYNOD CALL " + SYNOPSIS);
      }
      commands.add(words.subList(at, at + (int) count));
      at += (int) count;
    } while (at < words.size());
    return commands;
  }

  private void add(Call command) {
    List<Bytes> words = command.arguments();
    CommandSpec spec =
        command.spec().orElseThrow(() -> CommandError.of(CommandTable.unknown(words)));
    Optional<Reply> mistake = spec.mistake(command);
    if (mistake.isPresent()) {
      throw CommandError.of((Reply.Failure) mistake.get());
    }
    if (NEED_CONNECTION.stream().anyMatch(command::has)) {
      throw refusal(command, "it depends on its connection");
    }
    Arguments arguments = new Arguments(words);
    if (ImportCommands.isStep(arguments)) {
      throw refusal(command, "it changes the reply of its transaction");
    }
    if (usage(command).kind() != Kind.EXCLUSIVE && RedisCommands.find(arguments).isPresent()) {
      ofStore.add(words);
    } else if (QueuedServerCommands.onlyAsks(usage(command)) && !command.isAct()) {
      ofServer.add(new OfServer(all.size(), command.request(), command.spec()));
    } else {
      throw refusal(command, "the log cannot apply it exactly once");
    }
    all.add(command);
  }

  private static Usage usage(Call command) {
    return command.command().usage();
  }

  private static CommandError refusal(Call command, String reason) {
    String name = command.command().name();
    return CommandError.of("'" + name + "' is not allowed in SYNOD DO: " + reason);
  }

  /** Equal to that of the same commands after {@code MULTI}. */
  long fingerprint(int database) {
    long sum = 0;
    for (int place = 0; place < all.size(); place++) {
      sum += Fingerprint.ofQueued(place, all.get(place).arguments());
    }
    return Fingerprint.ofTransaction(database, sum);
  }

  public List<Call> all() {
    return all;
  }

  /** The arguments of the commands for the log. */
  public List<List<Bytes>> ofStore() {
    return ofStore;
  }

  List<OfServer> ofServer() {
    return ofServer;
  }

  /** Whether the commands need no slot. */
  public boolean onlyReads() {
    return all.stream().allMatch(each -> each.has(Trait.RIDES) && !each.has(Trait.RUNS_SCRIPT))
        && ofServer.isEmpty();
  }

  /** Whether a command of the server may see the store, and so must overlap no other request. */
  public boolean asksTheServer() {
    return ofServer.stream().anyMatch(each -> !all.get(each.place()).command().ignoresData());
  }
}
