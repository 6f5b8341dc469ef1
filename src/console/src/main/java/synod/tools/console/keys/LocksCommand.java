package synod.tools.console.keys;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;

/** {@code locks}: the held locks, and the first waiters of each. */
public final class LocksCommand {
  private static final int SHOWN = 100;

  private final ClusterClient client;
  private final Screen screen;

  public LocksCommand(ClusterClient client, Screen screen) {
    this.client = client;
    this.screen = screen;
  }

  public ConsoleCommand command() {
    return new ConsoleCommand(
        "locks", List.of("[PREFIX]"), "the locks with their owners and waiters", this::run);
  }

  /** The items of {@code SYNOD LOCKS} by their names. A scan can return one twice. */
  private record Listing(Map<String, RespReply> holders, Map<String, RespReply> queues) {}

  private void run(List<String> arguments) throws ConsoleCommand.Failed {
    Listing found = scan(arguments.isEmpty() ? "" : arguments.getFirst());
    if (found.holders().isEmpty() && !screen.isJson()) {
      screen.print("(none)");
      return;
    }
    TextTable holders = new TextTable("token", "left ms", "lock", "owner");
    found.holders().values().stream().limit(SHOWN).forEach(holder -> addHolder(holder, holders));
    screen.print(holders);
    if (!found.queues().isEmpty() || screen.isJson()) {
      TextTable waiters = new TextTable("position", "of", "mode", "left ms", "lock", "waiter");
      found.queues().values().stream()
          .sorted(Comparator.comparingLong(queue -> -queue.items().get(1).number()))
          .limit(SHOWN)
          .forEach(queue -> addWaiters(queue.items(), waiters));
      screen.print(waiters);
    }
    if (found.holders().size() > SHOWN) {
      screen.print(
          "there are more than " + SHOWN + " locks: 'locks PREFIX' shows those that begin so");
    }
  }

  /** It ends once it has more locks than it shows. */
  private Listing scan(String prefix) throws ConsoleCommand.Failed {
    Listing found = new Listing(new TreeMap<>(), new TreeMap<>());
    String pattern = KeyText.escaped(prefix) + "*";
    String cursor = "0";
    try (StoreWriter store = new StoreWriter(client)) {
      do {
        List<RespReply> page =
            store.callSure("SYNOD", "LOCKS", cursor, "MATCH", pattern, "COUNT", "1000").array();
        cursor = page.get(0).raw();
        page.get(1).items().forEach(holder -> found.holders().put(nameIn(holder), holder));
        page.get(2).items().forEach(queue -> found.queues().put(nameIn(queue), queue));
      } while (!cursor.equals("0") && found.holders().size() <= SHOWN);
    }
    return found;
  }

  private static String nameIn(RespReply item) {
    return item.items().getFirst().raw();
  }

  private static void addHolder(RespReply holder, TextTable table) {
    List<RespReply> fields = holder.items();
    long left = fields.get(3).number();
    table.add(
        List.of(String.valueOf(fields.get(2).number()), left < 0 ? "-" : String.valueOf(left)),
        fields.get(0).raw(),
        fields.get(1).raw());
  }

  private static void addWaiters(List<RespReply> queue, TextTable table) {
    String length = String.valueOf(queue.get(1).number());
    int position = 0;
    for (RespReply waiter : queue.get(2).items()) {
      List<RespReply> fields = waiter.items();
      String mode = RawText.decode(fields.get(1).raw());
      table.add(
          List.of(String.valueOf(++position), length, mode, String.valueOf(fields.get(2).number())),
          queue.get(0).raw(),
          fields.get(0).raw());
    }
  }
}
