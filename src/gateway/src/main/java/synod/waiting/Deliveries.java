package synod.waiting;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import synod.store.held.Holder;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.OfPops;
import synod.store.log.Outcome;

/**
 * Reports to the log whether this replica has delivered the elements of each blocking pop (a
 * <em>take</em>). The state holds their elements until then, so nothing here has to survive a
 * crash. {@code Jobs.tla} is the model.
 *
 * <ol>
 *   <li>A pop is reported as delivered only after its whole reply has reached the client.
 *   <li>Each other pop that may hold elements is reported as undelivered.
 *   <li>A report is repeated until the log has it.
 *   <li>Pending reports precede the next take. So the log knows of a worker's last job before it
 *       gives the next one, and a crash repeats one job of each worker at most.
 * </ol>
 */
final class Deliveries {
  /** A report is delayed by up to this time, so that it can share a slot with the next pop. */
  static final long GATHER_MS = 5;

  static final long RETRY_MS = 250;

  /**
   * After this time a pop is not delivered, because the log may have put its elements back. The
   * margin of 10 % allows for clock drift.
   */
  static final long LATEST_REPLY_MS = Holder.LAPSE_MS * 9 / 10;

  private final WaitingHost host;
  private final Timers timers;

  /** The replies that have not reached their clients yet, the oldest first. */
  private final Map<WaitingClient, Take> unsent = new LinkedHashMap<>();

  private final List<Long> delivered = new ArrayList<>();
  private final List<Long> undelivered = new ArrayList<>();
  private Optional<Timers.Timer> nextReport = Optional.empty();
  private long numbers;

  /** The number of pops and reports that have no outcome yet. */
  private int inFlight;

  /** A pop that was sent to the log. */
  record Take(long number, long sentAt) {}

  Deliveries(WaitingHost host, Timers timers) {
    this.host = host;
    this.timers = timers;
  }

  /** Returns whether no pop, reply or delivery report is pending. */
  boolean isSettled() {
    return inFlight == 0 && unsent.isEmpty() && nextReport.isEmpty();
  }

  // ---------------------------------------------------------------- takes

  /**
   * Sends a pop. The callback must call {@link #deliver} or {@link #withhold}, unless the pop has
   * certainly removed nothing.
   */
  void take(Command.Call call, BiConsumer<Take, Outcome> then) {
    if (nextReport.isPresent()) {
      report();
    }
    Take take = new Take(++numbers, timers.now());
    write(
        new OfPops.Take(take.number(), host.orphans(), call),
        outcome -> then.accept(take, outcome));
  }

  /**
   * Returns whether the pop was sent so long ago that the log may have put its elements back into
   * their key.
   */
  boolean isTooOld(Take take) {
    return timers.now() - take.sentAt() > LATEST_REPLY_MS;
  }

  /** Records that the elements are about to be written to the client. {@link #sent} must follow. */
  void deliver(Take take, WaitingClient client) {
    unsent.put(client, take);
  }

  /** Records whether the reply has reached the client. Ignores a reply without elements. */
  void sent(WaitingClient client, boolean isDelivered) {
    Take take = unsent.remove(client);
    if (take == null) {
      return;
    }
    if (isDelivered) {
      delivered.add(take.number());
      reportWithin(GATHER_MS);
    } else {
      withhold(take);
    }
  }

  /** Has the elements of an undelivered pop put back. */
  void withhold(Take take) {
    undelivered.add(take.number());
    reportWithin(GATHER_MS);
  }

  // ---------------------------------------------------------------- reports

  /**
   * Schedules a report if a reply is still waiting for a slow socket. Without reports, this
   * replica's session would time out as a {@link Holder}, and the log would treat its pops as
   * abandoned.
   */
  void renew() {
    if (!unsent.isEmpty()) {
      reportWithin(GATHER_MS);
    }
  }

  private void reportWithin(long ms) {
    if (nextReport.isEmpty()) {
      nextReport = Optional.of(timers.after(ms, this::report));
    }
  }

  private void report() {
    nextReport.ifPresent(timers::cancel);
    nextReport = Optional.empty();
    OfPops.Report report = new OfPops.Report(List.copyOf(delivered), List.copyOf(undelivered));
    delivered.clear();
    undelivered.clear();
    write(report, outcome -> reported(report, outcome));
  }

  private void reported(OfPops.Report report, Outcome outcome) {
    boolean isApplied =
        outcome instanceof Outcome.Done done && !(done.answer() instanceof Answer.Refused);
    if (!isApplied && report.delivered().size() + report.undelivered().size() > 0) {
      delivered.addAll(report.delivered());
      undelivered.addAll(report.undelivered());
      reportWithin(RETRY_MS);
    }
  }

  private void write(Command command, Consumer<Outcome> then) {
    inFlight++;
    host.write(
        command,
        outcome -> {
          inFlight--;
          then.accept(outcome);
        });
  }
}
