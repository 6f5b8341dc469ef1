package synod.client.core;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import synod.client.core.Replies.Failure;
import synod.client.core.Replies.Push;

/**
 * One watch. It knows the last version that it has seen, and continues there on the next connection
 * or after a pause. The replica then sends the changes of that version again, which are dropped
 * here.
 */
public final class Subscription {
  private final Watches watches;
  private final Link link;
  private final Target target;
  private final Consumer<WatchEvent> listener;

  /** The keys whose change of {@link #version} has arrived. */
  private final Set<String> seen = new LinkedHashSet<>();

  private boolean hasSeenFlush;

  /** 0 until the store has told where "now" is. */
  private long version;

  /** Changes since the version are missing. The next confirmation tells where to go on. */
  private boolean hasGap;

  /**
   * The replica has confirmed the last request. Messages before that belong to other watches; the
   * changes that this one has missed come later.
   */
  private boolean isConfirmed;

  /** Tells the answer to the last request from those to earlier ones. */
  private long generation;

  /** The generation of the request that has followed a refusal of the version by its replica. */
  private long afterRefusal = -1;

  /** Wakes a caller that waits until the store has told where "now" is. */
  private Optional<Runnable> caller = Optional.empty();

  private int replacements;
  private boolean isClosed;

  /** What a watch asks for. It also gets what other watches of its keys ask for. */
  public enum Detail {
    ALL_CHANGES,
    /** No renewals of locks. */
    VALUES,
    VALUES_AND_MARKS
  }

  /** The keys of a watch, and the first version that it reports: 0 for now. */
  public record Target(String key, boolean isPrefix, long from, Detail detail) {
    public Target {
      key = Request.asStored(key);
    }

    public static Target ofKey(String key, long from) {
      return new Target(key, false, from, Detail.ALL_CHANGES);
    }

    static Target ofValue(String key) {
      return new Target(key, false, 0, Detail.VALUES);
    }

    public static Target ofPrefix(String prefix, long from) {
      return new Target(prefix, true, from, Detail.ALL_CHANGES);
    }

    boolean wantsMarks() {
      return detail == Detail.VALUES_AND_MARKS;
    }

    List<byte[]> words(String verb) {
      return isPrefix
          ? Request.words("SYNOD", verb, "PREFIX", key)
          : Request.words("SYNOD", verb, key);
    }
  }

  Subscription(Watches watches, Link link, Target target, Consumer<WatchEvent> listener) {
    this.watches = watches;
    this.link = link;
    this.target = target;
    this.listener = listener;
    this.version = target.from();
    this.replacements = watches.replacements();
  }

  Target target() {
    return target;
  }

  /** Backpressure: further changes wait in the history of the replica. */
  public void pause() {
    generation++;
    isConfirmed = false;
    watches.remove(this);
  }

  public void resume() {
    if (!isClosed && watches.add(this) && link.isReady()) {
      request();
    }
  }

  public void close() {
    isClosed = true;
    pause();
    wakeCaller();
  }

  /** Whether the present replica sends the changes. */
  boolean isConfirmed() {
    return isConfirmed;
  }

  boolean isClosed() {
    return isClosed;
  }

  /**
   * Runs a task once each later change is certain to be reported, by itself or as a part of a gap.
   * Call it in the step that has created the subscription.
   */
  void whenBegun(Runnable task) {
    caller = Optional.of(task);
  }

  /** The caller goes on without a confirmation, so its next writes may precede "now". */
  public void stopWaiting() {
    hasGap |= caller.isPresent();
    wakeCaller();
  }

  private void wakeCaller() {
    caller.ifPresent(Runnable::run);
    caller = Optional.empty();
  }

  // ---------------------------------------------------------------- requests

  void request() {
    request(target.detail() != Detail.ALL_CHANGES);
  }

  private void request(boolean skipsRenewals) {
    // The first confirmation got lost, but later writes of the application may have been done.
    hasGap |= version == 0 && generation > 0 && caller.isEmpty();
    if (replacements != watches.replacements()) {
      replacements = watches.replacements();
      hasGap = true;
      goOnAt(0);
    }
    List<byte[]> words = target.words("WATCH");
    if (version > 0 && !hasGap) {
      words.addAll(Request.words("FROM", version));
    }
    if (skipsRenewals) {
      words.addAll(Request.words("SKIP", "RENEWALS"));
    }
    if (target.wantsMarks()) {
      words.addAll(Request.words("MARKS"));
    }
    isConfirmed = false;
    long asked = ++generation;
    link.send(words, reply -> answered(asked, skipsRenewals, reply));
  }

  private void answered(long asked, boolean skipsRenewals, Object reply) {
    if (asked != generation) {
      return;
    }
    if (!(reply instanceof Failure failure)) {
      confirmed(((Push) reply).number(2));
    } else if (failure.is("TOOOLD")) {
      hasGap = true;
      afterRefusal = generation + 1;
      request();
    } else if (failure.is("ERR") && skipsRenewals) {
      request(false); // a replica of version 0.8 lacks the option
    } else if (failure.isPermanent()) {
      close();
      listener.accept(new WatchEvent.Refused(version, failure));
    } else {
      link.drop(Connection.Fault.SILENT, "cannot watch: " + failure.text());
    }
  }

  private void confirmed(long next) {
    isConfirmed = true;
    if (hasGap && next <= version && generation != afterRefusal) {
      // Another replica has reported the gap. This one lags, and would repeat older changes.
      hasGap = false;
      request();
    } else if (hasGap) {
      hasGap = false;
      goOnAt(next);
      listener.accept(new WatchEvent.Lost(next));
    } else if (version == 0) {
      goOnAt(next);
      listener.accept(new WatchEvent.Began(next));
    }
    wakeCaller();
  }

  // ---------------------------------------------------------------- events

  void receive(WatchEvent event) {
    if (isConfirmed && event.version() >= version && isNew(event)) {
      listener.accept(event);
    }
  }

  private boolean isNew(WatchEvent event) {
    boolean isLater = event.version() > version;
    if (event instanceof WatchEvent.Mark) {
      return isLater && target.wantsMarks();
    }
    if (isLater) {
      goOnAt(event.version());
    }
    if (event instanceof WatchEvent.Changed change) {
      return seen.add(change.key());
    }
    if (event instanceof WatchEvent.Deleted deletion) {
      return seen.add(deletion.key());
    }
    if (event instanceof WatchEvent.AllDeleted && !hasSeenFlush) {
      hasSeenFlush = true;
      return true;
    }
    return isLater;
  }

  private void goOnAt(long next) {
    version = next;
    seen.clear();
    hasSeenFlush = false;
  }
}
