package synod.tools.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import synod.base.UserText;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.MessageSummary;

/**
 * A trace as text. Each replica has a column, and time runs down. A line shows a message that
 * arrived or was lost, or an event. Several messages share a line if they are equal and have the
 * same sender or receiver, and if that changes the order of no replica. Repeated exchanges are
 * folded.
 *
 * <pre>{@code
 * 0.412 |<------|<------o------>|------>|   accept 7.3 s12  3 to 1 2 4 5
 * 0.633 #       #       |       #       #   synced
 * 0.801 o-------o------>|<------o       |   accepted 7.3 s12  1 2 4 to 3
 * }</pre>
 */
public final class Ladder {
  private static final int COLUMN = 8;
  private static final int WIDTH = 100;

  /** How many lines back a message can join another one. */
  private static final int MAX_LINES_BACK = 16;

  private static final Set<String> CHATTER = new TreeSet<>(List.of("ping", "pong"));

  /** Events that a message shows as well. */
  private static final Set<String> SHOWN_BY_MESSAGES =
      new TreeSet<>(List.of("Accepted", "Proposed", "Prepared", "TokenForwarded", "Rejected"));

  private final List<Entry> shown;
  private final long began;
  private final TreeSet<Integer> replicas = new TreeSet<>();

  /** For each message, the position of the entry that sent it. */
  private final Map<String, Integer> sentAt = new TreeMap<>();

  private final TreeSet<String> arrived = new TreeSet<>();
  private final TreeSet<String> received = new TreeSet<>();
  private final List<Row> rows = new ArrayList<>();

  /** The last row of each replica. */
  private final Map<Integer, Integer> lastRows = new TreeMap<>();

  private Ladder(List<Entry> merged) {
    shown = merged.stream().filter(Ladder::isShown).toList();
    began = merged.get(0).micros();
    for (Entry entry : merged) {
      replicas.add(entry.replica());
      if (entry.fact() instanceof Fact.OfMessage f) {
        replicas.add(f.peer());
      }
    }
    for (int i = 0; i < shown.size(); i++) {
      if (shown.get(i).fact() instanceof Fact.Sent f) {
        sentAt.put(f.id(), i);
      } else if (shown.get(i).fact() instanceof Fact.Arrived f) {
        arrived.add(f.id());
      }
    }
  }

  /** The first line names the columns. */
  public static List<String> lines(List<Entry> entries) {
    if (entries.isEmpty()) {
      return List.of("nothing happened");
    }
    Ladder ladder = new Ladder(Merge.of(entries));
    ladder.addAll();
    return ladder.text();
  }

  /** Messages between replicas, syncs, and events that no message shows. */
  private static boolean isShown(Entry entry) {
    if (entry.fact() instanceof Fact.OfMessage f) {
      return f.peer() != entry.replica() && !CHATTER.contains(f.said().kind());
    }
    return !(entry.fact() instanceof Fact.Happened f) || !SHOWN_BY_MESSAGES.contains(f.kind());
  }

  private void addAll() {
    Folds folds = Folds.of(shown);
    for (int i = 0; i < shown.size(); i++) {
      int position = i;
      if (!folds.leavesOut(i)) {
        add(shown.get(i), i);
      }
      folds.after(i).ifPresent(fold -> add(fold, position));
    }
  }

  private void add(Folds.Fold fold, int position) {
    String more = "... " + fold.exchanges() + " more exchanges like this: slots ";
    String label = more + fold.from() + "-" + fold.to();
    rows.add(new Row(shown.get(position), position, Kind.FOLD, label));
    replicas.forEach(replica -> lastRows.put(replica, rows.size() - 1));
  }

  private void add(Entry entry, int position) {
    Fact fact = entry.fact();
    int self = entry.replica();
    switch (fact) {
      case Fact.Received f -> {
        String again = received.add(f.id()) ? "" : ", again";
        Row row = new Row(entry, position, Kind.ARROW, label(f.said()) + again);
        add(row.between(f.from(), self), sentAt.getOrDefault(f.id(), -1));
      }
      case Fact.Dropped f -> {
        Row row = new Row(entry, position, Kind.DROPPED, label(f.said()));
        add(row.between(f.from(), self), sentAt.getOrDefault(f.id(), -1));
      }
      case Fact.Sent f when !arrived.contains(f.id()) ->
          add(new Row(entry, position, Kind.LOST, label(f.said())).between(self, f.to()), -1);
      case Fact.Happened f -> {
        boolean crash = f.kind().equals("RoleCrashed") || f.kind().equals("Ended");
        Kind kind = crash ? Kind.CRASH : Kind.EVENT;
        add(new Row(entry, position, kind, text(f)).between(self, self), -1);
      }
      case Fact.Synced f ->
          add(new Row(entry, position, Kind.SYNC, f.role() + " synced").between(self, self), -1);
      default -> {}
    }
  }

  /** A message without ballot and slot, such as a token, has its text in the label. */
  private static String label(MessageSummary message) {
    boolean bare = message.ballot().isEmpty() && message.slot() == 0;
    return MessageStyle.label(message) + (bare ? " (" + message.text() + ")" : "");
  }

