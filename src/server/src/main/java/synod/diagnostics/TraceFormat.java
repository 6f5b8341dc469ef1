package synod.diagnostics;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.store.log.CommandId;

/**
 * The text format of a trace: one line for each entry, with fields between tabs. In a field, {@code
 * \\}, {@code \t}, {@code \n} and {@code \r} are escapes.
 *
 * <pre>
 *   replica place micros  sent|received|dropped|lost id peer kind from to ballot slot text commands
 *   replica place micros  happened  role kind ballot slot text
 *   replica place micros  event     name=value for each field, see {@link EventLine}
 *   replica place micros  synced    role tookMicros
 *   dropped count                                  the number of entries that are missing here
 * </pre>
 *
 * <p>An event is an {@code event} line if the client has asked for {@code FIELDS}, and otherwise a
 * {@code happened} line.
 *
 * <ul>
 *   <li>{@code place} is the entry's sequence number at its replica. It increases across restarts.
 *   <li>{@code micros} is the replica's clock, in microseconds since 1970.
 *   <li>{@code commands} are those of a submit, accept or applied message, as space-separated
 *       ranges {@code session:first-last}.
 *   <li>Entries are dropped if the client falls more than 8,192 entries behind.
 * </ul>
 */
public final class TraceFormat {
  private static final String DROPPED = "dropped";
  private static final String EVENT = "event";
  private static final int HEADER_FIELDS = 4;
  private static final int MESSAGE_FIELDS = 13;
  private static final int EVENT_FIELDS = 9;
  private static final int SYNC_FIELDS = 6;

  private TraceFormat() {}

  /** Writes {@code happened} for an event, and not its fields. */
  public static String write(Entry entry) {
    List<String> fields = header(entry);
    add(fields, entry.fact());
    return line(fields);
  }

  /** Writes {@code event} for an event, with all of its fields. */
  public static String writeFields(Entry entry) {
    if (entry.fact() instanceof Fact.Happened event) {
      List<String> fields = header(entry);
      fields.add(EVENT);
      return line(fields) + "\t" + EventLine.write(event);
    }
    return write(entry);
  }

