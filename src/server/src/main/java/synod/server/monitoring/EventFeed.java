package synod.server.monitoring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import synod.commands.Reply;
import synod.diagnostics.Entry;
import synod.diagnostics.EventLine;
import synod.diagnostics.Fact;
import synod.diagnostics.Subscription;
import synod.diagnostics.TraceFormat;
import synod.replica.api.Diagnostics;
import synod.server.call.Connection;
import synod.server.call.Count;
import synod.server.call.Feed;

/**
 * The queue between a source of events and a client that subscribed to them. The queue is bounded.
 * While it is full the feed drops new events, and then tells the client how many are missing.
 *
 * <p>The acceptor and the disk report from threads of their own, so the queue has a lock. A task
 * for each event would have no bound while the event loop is busy.
 */
public final class EventFeed<T> implements Feed {
  private static final int MAX_EVENTS = 1024;
  private static final int MAX_TRACE_ENTRIES = 8192;

  private final Source<T> source;
  private final Count totalDropped;
  private final Connection connection;
  private final Subscription subscription;

  @GuardedBy("this")
  private final Queue<T> queue = new ArrayDeque<>();

  /** The dropped events that the client has not heard of. */
  @GuardedBy("this")
  private long dropped;

  /** The dropped events that are not yet added to {@link #totalDropped}. */
  @GuardedBy("this")
  private long uncounted;

  @GuardedBy("this")
  private boolean isWaking;

  /** A source of events, the length of its queue, and the replies for events and dropped events. */
  private record Source<E>(
      Function<Consumer<E>, Subscription> subscribe,
      int capacity,
      Function<E, Reply> reply,
      LongFunction<Reply> dropped) {}

  private EventFeed(Source<T> source, Count totalDropped, Connection connection) {
    this.source = source;
    this.totalDropped = totalDropped;
    this.connection = connection;
    this.subscription = source.subscribe().apply(this::offer);
  }

  /** {@code SYNOD EVENTS}: a sentence for each event, or a line with its fields. */
  public static EventFeed<Fact.Happened> ofEvents(
      Diagnostics replica, boolean fields, Count totalDropped, Connection connection) {
    Function<Fact.Happened, Reply> reply =
        event -> push("event", fields ? EventLine.write(event) : event.text());
    Source<Fact.Happened> source =
        new Source<>(replica::follow, MAX_EVENTS, reply, count -> reply.apply(dropped(count)));
    return new EventFeed<>(source, totalDropped, connection);
  }

  private static Fact.Happened dropped(long count) {
    return new Fact.Happened(
        "Dropped", Fact.Severity.WARNING, Map.of("count", Long.toString(count)), missing(count));
  }

  private static String missing(long count) {
    return "dropped " + count + " events: slow reader";
  }

  /** {@code MONITOR}. */
  static EventFeed<String> ofCommands(
      Function<Consumer<String>, Subscription> commands,
      Count totalDropped,
      Connection connection) {
    Source<String> source =
        new Source<>(
            commands, MAX_EVENTS, Reply.Simple::new, count -> new Reply.Simple(missing(count)));
    return new EventFeed<>(source, totalDropped, connection);
  }

  /** {@code SYNOD TRACE}, with a sentence for each event, or all of its fields. */
  public static EventFeed<Entry> ofTrace(
      Diagnostics replica, boolean fields, Count totalDropped, Connection connection) {
    Source<Entry> source =
        new Source<>(
            replica::trace,
            MAX_TRACE_ENTRIES,
            entry ->
                push("trace", fields ? TraceFormat.writeFields(entry) : TraceFormat.write(entry)),
            count -> push("trace", TraceFormat.dropped(count)));
    return new EventFeed<>(source, totalDropped, connection);
  }

  private static Reply push(String kind, String line) {
    return new Reply.Push(List.of(Reply.text(kind), Reply.text(line)));
  }

  private synchronized void offer(T event) {
    if (queue.size() < source.capacity()) {
      queue.add(event);
    } else {
      dropped++;
      uncounted++;
    }
    if (!isWaking) {
      isWaking = true;
      connection.loop().post(this::wake);
    }
  }

  private synchronized void wake() {
    isWaking = false;
    totalDropped.add(uncounted);
    uncounted = 0;
    connection.wake();
  }

  @Override
  public synchronized boolean hasNext() {
    return !queue.isEmpty() || dropped > 0;
  }

  /** The next event, or the number of dropped events once the queue is empty. */
  @Override
  public synchronized Reply next() {
    if (!queue.isEmpty()) {
      return source.reply().apply(queue.remove());
    }
    long missing = dropped;
    dropped = 0;
    return source.dropped().apply(missing);
  }

  @Override
  public void close() {
    subscription.close();
  }
}
