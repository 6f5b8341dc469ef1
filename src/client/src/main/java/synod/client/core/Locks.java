package synod.client.core;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** The locks that a client holds or asks for. */
public final class Locks {
  final Set<Ownership> held = new LinkedHashSet<>();
  final Set<Claim> claims = new LinkedHashSet<>();

  private final ClientCore core;
  private final String process;
  private final long clientId;
  private long lastOwner;
  private boolean isClosed;

  Locks(ClientCore core, RandomGenerator random, Origin origin) {
    this.process = origin.process();
    this.core = core;
    this.clientId = random.nextLong();
    this.lastOwner = random.nextLong();
  }

  /** Waits for a lock in its queue. */
  public Claim acquire(LockTerms lock, Claim.Listener listener) {
    return begin(new Claim(core, newOwner(lock), true, listener));
  }

  /** Takes a lock if it is free. */
  public Claim tryAcquire(LockTerms lock, Claim.Listener listener) {
    return begin(new Claim(core, newOwner(lock), false, listener));
  }

  private Claim begin(Claim claim) {
    claims.add(claim);
    if (isClosed) {
      claim.fail(Outcome.closed());
    } else {
      claim.askAgain();
    }
    return claim;
  }

  /** Observers of an election see the name up to the {@code #}. */
  private Owner newOwner(LockTerms terms) {
    return new Owner(
        terms, terms.candidate() + "#" + process + "/" + new UUID(clientId, ++lastOwner));
  }

  /** Frees a lock that the owner may have got. It retries for as long as that lock can last. */
  void undo(Owner owner) {
    undo(owner, core.timers.now() + owner.terms().timeToLive());
  }

  private void undo(Owner owner, long until) {
    core.send(
        owner.unlock(outcome -> {
          boolean isOver = outcome instanceof Outcome.Done || outcome.isPermanent();
          if (!isOver && core.timers.now() < until) {
            core.timers.after(2 * Requests.RETRY, () -> undo(owner, until));
          }
        }));
  }

  void timeHasLeapt() {
    List.copyOf(held).forEach(Ownership::timeHasLeapt);
    List.copyOf(claims).forEach(Claim::askAgain);
  }

  /**
   * Fails all claims, and refuses later ones. Returns the locks that were held and are now lost.
   */
  public List<Ownership> close() {
    isClosed = true;
    List.copyOf(claims).forEach(claim -> claim.fail(Outcome.closed()));
    List<Ownership> lost = List.copyOf(held);
    lost.forEach(Ownership::lose);
    return lost;
  }
}
