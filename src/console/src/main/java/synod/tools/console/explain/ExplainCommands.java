package synod.tools.console.explain;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;

/** {@code explain} and {@code history}: combine what all replicas remember. */
public final class ExplainCommands {
  private static final int TIMEOUT_MS = 3000;
  private static final int MAX_ENTRIES = 1000;
  private static final int DEFAULT_LINES = 40;

  private final ClusterClient client;
  private final Screen screen;

  public ExplainCommands(ClusterClient client, Screen screen) {
    this.client = client;
    this.screen = screen;
  }

  public List<ConsoleCommand> all() {
    return List.of(
        ConsoleCommand.ofLauncher(
            "explain", "a SLOT, 'leader' or a KEY; a key called 42: key 42", this::explain),
        ConsoleCommand.ofLauncher(
            "history", "elections, crashes and restarts of the last hour", this::history));
  }

  // ---------------------------------------------------------------- explain

  private void explain(List<String> arguments) throws ConsoleCommand.Failed {
    String subject = arguments.get(0);
    if (arguments.size() == 2) {
      explainKey(arguments.get(1));
    } else if (subject.equals("leader")) {
      LeaderExplanation.lines(ids(), query("LEADER")).forEach(screen::print);
    } else if (subject.matches("[0-9]{1,18}")) {
      explainSlot(Long.parseLong(subject));
    } else {
      explainKey(subject);
    }
  }

  private List<Integer> ids() {
    return client.replicas().stream().map(Address::id).toList();
  }

  private List<ReplicaFields> query(String... arguments) throws ConsoleCommand.Failed {
    List<String> request = new ArrayList<>(List.of("SYNOD", "EXPLAIN"));
    request.addAll(List.of(arguments));
    Map<Integer, RespReply> replies = client.askAll(TIMEOUT_MS, request.toArray(String[]::new));
    return replies.entrySet().stream()
        .filter(reply -> !reply.getValue().fields().isEmpty())
        .map(reply -> new ReplicaFields(reply.getKey(), reply.getValue().fields()))
        .toList();
  }

  private void explainSlot(long slot) throws ConsoleCommand.Failed {
    if (slot < 1) {
      throw new ConsoleCommand.Failed("the first slot is 1; 'log' lists the last ones");
    }
    List<ReplicaFields> answers = query("SLOT", String.valueOf(slot));
    if (answers.isEmpty()) {
      throw new ConsoleCommand.Failed(ClusterClient.NO_REPLICA);
    }
    SlotExplanation.lines(slot, ids(), answers).forEach(screen::print);
  }

  private void explainKey(String key) throws ConsoleCommand.Failed {
    Map<String, String> answer = client.callRepeatable("SYNOD", "EXPLAIN", "KEY", key).fields();
    ReplicaFields fields = new ReplicaFields(0, answer);
    keyLines(key, fields).forEach(screen::print);
    if (fields.number("version") > 0) {
      List<ReplicaFields> all =
          client.database() == 0
              ? query("KEY", key)
              : query("KEY", key, "DB", String.valueOf(client.database()));
      holderLines(key, all).forEach(screen::print);
    }
  }

  /**
   * Names the client that has a lock, and how to take it away. Only the replica through which it
   * took or renewed the lock knows the client, so the newest answer is right. Empty if none does.
   */
  static List<String> holderLines(String key, List<ReplicaFields> answers) {
    return answers.stream()
        .filter(answer -> answer.has("holder.client"))
        .max(Comparator.comparingLong(answer -> answer.number("holder.at")))
        .map(answer -> holderLines(key, answer))
        .orElse(List.of());
  }

  private static List<String> holderLines(String key, ReplicaFields answer) {
    boolean isConnected = answer.text("holder.connected").equals("yes");
    boolean ends = answer.number("left") >= 0;
    String time = Screen.time(TimeUnit.MILLISECONDS.toMicros(answer.number("holder.at")));
    return List.of(
        String.format(
            Locale.ROOT,
            "  held      by client %s, %s replica %d",
            answer.text("holder.client"),
            isConnected ? "connected to" : "which has LEFT",
            answer.id()),
        "  since     "
            + time
            + (ends
                ? ", when it took or last renewed it, for "
                    + Screen.duration(TimeUnit.MILLISECONDS.toMicros(answer.number("left")))
                    + " more"
                : ", until the key is deleted: it has no time to live"),
        "  free it   'delete "
            + RawText.quote(key)
            + "' lets others have it; its client may still believe that it has it");
  }

