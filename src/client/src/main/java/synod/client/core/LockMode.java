package synod.client.core;

import java.util.List;
import java.util.Optional;

/**
 * What an owner asks of a lock, as {@code SYNOD ACQUIRE} names it. In each mode but the exclusive
 * one, the grant is a key below {@code name/}.
 */
public sealed interface LockMode {
  LockMode EXCLUSIVE = new Exclusive();
  LockMode WRITE = new Write();
  LockMode READ = new Read(Optional.empty());

  /** Its arguments in {@code SYNOD RELEASE}. */
  List<Object> words();

  /** Whether a grant can have this rest of a key, after the name of the lock. */
  boolean grants(String rest);

  record Exclusive() implements LockMode {
    @Override
    public List<Object> words() {
      return List.of();
    }

    @Override
    public boolean grants(String rest) {
      return rest.isEmpty();
    }
  }

  record Permits(int count) implements LockMode {
    /** The limit of the store. */
    private static final int MAX_COUNT = 100_000;

    public Permits {
      if (count < 1 || count > MAX_COUNT) {
        throw new IllegalArgumentException(
            "a semaphore needs 1 to " + MAX_COUNT + " permits, not " + count);
      }
    }

    @Override
    public List<Object> words() {
      return List.of("PERMITS", count);
    }

    @Override
    public boolean grants(String rest) {
      return rest.matches("/[1-9][0-9]{0,8}") && Integer.parseInt(rest.substring(1)) <= count;
    }
  }

  record Write() implements LockMode {
    @Override
    public List<Object> words() {
      return List.of("WRITE");
    }

    @Override
    public boolean grants(String rest) {
      return rest.equals("/write");
    }
  }

  /** While {@code writer} has the write lock, the reader passes the queue. */
  record Read(Optional<String> writer) implements LockMode {
    @Override
    public List<Object> words() {
      return List.of("READ");
    }

    @Override
    public boolean grants(String rest) {
      return rest.matches("/read-[0-9a-f]{40}");
    }
  }
}