  private static List<String> header(Entry entry) {
    return Stream.of((long) entry.replica(), entry.place(), entry.micros())
        .map(String::valueOf)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  static String line(List<String> fields) {
    return fields.stream().map(TraceFormat::escaped).collect(Collectors.joining("\t"));
  }

  static List<String> fields(String line) {
    return Stream.of(line.split("\t", -1)).map(TraceFormat::unescaped).toList();
  }

  private static void add(List<String> fields, Fact fact) {
    switch (fact) {
      case Fact.Sent f -> add(fields, "sent", f);
      case Fact.Received f -> add(fields, "received", f);
      case Fact.Dropped f -> add(fields, "dropped", f);
      case Fact.Lost f -> add(fields, "lost", f);
      case Fact.Happened f -> {
        fields.addAll(List.of("happened", f.role(), f.kind(), f.ballot()));
        fields.addAll(List.of(String.valueOf(f.slot()), f.text()));
      }
      case Fact.Synced f ->
          fields.addAll(List.of("synced", f.role(), String.valueOf(f.tookMicros())));
    }
  }

  private static void add(List<String> fields, String what, Fact.OfMessage fact) {
    MessageSummary said = fact.said();
    fields.addAll(List.of(what, fact.id(), String.valueOf(fact.peer())));
    fields.addAll(List.of(said.kind(), said.from(), said.to(), said.ballot()));
    fields.addAll(List.of(String.valueOf(said.slot()), said.text(), text(said.commands())));
  }

  /** {@code session:first-last}, with blanks between. */
  private static String text(List<CommandId.Range> commands) {
    return commands.stream()
        .map(range -> range.session() + ":" + range.first() + "-" + range.last())
        .collect(Collectors.joining(" "));
  }

  /** The line that replaces entries which were dropped. */
  public static String dropped(long entries) {
    return DROPPED + "\t" + entries;
  }

  /** The number of missing entries; empty if the line is an entry. */
  public static OptionalLong dropped(String line) {
    return line.startsWith(DROPPED + "\t")
        ? OptionalLong.of(Long.parseLong(line.substring(DROPPED.length() + 1)))
        : OptionalLong.empty();
  }

  /**
   * Parses a line of {@link #write}.
   *
   * @throws IllegalArgumentException with a message for a person if the line is no entry
   */
  public static Entry parse(String line) {
    List<String> fields = fields(line);
    try {
      return new Entry(
          Integer.parseInt(fields.get(0)),
          Long.parseLong(fields.get(1)),
          Long.parseLong(fields.get(2)),
          fact(fields));
    } catch (NumberFormatException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("no entry of a trace: '" + line + "'", e);
    }
  }

  private static Fact fact(List<String> fields) {
    String what = fields.get(HEADER_FIELDS - 1);
    boolean complete =
        switch (what) {
          case "sent", "received", "dropped", "lost" -> fields.size() == MESSAGE_FIELDS;
          case "happened" -> fields.size() == EVENT_FIELDS;
          case "synced" -> fields.size() == SYNC_FIELDS;
          case EVENT -> true;
          default -> false;
        };
    if (!complete) {
      throw new IllegalArgumentException(
          "no entry of a trace: '" + what + "' with " + fields.size() + " fields");
    }
    return fact(what, fields.subList(HEADER_FIELDS, fields.size()));
  }

  private static Fact fact(String what, List<String> rest) {
    return switch (what) {
      case "sent" -> new Fact.Sent(rest.get(0), Integer.parseInt(rest.get(1)), said(rest));
      case "received" -> new Fact.Received(rest.get(0), Integer.parseInt(rest.get(1)), said(rest));
      case "dropped" -> new Fact.Dropped(rest.get(0), Integer.parseInt(rest.get(1)), said(rest));
      case "lost" -> new Fact.Lost(rest.get(0), Integer.parseInt(rest.get(1)), said(rest));
      case "happened" ->
          new Fact.Happened(
              rest.get(0), rest.get(1), rest.get(2), Long.parseLong(rest.get(3)), rest.get(4));
      case EVENT -> EventLine.parse(rest);
      default -> new Fact.Synced(rest.get(0), Long.parseLong(rest.get(1)));
    };
  }

  private static MessageSummary said(List<String> rest) {
    List<String> said = rest.subList(2, rest.size());
    return new MessageSummary(
            said.get(0),
            said.get(1),
            said.get(2),
            said.get(3),
            Long.parseLong(said.get(4)),
            said.get(5))
        .asking(commands(said.get(6)));
  }

  private static List<CommandId.Range> commands(String text) {
    return Stream.of(text.split(" ", -1))
        .filter(one -> !one.isEmpty())
        .map(TraceFormat::range)
        .toList();
  }

  private static CommandId.Range range(String text) {
    List<String> parts = List.of(text.split("[:-]", -1));
    return new CommandId.Range(
        Long.parseLong(parts.get(0)), Long.parseLong(parts.get(1)), Long.parseLong(parts.get(2)));
  }

  private static String escaped(String field) {
    return field
        .replace("\\", "\\\\")
        .replace("\t", "\\t")
        .replace("\n", "\\n")
        .replace("\r", "\\r");
  }

  private static String unescaped(String field) {
    StringBuilder plain = new StringBuilder();
    for (int i = 0; i < field.length(); i++) {
      char c = field.charAt(i);
      if (c == '\\' && i + 1 < field.length()) {
        i++;
        plain.append(unescaped(field.charAt(i)));
      } else {
        plain.append(c);
      }
    }
    return plain.toString();
  }

  private static char unescaped(char letter) {
    return switch (letter) {
      case 't' -> '\t';
      case 'n' -> '\n';
      case 'r' -> '\r';
      default -> letter;
    };
  }
}
