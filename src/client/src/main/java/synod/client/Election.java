package synod.client;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import synod.client.core.LockTerms;
import synod.client.core.Request;

/** An election: of all candidates, one leads at a time. */
public final class Election {
  private final Context context;
  private final String name;
  private final Function<String, LockTerms> terms;

  Election(Context context, String name, Function<String, LockTerms> terms) {
    this.context = context;
    this.name = name;
    this.terms = terms;
  }

  /**
   * Runs a task whenever this candidate leads, until the returned candidate or the client is
   * closed. This method returns at once, and the task gets a daemon thread, which does not keep the
   * JVM running.
   *
   * <p>If the leadership ends for any reason, the thread is interrupted. The candidate campaigns
   * again when the task has ended, so two of its runs never overlap. If the task returns or throws
   * by itself, the candidate resigns, and campaigns again after a second.
   *
   * <p>{@link HeldLock#release} also resigns. It stops the renewals and interrupts the task, and a
   * successor leads when the task has ended or the leadership has expired. If the task itself calls
   * it, the future is complete at once. To stop campaigning, close the candidate.
   *
   * @param candidate any text without {@code #}; observers see it
   * @throws NotDoneException if the client is closed
   */
  public Candidate whileLeading(String candidate, LeaderTask task) {
    return new Candidate(context, termsOf(candidate), Objects.requireNonNull(task));
  }

  /**
   * Waits until this candidate leads, like {@link Lock#acquire}. Candidates lead in the order of
   * their requests. To resign, release the result. To withdraw while waiting, cancel the future.
   *
   * @param candidate any text without {@code #}; observers see it
   */
  public CompletableFuture<HeldLock> campaign(String candidate) {
    return lock(candidate).acquire();
  }

  /**
   * The lock whose owner is the leader. Use its {@link Lock#tryAcquire(java.time.Duration)} to
   * campaign for a limited time.
   */
  public Lock lock(String candidate) {
    return new Lock(context, termsOf(candidate));
  }

  private LockTerms termsOf(String candidate) {
    if (candidate.contains("#")) {
      throw new IllegalArgumentException("a candidate's name must not contain #: " + candidate);
    }
    return terms.apply(candidate);
  }

  /** The leader's name; empty while there is none. */
  public CompletableFuture<Optional<String>> leader() {
    return context.query(
        Request.words("SYNOD", "VERSION", name),
        reply -> Value.ofReply(reply).map(Value::text).map(Election::candidate));
  }

  private static String candidate(String owner) {
    return owner.replaceAll("#.*", "");
  }

  /**
   * Calls the listener with the name of each new leader, beginning with the next one, and with an
   * empty value when a leadership ends. If the client has missed changes, the listener gets the
   * current leader. This method waits for a replica as {@link SynodClient#watch(String,
   * WatchListener)} does.
   */
  public Watch observe(Consumer<Optional<String>> listener) {
    return new Watch(context, listener, new Observer(listener), 0)
        .begin((core, events) -> core.observe(name, events));
  }

  /** Drops the changes that are only renewals. */
  private static final class Observer implements WatchListener {
    private final Consumer<Optional<String>> listener;
    private Optional<String> last = Optional.empty();
    private boolean hasTold;

    Observer(Consumer<Optional<String>> listener) {
      this.listener = listener;
    }

    private void tell(Optional<String> owner) {
      if (!hasTold || !owner.equals(last)) {
        hasTold = true;
        last = owner;
        listener.accept(owner.map(Election::candidate));
      }
    }

    @Override
    public void changed(String key, long version, Optional<Value> value) {
      tell(value.map(Value::text));
    }

    @Override
    public void deleted(String key, long version) {
      tell(Optional.empty());
    }

    @Override
    public void allDeleted(long version) {
      tell(Optional.empty());
    }
  }
}