  /** Describes a key and its last change. {@code answer}: to {@code SYNOD EXPLAIN KEY}. */
  static List<String> keyLines(String key, ReplicaFields answer) {
    boolean exists = answer.number("version") > 0;
    List<String> lines = new ArrayList<>();
    if (exists) {
      lines.add("key " + RawText.display(key) + ", version " + answer.text("version"));
      lines.add(
          answer.has("slot")
              ? "  changed   last in slot " + answer.text("slot")
              : "  changed   before the slots that this replica remembers");
      lines.add("  expires   " + expiry(answer.number("left")));
    } else {
      lines.add("there is no key " + RawText.display(key));
    }
    if (answer.has("held.elements")) {
      lines.add("  popped    " + heldText(answer));
    }
    if (answer.has("cache.policy")) {
      lines.add("  cache     " + cacheText(exists, answer));
    }
    String slot = answer.text("named.slot");
    if (slot.isEmpty() || (answer.has("slot") && !slot.equals(answer.text("slot")))) {
      lines.add(
          exists
              ? "  sent      the log no longer holds that slot"
              : "  unknown   no command in the log names it");
      return lines;
    }
    if (exists && !answer.has("slot")) {
      lines.add("  last      named in slot " + slot);
    } else if (!exists) {
      String since = answer.has("cache.policy") ? "has expired or was evicted" : "has expired";
      lines.add(
          "  last      named in slot " + slot + ": that removed it, or it " + since + " since");
    }
    String time = Screen.time(TimeUnit.MILLISECONDS.toMicros(answer.number("named.time")));
    lines.add("  sent      " + time + " " + SlotExplanation.command(answer.text("named.command")));
    lines.add("  more      'explain " + slot + "' shows the history of that slot");
    return lines;
  }

  private static String heldText(ReplicaFields answer) {
    String replicas = answer.text("held.replicas");
    return String.format(
        Locale.ROOT,
        "%d %s held until %s %s on the delivery; the first pop was %s ago",
        answer.number("held.elements"),
        answer.number("held.elements") == 1 ? "element is" : "elements are",
        replicas.contains(" ") ? "replicas" : "replica",
        replicas + (replicas.contains(" ") ? " report" : " reports"),
        Screen.duration(TimeUnit.MILLISECONDS.toMicros(answer.number("held.ms"))));
  }

  private static String cacheText(boolean exists, ReplicaFields answer) {
    if (!exists) {
      return "the name belongs to a cache, which has evicted "
          + answer.text("cache.evicted")
          + " keys";
    }
    return answer.text("cache.evictable").equals("yes")
        ? "it may be evicted, by the policy " + answer.text("cache.policy")
        : "it is in a cache, but may not be evicted now";
  }

  private static String expiry(long leftMs) {
    return leftMs < 0 ? "never" : "in " + Screen.duration(TimeUnit.MILLISECONDS.toMicros(leftMs));
  }

  // ---------------------------------------------------------------- history

  private void history(List<String> arguments) throws ConsoleCommand.Failed {
    int count = arguments.isEmpty() ? DEFAULT_LINES : parseCount(arguments.get(0));
    Map<Integer, RespReply> replies =
        client.askAll(TIMEOUT_MS, "SYNOD", "HISTORY", String.valueOf(MAX_ENTRIES));
    if (replies.isEmpty()) {
      throw new ConsoleCommand.Failed(ClusterClient.NO_REPLICA);
    }
    History history = new History();
    replies.forEach(
        (id, reply) -> history.add(id, reply.items().stream().map(RespReply::text).toList()));
    history.lastLines(count).forEach(screen::print);
    client.replicas().stream()
        .filter(replica -> !replies.containsKey(replica.id()))
        .forEach(replica -> screen.print("replica " + replica.id() + " does not answer now"));
  }

  private static int parseCount(String argument) throws ConsoleCommand.Failed {
    if (!argument.matches("[1-9][0-9]{0,5}")) {
      throw new ConsoleCommand.Failed(
          "'" + RawText.decode(argument) + "' is not a number of lines; try: history 50");
    }
    return Integer.parseInt(argument);
  }

  /**
   * Merges the histories of all replicas. The same text from several replicas within some seconds
   * is one entry.
   */
  static final class History {
    private static final long MERGED_MICROS = 10_000_000;

    private final List<Entry> entries = new ArrayList<>();

    private record Entry(long micros, TreeSet<Integer> replicas, String repeats, String text) {
      private String line() {
        String ids = ReplicaFields.joined(replicas);
        String suffix = repeats.equals("1") ? "" : ", " + repeats + " times in a row";
        return String.format(Locale.ROOT, "%s  %-9s  %s%s", Screen.time(micros), ids, text, suffix);
      }
    }

    /** Adds the lines of {@code SYNOD HISTORY}: time in µs, repeats, kind, text. */
    void add(int id, List<String> lines) {
      for (String line : lines) {
        String[] parts = line.split(" ", 4);
        if (parts.length == 4 && parts[0].matches("[0-9]{1,18}")) {
          add(id, Long.parseLong(parts[0]), parts[1], parts[3]);
        }
      }
    }

    private void add(int id, long micros, String repeats, String text) {
      for (int i = entries.size() - 1; i >= 0; i--) {
        Entry other = entries.get(i);
        if (other.text().equals(text)
            && !other.replicas().contains(id)
            && Math.abs(other.micros() - micros) < MERGED_MICROS) {
          other.replicas().add(id);
          return;
        }
      }
      entries.add(new Entry(micros, new TreeSet<>(List.of(id)), repeats, text));
    }

    /** The newest entries, in the order of time by the clocks of the replicas. */
    List<String> lastLines(int count) {
      return entries.stream()
          .sorted(Comparator.comparingLong(Entry::micros))
          .skip(Math.max(0, entries.size() - count))
          .map(Entry::line)
          .toList();
    }
  }
}
