package synod.tools.transfer.values;

import static synod.tools.console.shell.RawText.raw;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.commands.dump.DumpedStream;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.stream.ConsumerGroup.Position;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;
import synod.commands.stream.StreamValue.Past;
import synod.tools.console.keys.Sink;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Turns a stream into the commands that build it in Synod or in Redis 7: first the groups, then the
 * entries and pending entries in the order of their ids.
 *
 * <p>{@code XCLAIM} makes an id pending only while the stream has its entry. So a deleted entry
 * that is still pending is added with empty fields, claimed, and removed.
 *
 * <p>No command sets the idle times of a consumer, so they start again. Pending ids above the last
 * id, which only {@code XSETID} makes possible, are left out.
 */
public final class StreamWrites {
  /** Redis has this command since version 8.8. */
  public static final String RELEASE = "XNACK";

  private final String key;
  private final Sink<List<String>> commands;

  /** The next pending entry of each group. */
  private final PriorityQueue<Claim> claims = new PriorityQueue<>(Comparator.comparing(Claim::id));

  private final Map<String, Position> groups = new TreeMap<>();
  private long length;

  /** Gives items in the order of their ids. */
  public interface Cursor<T> {
    Optional<T> next() throws ConsoleCommand.Failed;

    static <T> Cursor<T> of(List<T> items) {
      Iterator<T> rest = items.iterator();
      return () -> rest.hasNext() ? Optional.of(rest.next()) : Optional.empty();
    }
  }

  private record Claim(String group, Pending pending, Cursor<Pending> rest) {
    EntryId id() {
      return pending.id();
    }
  }

  /** The key must not exist. The first command creates it. */
  public StreamWrites(String key, Sink<List<String>> commands) {
    this.key = key;
    this.commands = commands;
  }

  public void writeAll(DumpedStream stream) throws ConsoleCommand.Failed {
    for (DumpedStream.Group group : stream.groups()) {
      List<String> consumers = group.consumers().stream().map(each -> raw(each.name())).toList();
      addGroup(raw(group.name()), group.position(), consumers, Cursor.of(group.pending()));
    }
    finish(Cursor.of(stream.entries()), stream.past());
  }

  /** The times of {@code pending} are ms since 1970. */
  public void addGroup(
      String name, Position position, List<String> consumers, Cursor<Pending> pending)
      throws ConsoleCommand.Failed {
    write("XGROUP", "CREATE", key, name, 0, "MKSTREAM");
    for (String consumer : consumers) {
      write("XGROUP", "CREATECONSUMER", key, name, consumer);
    }
    groups.put(name, position);
    queueNext(name, pending);
  }

  /** No entry may come after the last id. Pending entries after it are left out. */
  public void finish(Cursor<StreamEntry> entries, Past past) throws ConsoleCommand.Failed {
    for (Optional<StreamEntry> next = entries.next(); next.isPresent(); next = entries.next()) {
      while (!claims.isEmpty() && next.get().id().isAfter(claims.element().id())) {
        addDeleted(claims.element().id());
      }
      add(next.get());
      length++;
    }
    while (!claims.isEmpty() && !claims.element().id().isAfter(past.last())) {
      addDeleted(claims.element().id());
    }
    if (length == 0 && groups.isEmpty()) {
      write("XADD", key, "MAXLEN", 0, "0-1", "", "");
    }
    EntryId last = past.last().atLeast(past.lastDeleted());
    long added = Math.max(length, past.added());
    write("XSETID", key, last, "ENTRIESADDED", added, "MAXDELETEDID", past.lastDeleted());
    moveGroups();
  }

  /** This comes last, so that no group has read more entries than were added. */
  private void moveGroups() throws ConsoleCommand.Failed {
    for (Map.Entry<String, Position> group : groups.entrySet()) {
      Position to = group.getValue();
      write("XGROUP", "SETID", key, group.getKey(), to.delivered(), "ENTRIESREAD", to.read());
    }
  }

  private void add(StreamEntry entry) throws ConsoleCommand.Failed {
    List<String> arguments = new ArrayList<>(List.of("XADD", key, entry.id().toString()));
    entry.fields().forEach(argument -> arguments.add(raw(argument)));
    commands.accept(arguments);
    while (!claims.isEmpty() && claims.element().id().equals(entry.id())) {
      Claim claim = claims.remove();
      claim(claim.group(), claim.pending());
      queueNext(claim.group(), claim.rest());
    }
  }

  private void claim(String group, Pending pending) throws ConsoleCommand.Failed {
    if (pending.isReleased()) {
      write(
          RELEASE,
          key,
          group,
          "FAIL",
          "IDS",
          1,
          pending.id(),
          "FORCE",
          "RETRYCOUNT",
          pending.deliveries());
      return;
    }
    List<String> arguments =
        new ArrayList<>(List.of("XCLAIM", key, group, raw(pending.consumer())));
    arguments.addAll(List.of("0", pending.id().toString(), "FORCE", "JUSTID"));
    arguments.addAll(List.of("TIME", String.valueOf(pending.deliveredAt())));
    arguments.addAll(List.of("RETRYCOUNT", String.valueOf(pending.deliveries())));
    commands.accept(arguments);
  }

  /**
   * A command of this class for a server without {@link #RELEASE}. A released entry gets a consumer
   * with an empty name, and has been idle since 1970.
   */
  public static List<String> withoutRelease(List<String> command) {
    return command.get(0).equals(RELEASE)
        ? List.of(
            "XCLAIM",
            command.get(1),
            command.get(2),
            "",
            "0",
            command.get(6),
            "FORCE",
            "JUSTID",
            "TIME",
            "0",
            "RETRYCOUNT",
            command.get(9))
        : command;
  }

  /** After {@code XDEL}, no command sets the last deleted id back to 0-0. */
  private void addDeleted(EntryId id) throws ConsoleCommand.Failed {
    add(new StreamEntry(id, List.of(Bytes.EMPTY, Bytes.EMPTY)));
    if (length == 0) {
      write("XTRIM", key, "MAXLEN", 0);
    } else {
      write("XDEL", key, id);
    }
  }

  private void queueNext(String group, Cursor<Pending> rest) throws ConsoleCommand.Failed {
    rest.next().ifPresent(pending -> claims.add(new Claim(group, pending, rest)));
  }

  private void write(Object... arguments) throws ConsoleCommand.Failed {
    commands.accept(List.of(arguments).stream().map(String::valueOf).toList());
  }
}
