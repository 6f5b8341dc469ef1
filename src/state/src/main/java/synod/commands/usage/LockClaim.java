package synod.commands.usage;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Reply;

/**
 * A command may have taken or renewed the lock with this key. The server remembers its client, so
 * that {@code explain} can name the holder of a lock.
 *
 * @param owners the arguments that may be the name of the owner
 * @param waits the owner is in the queue of the lock, and will get it without a further command
 */
public record LockClaim(Bytes key, List<Bytes> owners, boolean waits) {
  public LockClaim(Bytes key, List<Bytes> owners) {
    this(key, owners, false);
  }

  /** Finds the claim of a write that has not failed. */
  public interface Finder {
    Optional<LockClaim> find(Arguments arguments, Reply reply);
  }

  /** The argument at this position is the key, and the next one the owner. */
  public static Optional<LockClaim> at(int position, Arguments arguments, boolean isTaken) {
    return isTaken
        ? Optional.of(new LockClaim(arguments.get(position), List.of(arguments.get(position + 1))))
        : Optional.empty();
  }
}
