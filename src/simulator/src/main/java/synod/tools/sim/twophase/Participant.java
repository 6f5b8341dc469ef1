package synod.tools.sim.twophase;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.base.Invariant;
import synod.tools.sim.twophase.CommitMessage.Transaction;
import synod.tools.sim.twophase.Site.LogRecord;

/**
 * Holds a copy of the keys. Its state is the locks, the open transactions and the decisions that it
 * knows. It never forgets a decision, since it runs for seconds only.
 *
 * <ol>
 *   <li>Between its vote and the decision it neither commits nor aborts, whatever other
 *       participants answer (Bernstein et al., 7.3: the uncertainty period).
 *   <li>Before its vote it may refuse by itself.
 * </ol>
 */
public final class Participant {
  /** How long it waits for a decision before it asks, in ms. */
  private static final long DECISION_TIMEOUT = 100;

  private final int self;
  private final List<Integer> all;
  private final Site site;
  private final TreeMap<String, Long> locks = new TreeMap<>();
  private final TreeMap<Long, OpenTransaction> open = new TreeMap<>();

  /** True: committed; false: aborted. */
  private final TreeMap<Long, Boolean> decisions = new TreeMap<>();

  private static final class OpenTransaction {
    final Transaction transaction;

    /** Other participants that do not know the decision either. */
    final TreeSet<Integer> uncertain = new TreeSet<>();

    long since;
    boolean voted;
    boolean committing;

    OpenTransaction(Transaction transaction, long since) {
      this.transaction = transaction;
      this.since = since;
    }
  }

  /** Starts from the log of the machine: open transactions are open again, and lock their keys. */
  public Participant(int self, List<Integer> all, Site site, List<LogRecord> log) {
    this.self = self;
    this.all = List.copyOf(all);
    this.site = site;
    TreeMap<Long, Transaction> prepared = new TreeMap<>();
    for (LogRecord written : log) {
      if (written instanceof LogRecord.Prepared one) {
        prepared.put(one.transaction().number(), one.transaction());
      } else if (written instanceof LogRecord.Outcome outcome) {
        prepared.remove(outcome.number());
        decisions.put(outcome.number(), outcome.commit());
      }
    }
    prepared.values().forEach(transaction -> lock(transaction).voted = true);
  }

  public void receive(int from, CommitMessage message) {
    long number = message.number();
    switch (message) {
      case CommitMessage.VoteRequest request -> vote(from, request.transaction());
      case CommitMessage.Commit _ -> commit(from, number);
      case CommitMessage.Abort _ -> abort(number);
      case CommitMessage.DecisionRequest _ -> answer(from, number);
      case CommitMessage.Uncertain _ -> isUncertain(from, number);
      default -> {}
    }
  }

  private void vote(int from, Transaction transaction) {
    long number = transaction.number();
    if (decisions.containsKey(number) || open.containsKey(number)) {
      voteAgain(from, number);
      return;
    }
    Optional<String> taken = transaction.keys().stream().filter(locks::containsKey).findFirst();
    if (taken.isPresent()) {
      long holder = locks.getOrDefault(taken.get(), 0L);
      decisions.put(number, false);
      site.send(from, new CommitMessage.VoteNo(number, holder, taken.get()));
    } else {
      OpenTransaction one = lock(transaction);
      site.write(new LogRecord.Prepared(transaction), () -> voteYes(from, one));
    }
  }

  private void voteAgain(int from, long number) {
    OpenTransaction one = open.get(number);
    if (one != null && one.voted) {
      site.send(from, new CommitMessage.VoteYes(number));
    } else if (Boolean.FALSE.equals(decisions.get(number))) {
      site.send(from, new CommitMessage.VoteNo(number, 0, ""));
    }
  }

  private OpenTransaction lock(Transaction transaction) {
    OpenTransaction one = new OpenTransaction(transaction, site.now());
    open.put(transaction.number(), one);
    for (String key : transaction.keys()) {
      locks.put(key, transaction.number());
      site.happened("Locked", transaction.number(), key);
    }
    return one;
  }

  private void voteYes(int coordinator, OpenTransaction one) {
    long number = one.transaction.number();
    if (open.get(number) == one) {
      one.voted = true;
      one.since = site.now();
      site.send(coordinator, new CommitMessage.VoteYes(number));
    }
  }

  private void commit(int from, long number) {
    OpenTransaction one = open.get(number);
    if (one == null) {
      Invariant.check(
          Boolean.TRUE.equals(decisions.get(number)),
          "%s is told to commit %s, and has not voted yes",
          self,
          number);
      site.send(from, new CommitMessage.Ack(number));
    } else if (!one.committing) {
      one.committing = true;
      site.write(new LogRecord.Outcome(number, true), () -> close(one, true, from));
    }
  }

  /** An abort need not be durable first: a transaction without a decision is aborted anyway. */
  private void abort(long number) {
    OpenTransaction one = open.get(number);
    if (one == null) {
      Invariant.check(
          !Boolean.TRUE.equals(decisions.get(number)),
          "%s is told to abort %s, which is committed",
          self,
          number);
      decisions.put(number, false);
    } else {
      Invariant.check(!one.committing, "%s is told both outcomes of %s", self, number);
      site.write(new LogRecord.Outcome(number, false), () -> {});
      close(one, false, one.transaction.coordinator());
    }
  }

  private void close(OpenTransaction one, boolean commit, int from) {
    long number = one.transaction.number();
    open.remove(number);
    decisions.put(number, commit);
    site.happened(commit ? "Committed" : "Aborted", number, "");
    for (String key : one.transaction.keys()) {
      locks.remove(key);
      site.happened("Unlocked", number, key);
    }
    if (commit) {
      site.send(from, new CommitMessage.Ack(number));
    }
  }

  // ---------------------------------------------------------------- cooperative termination

  /** Answers another participant. A transaction without a vote is refused now. */
  private void answer(int from, long number) {
    Boolean decision = decisions.get(number);
    OpenTransaction one = open.get(number);
    if (decision != null) {
      site.send(
          from, decision ? new CommitMessage.Commit(number) : new CommitMessage.Abort(number));
    } else if (one == null) {
      decisions.put(number, false);
      site.write(
          new LogRecord.Outcome(number, false),
          () -> site.send(from, new CommitMessage.Abort(number)));
    } else if (one.voted) {
      site.send(from, new CommitMessage.Uncertain(number));
    }
  }

  private void isUncertain(int other, long number) {
    OpenTransaction one = open.get(number);
    if (one != null && one.uncertain.add(other) && one.uncertain.size() == all.size() - 1) {
      site.happened("Blocked", number, "all others have voted yes as well, and know no more");
    }
  }

  /** Asks for decisions that are late. */
  public void tick() {
    for (OpenTransaction one : open.values()) {
      if (one.voted && site.now() - one.since >= DECISION_TIMEOUT) {
        one.since = site.now();
        int coordinator = one.transaction.coordinator();
        CommitMessage request =
            new CommitMessage.DecisionRequest(one.transaction.number(), coordinator);
        site.send(coordinator, request);
        all.stream().filter(other -> other != self).forEach(other -> site.send(other, request));
      }
    }
  }
}
