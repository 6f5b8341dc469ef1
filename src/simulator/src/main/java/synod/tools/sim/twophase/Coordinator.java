package synod.tools.sim.twophase;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import synod.tools.sim.twophase.CommitMessage.Transaction;
import synod.tools.sim.twophase.Site.LogRecord;

/**
 * Collects the votes on a transaction, and decides. It keeps the open votes in memory. It keeps the
 * committed transactions that not all participants have acknowledged on disk.
 *
 * <ol>
 *   <li>It sends no commit before its decision is durable.
 *   <li>It answers no questions about transactions of other coordinators.
 *   <li>It forgets a committed transaction only when every participant has acknowledged it. The
 *       answer about a transaction that it does not know is abort (presumed abort: Bernstein et
 *       al., 7.4).
 * </ol>
 */
public final class Coordinator {
  /** How long it waits for votes, in ms. */
  private static final long VOTE_TIMEOUT = 100;

  private final int self;
  private final List<Integer> participants;
  private final Site site;
  private final TreeMap<Long, Vote> votes = new TreeMap<>();
  private final TreeMap<Long, TreeSet<Integer>> unacknowledged = new TreeMap<>();

  /** The answer to a client. */
  public sealed interface Verdict {
    record Committed() implements Verdict {}

    /** Transaction {@code holder} has locked the key; 0 if there was another reason. */
    record Aborted(long holder, String key) implements Verdict {}
  }

  private static final class Vote {
    final Transaction transaction;
    final Consumer<Verdict> client;
    final long since;
    final TreeSet<Integer> yes = new TreeSet<>();
    boolean decided;

    Vote(Transaction transaction, Consumer<Verdict> client, long since) {
      this.transaction = transaction;
      this.client = client;
      this.since = since;
    }
  }

  /** Starts from the log of the machine. */
  public Coordinator(int self, List<Integer> participants, Site site, List<LogRecord> log) {
    this.self = self;
    this.participants = List.copyOf(participants);
    this.site = site;
    for (LogRecord written : log) {
      if (written instanceof LogRecord.Committed committed) {
        unacknowledged.put(committed.transaction().number(), new TreeSet<>(participants));
      } else if (written instanceof LogRecord.Finished finished) {
        unacknowledged.remove(finished.number());
      }
    }
  }

  public void begin(Transaction transaction, Consumer<Verdict> client) {
    votes.put(transaction.number(), new Vote(transaction, client, site.now()));
    participants.forEach(to -> site.send(to, new CommitMessage.VoteRequest(transaction)));
  }

  public void receive(int from, CommitMessage message) {
    switch (message) {
      case CommitMessage.VoteYes yes -> voteYes(from, yes.number());
      case CommitMessage.VoteNo no ->
          abort(no.number(), new Verdict.Aborted(no.holder(), no.key()));
      case CommitMessage.Ack ack -> acknowledge(from, ack.number());
      case CommitMessage.DecisionRequest request when request.coordinator() == self ->
          answer(from, request.number());
      default -> {}
    }
  }

  private void voteYes(int from, long number) {
    Vote vote = votes.get(number);
    if (vote == null || vote.decided) {
      return;
    }
    vote.yes.add(from);
    if (vote.yes.containsAll(participants)) {
      vote.decided = true;
      site.write(new LogRecord.Committed(vote.transaction), () -> commit(vote));
    }
  }

  /** The decision is durable, and no participant knows it yet. */
  private void commit(Vote vote) {
    long number = vote.transaction.number();
    votes.remove(number);
    unacknowledged.put(number, new TreeSet<>(participants));
    site.happened("Decided", number, "commit");
    participants.forEach(to -> site.send(to, new CommitMessage.Commit(number)));
    vote.client.accept(new Verdict.Committed());
  }

  private void abort(long number, Verdict.Aborted reason) {
    Vote vote = votes.get(number);
    if (vote == null || vote.decided) {
      return;
    }
    votes.remove(number);
    participants.forEach(to -> site.send(to, new CommitMessage.Abort(number)));
    vote.client.accept(reason);
  }

  private void acknowledge(int from, long number) {
    TreeSet<Integer> missing = unacknowledged.get(number);
    if (missing != null && missing.remove(from) && missing.isEmpty()) {
      unacknowledged.remove(number);
      site.write(new LogRecord.Finished(number), () -> {});
    }
  }

  private void answer(int to, long number) {
    if (unacknowledged.containsKey(number)) {
      site.send(to, new CommitMessage.Commit(number));
    } else if (!votes.containsKey(number)) {
      site.send(to, new CommitMessage.Abort(number));
    }
  }

  /** Repeats commits that are not acknowledged, and aborts transactions whose votes are late. */
  public void tick() {
    unacknowledged.forEach((number, missing) ->
        missing.forEach(to -> site.send(to, new CommitMessage.Commit(number))));
    List<Vote> late =
        votes.values().stream().filter(vote -> site.now() - vote.since > VOTE_TIMEOUT).toList();
    late.forEach(vote -> abort(vote.transaction.number(), new Verdict.Aborted(0, "")));
  }
}