  private static String text(Fact.Happened event) {
    return event.text().startsWith(event.role()) ? event.text() : event.role() + " " + event.text();
  }

  /**
   * Joins an earlier row, if its receiver has no later one, and if the message had been sent by
   * then. Otherwise adds a new row.
   */
  private void add(Row row, int sent) {
    int receiver = row.to.first();
    for (int i = rows.size() - 1; i >= Math.max(0, rows.size() - MAX_LINES_BACK); i--) {
      if (lastRows.getOrDefault(receiver, -1) > i) {
        break;
      }
      if (rows.get(i).canJoin(row) && sent <= rows.get(i).position) {
        rows.get(i).join(row);
        lastRows.put(receiver, i);
        return;
      }
    }
    rows.add(row);
    lastRows.put(receiver, rows.size() - 1);
  }

  private List<String> text() {
    List<Integer> columns = List.copyOf(replicas);
    StringBuilder head = new StringBuilder("       ms ");
    columns.forEach(
        replica -> head.append(String.format(Locale.ROOT, "%-" + COLUMN + "d", replica)));
    List<String> lines = new ArrayList<>(List.of(head.toString().stripTrailing()));
    for (Row row : rows) {
      String line = UserText.inLine(row.text(columns, began));
      lines.add(line.substring(0, Math.min(WIDTH, line.length())).stripTrailing());
    }
    return lines;
  }

  // ---------------------------------------------------------------- rows

  private enum Kind {
    ARROW,
    /** An arrow that ends in a cross. */
    LOST,
    /** An arrow that ends at a bracket. */
    DROPPED,
    EVENT,
    CRASH,
    SYNC,
    FOLD;

    boolean isArrow() {
      return this == ARROW || this == LOST || this == DROPPED;
    }
  }

  /**
   * One line: a message from one replica to several or from several to one, or the same event at
   * several replicas.
   */
  private static final class Row {
    private final long micros;

    /** The position of its first entry. */
    private final int position;

    private final Kind kind;
    private final String label;
    private final TreeSet<Integer> from = new TreeSet<>();
    private final TreeSet<Integer> to = new TreeSet<>();

    Row(Entry entry, int position, Kind kind, String label) {
      this.micros = entry.micros();
      this.position = position;
      this.kind = kind;
      this.label = label;
    }

    Row between(int sender, int receiver) {
      from.add(sender);
      to.add(receiver);
      return this;
    }

    boolean canJoin(Row other) {
      boolean alike = kind == other.kind && label.equals(other.label) && kind != Kind.FOLD;
      boolean repeated = to.containsAll(other.to) && from.containsAll(other.from);
      boolean oneEnd = !kind.isArrow() || from.equals(other.from) || to.equals(other.to);
      return alike && !repeated && oneEnd;
    }

    void join(Row other) {
      from.addAll(other.from);
      to.addAll(other.to);
    }

    String text(List<Integer> columns, long began) {
      String time = String.format(Locale.ROOT, "%9.3f ", (micros - began) / 1000.0);
      return time + drawing(columns) + "   " + description();
    }

    private String description() {
      String ends = label + "  " + ids(from) + " to " + ids(to);
      return switch (kind) {
        case ARROW -> ends;
        case LOST -> ends + ": did not arrive";
        case DROPPED -> ends + ": dropped, mailbox full";
        case EVENT, CRASH, SYNC, FOLD -> label;
      };
    }

    private static String ids(Set<Integer> replicas) {
      return replicas.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    private String drawing(List<Integer> columns) {
      char[] line = " ".repeat((columns.size() - 1) * COLUMN + 1).toCharArray();
      for (int replica : columns) {
        line[x(columns, replica)] = kind == Kind.FOLD ? ':' : '|';
      }
      if (kind.isArrow()) {
        from.forEach(a -> to.forEach(b -> drawShaft(line, x(columns, a), x(columns, b))));
        to.forEach(replica -> line[x(columns, replica)] = '|');
        from.forEach(replica -> line[x(columns, replica)] = 'o');
        from.forEach(a -> to.forEach(b -> drawHead(line, x(columns, a), x(columns, b))));
      } else if (kind != Kind.FOLD) {
        char sign = kind == Kind.CRASH ? '!' : kind == Kind.SYNC ? '#' : '*';
        to.forEach(replica -> line[x(columns, replica)] = sign);
      }
      return new String(line);
    }

    private static int x(List<Integer> columns, int replica) {
      return columns.indexOf(replica) * COLUMN;
    }

    private static void drawShaft(char[] line, int from, int to) {
      for (int x = Math.min(from, to) + 1; x < Math.max(from, to); x++) {
        line[x] = '-';
      }
    }

    private void drawHead(char[] line, int from, int to) {
      boolean right = to > from;
      line[right ? to - 1 : to + 1] =
          switch (kind) {
            case LOST -> 'x';
            case DROPPED -> right ? ']' : '[';
            default -> right ? '>' : '<';
          };
    }
  }
}
