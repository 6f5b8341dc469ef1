package synod.client.core;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The ephemeral entries of a client, and its waits at barriers. */
public final class Recipes {
  final Set<Registration> entries = new LinkedHashSet<>();
  final Set<Wait> waits = new LinkedHashSet<>();

  private final ClientCore core;
  private boolean isClosed;

  Recipes(ClientCore core) {
    this.core = core;
  }

  /** See {@link Registration#set} for the listener. If it gets a failure, the entry has ended. */
  public Registration register(LockTerms terms, byte[] value, Consumer<Outcome> listener) {
    Registration entry = new Registration(core, terms);
    entries.add(entry);
    entry.set(value, listener);
    if (isClosed) {
      entry.end(Outcome.closed());
    }
    return entry;
  }

  /** See {@link RemovalWait}. */
  public Wait awaitRemoval(String key, Consumer<Outcome> listener) {
    return begin(new RemovalWait(core, key, listener));
  }

  /** One member of one round of a double barrier. */
  public Participant participant(LockTerms barrier, int members) {
    return new Participant(core, barrier, members);
  }

  Wait begin(Wait wait) {
    waits.add(wait);
    if (isClosed) {
      wait.fail(Outcome.closed());
    } else {
      wait.begin();
    }
    return wait;
  }

  void timeHasLeapt() {
    List.copyOf(entries).forEach(Registration::renew);
  }

  /** Fails all waits, deletes all entries, and refuses later ones. */
  public void close() {
    isClosed = true;
    List.copyOf(waits).forEach(wait -> wait.fail(Outcome.closed()));
    List.copyOf(entries).forEach(entry -> entry.end(Outcome.closed()));
  }
}
