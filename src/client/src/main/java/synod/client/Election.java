package synod.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** An election: of all candidates, one leads at a time. */
public final class Election {
  private final SynodClient client;
  private final Function<String, Lock> locks;
  private final String name;

  Election(SynodClient client, String name, Function<String, Lock> locks) {
    this.client = client;
    this.name = name;
    this.locks = locks;
  }

  /**
   * Waits until this candidate leads. Candidates lead in the order in which they came. To resign,
   * release the result. To withdraw before, cancel the future.
   *
   * @param candidate any text without {@code #}; observers see it
   */
  public CompletableFuture<HeldLock> campaign(String candidate) {
    return lock(candidate).acquire();
  }

  /** The lock that makes a candidate the leader, for those who do not want to wait. */
  public Lock lock(String candidate) {
    if (candidate.contains("#")) {
      throw new IllegalArgumentException("a candidate's name must not contain #: " + candidate);
    }
    return locks.apply(candidate);
  }

  /** The leader's name; empty while there is none. */
  public CompletableFuture<Optional<String>> leader() {
    return client.get(name).thenApply(value -> value.map(Election::candidate));
  }

  private static String candidate(Value value) {
    return value.text().replaceAll("#.*", "");
  }

  /** Tells the listener of each new leader, beginning with the next one, and of each end. */
  public Watch observe(Consumer<Optional<String>> listener) {
    return client.watchKey(
        name,
        0,
        new WatchListener() {
          private Optional<String> last = Optional.empty();

          private void tell(Optional<String> owner) {
            if (!owner.equals(last)) {
              last = owner;
              listener.accept(owner.map(text -> text.replaceAll("#.*", "")));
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
        });
  }
}
