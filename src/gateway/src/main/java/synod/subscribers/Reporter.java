package synod.subscribers;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.paxos.ReplicaId;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.Subscribers.Count;
import synod.store.log.Outcome;

/**
 * Reports to the log how many subscribers this replica has. One report is under way at a time, and
 * changes gather meanwhile. A report holds counts and no differences, so a repeat does no harm.
 *
 * <ol>
 *   <li>Once {@link #hasReported} is true for a change, the state has its count or a later one, as
 *       long as the registration lasts.
 *   <li>It remembers only the topics that have subscribers here or in the state, and those of one
 *       report. Clients that come and go without a quorum leave nothing behind.
 * </ol>
 */
public final class Reporter {
  /** Topics with longer names are not counted: a report must fit into every link. */
  private static final int MAX_NAME_BYTES = 64 << 10;

  /** A report takes no further topic beyond this size. */
  private static final int REPORT_BYTES = 64 << 10;

  private static final int COUNT_BYTES = 8;

  /** The count in the state while a report about it has no answer. */
  private static final long UNCERTAIN = -1;

  private final ReplicaId self;
  private final Map<Topic, Long> present = new LinkedHashMap<>();
  private final Map<Topic, Long> reported = new LinkedHashMap<>();

  /** The topics whose counts differ, each with the number of its oldest change, in that order. */
  private final Map<Topic, Long> due = new LinkedHashMap<>();

  private Optional<Report> unanswered = Optional.empty();
  private boolean isUnderWay;
  private long registration = Command.Subscribers.ANEW;
  private long changes;

  private record Report(List<Count> counts, long oldestChange) {}

  public Reporter(ReplicaId self) {
    this.self = self;
  }

  /** The topic has so many subscribers at this replica now. */
  public void set(Topic topic, long subscribers) {
    if (topic.name().size() <= MAX_NAME_BYTES) {
      putCount(present, topic, subscribers);
      changes++;
      if (subscribers == reported.getOrDefault(topic, 0L)) {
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
    return unanswered.filter(report -> report.oldestChange() <= change).isEmpty()
        && (due.isEmpty() || due.values().iterator().next() > change);
  }

  /**
   * The next command for the log, if one is needed and none is under way. Its outcome goes to
   * {@link #ended}. The gateway applies the commands of a replica in their order.
   *
   * @param stored the registration of this replica in its own state; 0 if there is none
   */
  public Optional<Command> next(long stored) {
    if (isUnderWay) {
      return Optional.empty();
    }
    if (unanswered.isEmpty()) {
      if (stored != registration) {
        beginAnew();
      }
      if (due.isEmpty() && stored == registration) {
        return Optional.empty();
      }
      unanswered = Optional.of(takeDue());
    }
    isUnderWay = true;
    return Optional.of(new Command.Subscribers(self, registration, unanswered.get().counts()));
  }

  private Report takeDue() {
    List<Count> counts = new ArrayList<>();
    long oldest = due.isEmpty() ? Long.MAX_VALUE : due.values().iterator().next();
    for (long bytes = 0; bytes < REPORT_BYTES && !due.isEmpty(); ) {
      Topic topic = due.keySet().iterator().next();
      due.remove(topic);
      reported.put(topic, UNCERTAIN);
      counts.add(new Count(topic, present.getOrDefault(topic, 0L)));
      bytes += COUNT_BYTES + topic.name().size();
    }
    return new Report(counts, oldest);
  }

  /** Returns false if the report has failed. {@link #next} then repeats it. */
  public boolean ended(Outcome outcome) {
    isUnderWay = false;
    if (!(outcome instanceof Outcome.Done done
        && done.answer() instanceof Answer.Replied replied
        && replied.reply() instanceof Reply.Int answer)) {
      return false;
    }
    List<Count> counts = unanswered.orElseThrow().counts();
    unanswered = Optional.empty();
    registration = answer.value();
    if (registration == Command.Subscribers.ANEW) {
      beginAnew();
    } else {
      counts.forEach(this::isStored);
    }
    return true;
  }

  private void isStored(Count count) {
    putCount(reported, count.topic(), count.subscribers());
    if (count.subscribers() == present.getOrDefault(count.topic(), 0L)) {
      due.remove(count.topic());
    }
  }

  /** The state has no counts of this process. */
  private void beginAnew() {
    registration = Command.Subscribers.ANEW;
    reported.clear();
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
    return present.size() + reported.size() + due.size();
  }
}
