package synod.subscribers;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.paxos.ReplicaId;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.Subscribers.Count;
import synod.store.log.Outcome;

/**
 * Reports to the log how many subscribers this replica has. Changes gather while a report is in
 * flight, unless a write must follow them. A report holds counts and no differences, so a repeat
 * does no harm.
 *
 * <ol>
 *   <li>Once {@link #hasReported} is true for a change, the state has its count or a later one, as
 *       long as the registration lasts.
 *   <li>It remembers only the topics that have subscribers here or in the state, and those of a
 *       bounded number of reports. Clients that come and go without a quorum leave nothing behind.
 * </ol>
 */
public final class Reporter {
  /** Topics with longer names are not counted: a report must fit into every link. */
  private static final int MAX_NAME_BYTES = 64 << 10;

  /** A report takes no further topic beyond this size. */
  private static final int REPORT_BYTES = 64 << 10;

  private static final int COUNT_BYTES = 8;

  private static final int MAX_IN_FLIGHT = 128;

  private final ReplicaId self;
  private final Map<Topic, Long> present = new LinkedHashMap<>();

  /** The counts that the state has once all reports so far are applied. */
  private final Map<Topic, Long> sent = new LinkedHashMap<>();

  /** The topics whose counts differ, each with the number of its oldest change, in that order. */
  private final Map<Topic, Long> due = new LinkedHashMap<>();

  private final Deque<Report> inFlight = new ArrayDeque<>();
  private final Deque<Report> failed = new ArrayDeque<>();
  private long registration = Command.Subscribers.ANEW;
  private long changes;

  /** A command for the log, until its outcome is known. */
  public static final class Report {
    private final Command.Subscribers command;
    private final List<Topic> topics;
    private final long oldestChange;

    private Report(Command.Subscribers command, List<Topic> topics, long oldestChange) {
      this.command = command;
      this.topics = topics;
      this.oldestChange = oldestChange;
    }

    public Command.Subscribers command() {
      return command;
    }
  }

  public Reporter(ReplicaId self) {
    this.self = self;
  }

  /** The topic has so many subscribers at this replica now. */
  public void set(Topic topic, long subscribers) {
    if (topic.name().size() <= MAX_NAME_BYTES) {
      putCount(present, topic, subscribers);
      changes++;
      if (subscribers == sent.getOrDefault(topic, 0L)) {
        due.remove(topic);
      } else {
        due.putIfAbsent(topic, changes);
      }
    }
  }

  /** The number of the last change. */
  public long lastChange() {
    return changes;
  }

  /** Whether the state has this change and all earlier ones. */
  public boolean hasReported(long change) {
    return Stream.concat(failed.stream(), inFlight.stream()).allMatch(r -> r.oldestChange > change)
        && (due.isEmpty() || due.values().iterator().next() > change);
  }

  /** Whether all changes are in the state, or precede the next command of the gateway. */
  public boolean hasSent() {
    return due.isEmpty() && failed.isEmpty();
  }

  /**
   * The next report, if one is needed and none is in flight. Its outcome goes to {@link #ended}.
   * The gateway applies the commands of a replica in their order.
   *
   * @param stored the registration of this replica in its own state; 0 if there is none
   */
  public Optional<Report> next(long stored) {
    if (!inFlight.isEmpty()) {
      return Optional.empty();
    }
    if (!failed.isEmpty()) {
      Report repeated = failed.remove();
      return send(repeated.topics, repeated.oldestChange);
    }
    if (stored != registration) {
      beginAnew();
    }
    return due.isEmpty() && stored == registration ? Optional.empty() : sendDue();
  }

  /** A report that does not wait for those in flight. It needs the answer to the first one. */
  public Optional<Report> nextAtOnce() {
    boolean mayFollow =
        registration != Command.Subscribers.ANEW
            && failed.isEmpty()
            && inFlight.size() < MAX_IN_FLIGHT;
    return mayFollow && !due.isEmpty() ? sendDue() : Optional.empty();
  }

  private Optional<Report> sendDue() {
    List<Topic> topics = new ArrayList<>();
    long oldest = due.isEmpty() ? Long.MAX_VALUE : due.values().iterator().next();
    for (long bytes = 0; bytes < REPORT_BYTES && !due.isEmpty(); ) {
      Topic topic = due.keySet().iterator().next();
      due.remove(topic);
      putCount(sent, topic, present.getOrDefault(topic, 0L));
      topics.add(topic);
      bytes += COUNT_BYTES + topic.name().size();
    }
    return send(topics, oldest);
  }

  /** A repeat has the newest counts that were sent, so it does not undo a later report. */
  private Optional<Report> send(List<Topic> topics, long oldestChange) {
    List<Count> counts =
        topics.stream().map(topic -> new Count(topic, sent.getOrDefault(topic, 0L))).toList();
    var command = new Command.Subscribers(self, registration, counts);
    inFlight.add(new Report(command, topics, oldestChange));
    return Optional.of(inFlight.getLast());
  }

  /** Returns false if the report has failed. {@link #next} then repeats it. */
  public boolean ended(Report report, Outcome outcome) {
    inFlight.remove(report);
    if (!(outcome instanceof Outcome.Done done
        && done.answer() instanceof Answer.Replied replied
        && replied.reply() instanceof Reply.Int answer)) {
      failed.add(report);
      return false;
    }
    registration = answer.value();
    if (registration == Command.Subscribers.ANEW) {
      beginAnew();
    }
    return true;
  }

  /** The state has no counts of this process. */
  private void beginAnew() {
    registration = Command.Subscribers.ANEW;
    sent.clear();
    due.clear();
    present.keySet().forEach(topic -> due.put(topic, 0L));
  }

  private static void putCount(Map<Topic, Long> counts, Topic topic, long count) {
    if (count == 0) {
      counts.remove(topic);
    } else {
      counts.put(topic, count);
    }
  }

  /** The number of entries that it keeps in memory. */
  int size() {
    return present.size() + sent.size() + due.size();
  }
}
