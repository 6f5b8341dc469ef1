package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.KeySelection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;

/** The elements that blocking pops have removed, and that may have reached no worker. */
final class HeldElements {
  private final Map<Integer, Map<String, OfKey>> databases = new TreeMap<>();

  /**
   * What is held of one key.
   *
   * @param commands put the elements back
   * @param expiry of the key, in ms since 1970; not positive if it had none
   */
  record OfKey(List<List<String>> commands, long expiry) {
    /** Whether the elements can go back into a key of this type. */
    boolean fits(String type) {
      return type.equals(commands.get(0).get(0).equals("zadd") ? "zset" : "list");
    }
  }

  private HeldElements() {}

  static HeldElements read(CommandSender store, KeySelection selected)
      throws ConsoleCommand.Failed {
    HeldElements held = new HeldElements();
    RespReply page = store.callSure("SYNOD", "HELD");
    while (!page.array().isEmpty()) {
      List<RespReply> pop = List.of();
      for (RespReply entry : page.array()) {
        pop = entry.array();
        held.add(pop, selected);
      }
      page = store.callSure("SYNOD", "HELD", number(pop.get(0)) + "", number(pop.get(1)) + "");
    }
    return held;
  }

  private void add(List<RespReply> pop, KeySelection selected) throws ConsoleCommand.Failed {
    int database = (int) number(pop.get(2));
    long expiry = number(pop.get(3));
    List<String> command =
        pop.get(4).array().stream().map(word -> ((RespReply.Text) word).raw()).toList();
    String key = command.get(1);
    if (selected.hasDatabase(database) && selected.hasName(Bytes.of(RawText.toBytes(key)))) {
      databases
          .computeIfAbsent(database, first -> new LinkedHashMap<>())
          .computeIfAbsent(key, first -> new OfKey(new ArrayList<>(), expiry))
          .commands()
          .add(command);
    }
  }

  private static long number(RespReply reply) {
    return ((RespReply.Whole) reply).number();
  }

  /** These databases, and those in which only held elements are left. */
  SortedSet<Integer> databasesWith(List<Integer> others) {
    SortedSet<Integer> all = new TreeSet<>(others);
    all.addAll(databases.keySet());
    return all;
  }

  /** By key. The caller removes what it has written. */
  Map<String, OfKey> of(int database) {
    return databases.computeIfAbsent(database, none -> new LinkedHashMap<>());
  }
}
