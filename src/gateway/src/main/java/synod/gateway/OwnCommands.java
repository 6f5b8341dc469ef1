package synod.gateway;

import java.util.Optional;
import java.util.function.Consumer;
import synod.paxos.Outbox;
import synod.store.log.Command;
import synod.store.log.Outcome;

/** Queues the commands that a gateway sends by itself, and not for a client's write. */
final class OwnCommands {
  private final Gateway.Parts parts;
  private final Capacities capacities;

  /** Earliest time of the next announcement; {@code Long.MAX_VALUE} while one is in flight. */
  private long nextAnnouncement = Long.MIN_VALUE;

  OwnCommands(Gateway.Parts parts, Capacities capacities) {
    this.parts = parts;
    this.capacities = capacities;
  }

  /**
   * Announces the size limits of this replica if that is due, ahead of the commands of its clients.
   * Returns whether it did.
   */
  boolean announce(Outbox out) {
    Deadlines clock = parts.deadlines();
    Optional<Command> due =
        clock.now() < nextAnnouncement || !parts.host().hasServedLevel()
            ? Optional.empty()
            : capacities.announcement(out.self(), parts.view());
    if (due.isPresent()) {
      nextAnnouncement = Long.MAX_VALUE;
      Consumer<Outcome> then =
          outcome -> nextAnnouncement = clock.now() + parts.settings().timing().retryMs();
      parts.commands().addFirst(due.get(), clock.ofNewRequest(), then);
    }
    return due.isPresent();
  }

  /**
   * Adds one empty command for all reads that need a slot. Such a read has got no read index, or
   * touches a key that is due to expire. Only a slot may delete a key.
   */
  void confirmReads() {
    if (parts.reads().needSlot()) {
      addEmpty(parts.reads().takeForSlot());
    }
  }

  /**
   * Acknowledges large answers with an empty command, and returns whether it did. All replicas keep
   * a session's last answers until its next command.
   */
  boolean acknowledge(Outbox out) {
    boolean isDue =
        parts.commands().isEmpty() && parts.commands().hasLargeAnswers() && parts.isMember(out);
    if (isDue) {
      addEmpty(outcome -> {});
    }
    return isDue;
  }

  private void addEmpty(Consumer<Outcome> then) {
    parts.commands().add(PendingCommands.EMPTY, parts.deadlines().ofNewRequest(), then);
  }
}
