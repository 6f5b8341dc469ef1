package synod.store.keys;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Expiry;
import synod.commands.HeldPops;
import synod.commands.HeldPops.Orphans;
import synod.commands.HeldPops.Pop;
import synod.commands.Popped;
import synod.commands.Reply;
import synod.commands.table.Wait;
import synod.commands.table.WaitingCommands;
import synod.store.events.SlotEvents;
import synod.store.held.Holder;
import synod.store.held.StoredPops;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;

/**
 * Moves the elements of blocking pops between their keys and the {@link StoredPops} (rule 34).
 *
 * <pre>
 *   key --(take)--> held --(reported as delivered)--> gone
 *    ^---------------'  reported as undelivered, or an orphan
 * </pre>
 *
 * <ol>
 *   <li>An element is in its key, is held, or was reported as delivered. Otherwise its key was
 *       deleted or has expired, or the operator has chosen {@link Orphans#DROP}.
 *   <li>A pop becomes an orphan only when a later session of its replica has begun, or when its
 *       {@link Holder} has lapsed.
 *   <li>No limit refuses a move. It happens outside the undo log, and an element counts as memory
 *       of the state in both places.
 *   <li>Pops go back newest first, so a list gets its old order.
 * </ol>
 */
final class Takes {
  /** The maximum work that one slot spends on orphans, in script steps. */
  private static final long STEPS_FOR_ORPHANS = 250_000;

  private final Keyspace keys;
  private final StoredPops held;

  /** The expiry that the key had before the last take. */
  private Expiry expiry = Expiry.NONE;

  private Optional<Popped> popped = Optional.empty();

  Takes(Keyspace keys) {
    this.keys = keys;
    this.held = keys.heldPops();
  }

  // ---------------------------------------------------------------- commands

  /** Returns the encoded answer, or throws as {@link Calls#apply} does. */
  Bytes apply(long session, Command.OfPops command) {
    if (!keys.rules().holdsPops()) {
      throw CommandError.of("held pops are new in this version: 'upgrade finish' permits them");
    }
    return command instanceof Command.OfPops.Take take
        ? take(session, take)
        : report(session, (Command.OfPops.Report) command);
  }

  private Bytes take(long session, Command.OfPops.Take take) {
    int database = take.call().limits().database();
    keys.begin(take.call().limits());
    Bytes answer = Calls.attempt(() -> pop(new Arguments(take.call().arguments())), keys);
    if (popped.isPresent()) {
      HeldPops.Id id = new HeldPops.Id(session, take.number());
      held.find(id).ifPresent(this::giveBack); // a number that is used twice must lose nothing
      held.add(new Pop(id, database, popped.get(), expiry, keys.now(), take.orphans()));
      held.put(Holder.heard(session, keys.now()));
    }
    return answer;
  }

  /**
   * Pops from the first key that exists. The expiry is saved first, since popping the last element
   * deletes the key.
   */
  private Reply pop(Arguments take) {
    keys.rights().checkRequest(take);
    Wait wait = WaitingCommands.waitOf(take, keys.databases().selected());
    for (Bytes name : wait.keys()) {
      if (keys.key(name).exists()) {
        expiry = keys.key(name).expiry();
        break;
      }
    }
    Reply reply = Calls.run(take, keys);
    popped = wait.popped(reply);
    return reply;
  }

  private Bytes report(long session, Command.OfPops.Report report) {
    for (long number : report.delivered()) {
      held.find(new HeldPops.Id(session, number)).ifPresent(held::remove);
    }
    List<Long> newestFirst =
        report.undelivered().stream().sorted(Comparator.reverseOrder()).toList();
    for (long number : newestFirst) {
      held.find(new HeldPops.Id(session, number)).ifPresent(this::giveBack);
    }
    if (held.isHolder(session)) {
      held.put(Holder.heard(session, keys.now()));
    }
    return AnswerCodec.DONE;
  }

  /**
   * Returns held elements to their key. If the key has expired or has another type, it drops them
   * and returns false.
   */
  private boolean giveBack(Pop pop) {
    Popped elements = pop.elements();
    StagedKey key = keys.databases().key(pop.database(), elements.key());
    boolean isNew = !key.exists();
    boolean fits =
        isNew ? pop.expiry().at() >= keys.now() : key.type().orElseThrow() == elements.type();
    if (fits) {
      elements.putBack(key);
      if (isNew && !pop.expiry().isNever()) {
        key.restore(pop.expiry());
      }
      key.emit(elements.commandName());
      keys.events().end(keys.nextVersion(), elements.commandName());
      keys.events().notifications().forgetCommand();
    }
    held.remove(pop);
    return fits;
  }

  // ---------------------------------------------------------------- orphans

  /**
   * Checks each {@link Holder} for a timeout. If a holder has lapsed, its popped elements go back
   * to their keys or are dropped. {@code isSuperseded} tells whether a session's replica has begun
   * a later session, in which case the holder lapses at once.
   */
  void endHolders(LongPredicate isSuperseded) {
    long maxWork = keys.work() + STEPS_FOR_ORPHANS;
    for (Holder stored : held.holders()) {
      Holder holder = isSuperseded.test(stored.session()) ? stored.superseded() : stored;
      if (holder.until() >= keys.now()) {
        continue;
      }
      if (holder.isOverdue()) {
        endOrphans(holder, maxWork);
      }
      if (held.countOf(holder.session()) == 0) {
        held.delete(holder);
      } else {
        held.put(holder.isOverdue() ? holder : holder.overdue(keys.now()));
      }
    }
  }

  private void endOrphans(Holder holder, long maxWork) {
    long returned = 0;
    long dropped = 0;
    Optional<Pop> next = held.newestOf(holder.session());
    for (; next.isPresent() && keys.work() < maxWork; next = held.newestOf(holder.session())) {
      Pop orphan = next.get();
      if (orphan.orphans() == Orphans.DROP) {
        held.remove(orphan);
        dropped += orphan.elements().count();
      } else if (giveBack(orphan)) {
        returned += orphan.elements().count();
      }
    }
    if (returned + dropped > 0) {
      keys.events().orphaned(new SlotEvents.Orphaned(holder.replica(), returned, dropped));
    }
  }
}
